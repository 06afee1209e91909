import {
	type Address,
	type ClientId,
	type ClusterFault,
	type ClusterFaultKind,
	type Inspection,
	isConnectionKind,
	type Message,
	type NodeId,
	type Program,
	programTraitsOf,
	type Random,
	type RuntimeName,
	serversOf,
	traitsOf,
} from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import type { Cluster, ClusterObserver, Connection, FaultDone, ServerImage } from '../../cluster.ts';
import type { ConditionChange } from '../../conditions.ts';
import type { Deployment } from '../../deployment.ts';
import { type Exit, ExitLog, type NodeExit } from '../../exits.ts';
import { FaultLedger } from '../../fault-ledger.ts';
import { AbortedError, RuntimeError } from '../../runtime-error.ts';
import { needsSimulatedLinux, onlyForSimulatedLinux, onlyForSimulatedTcp, type Support } from '../../support.ts';
import { describeMalformed, isInspectionBody } from '../inspection-message.ts';
import { controllerId } from '../node-runner/runner.ts';
import { startingAmong } from '../supervisor.ts';
import type { BackendEvents, LinkChange, NodeBackend } from './node-backend.ts';
import { type RealClock, realClock } from './real-clock.ts';
import { RealNodes } from './real-nodes.ts';
import { RealTrace, type RealTraceRow } from './real-trace.ts';
import { Services } from './services.ts';
import { TaskQueues } from './task-queues.ts';

type ClusterDeployment = Pick<Deployment, 'nodes' | 'seed' | 'program' | 'services' | 'bootstrap' | 'signal'>;

/** What a launcher contributes to a cluster. */
export interface RealClusterOptions {
	readonly runtime: RuntimeName;
	supports(fault: ClusterFaultKind): Support;
	/** Messages to unknown receivers are dropped, instead of ending the run. */
	readonly dropsUnknownReceivers?: true;
	/** Creates the backend, without starting a node. */
	readonly createBackend: (events: BackendEvents) => NodeBackend;
}

/** A cluster of real processes in real time: the common part of the `process` and `docker` runtimes. */
export class RealCluster implements Cluster {
	readonly nodes: readonly NodeId[];
	readonly clock: RealClock = realClock();
	startNanos = 0;
	/** The time of a run begins when its cluster is first driven, and excludes the deployment. */
	#hasBegun = false;
	readonly #seed: string;
	readonly #signal: AbortSignal | undefined;
	readonly #program: Program;
	readonly #options: RealClusterOptions;
	readonly #seesMessages: boolean;
	readonly #pollsStates: boolean;
	readonly #backend: NodeBackend;
	readonly #ledger = new FaultLedger(() => this.clock.now());
	readonly #exits = new ExitLog();
	readonly #nodes: RealNodes;
	readonly #services: Services;
	readonly #links = new TaskQueues();
	readonly #clients = new Map<ClientId, (message: Message) => void>();
	readonly #inspections = new Map<NodeId, Inspection>();
	readonly #trace = new RealTrace();
	#drivers: ((error: Error) => void)[] = [];
	#observer: ClusterObserver | undefined;
	#failure: Error | undefined;
	#closing: Promise<void> | undefined;
	#messagesBetweenNodes = 0;

	/** Starts every node. If one does not become ready, removes everything and rejects with a `RuntimeError`. */
	static async deploy(deployment: ClusterDeployment, options: RealClusterOptions): Promise<RealCluster> {
		const cluster = new RealCluster(deployment, options);
		const beganAt = performance.now();
		try {
			await cluster.#backend.startAll();
			cluster.startNanos = (performance.now() - beganAt) * 1e6;
			await deployment.bootstrap?.(cluster);
			cluster.#hasBegun = false;
		} catch (error) {
			await cluster.shutdown();
			throw error;
		}
		return cluster;
	}

	private constructor(deployment: ClusterDeployment, options: RealClusterOptions) {
		this.nodes = deployment.nodes;
		this.#seed = deployment.seed;
		this.#signal = deployment.signal;
		this.#program = deployment.program;
		this.#options = options;
		this.#pollsStates = [deployment.program, ...serversOf(deployment.program)].some((one) => 'inspect' in one);
		// Servers talk to each other over a real network, not through the controller.
		this.#seesMessages = traitsOf(options.runtime).seesMessages && !programTraitsOf(deployment.program).hasAddresses;
		this.#backend = options.createBackend({
			message: (message) => this.#receive(message),
			logged: (node, text) => this.#observer?.call?.(node, { verb: 'logs', text }),
			record: (row) => this.#record(row),
			endedByDisk: (node, isHealthy) => this.#nodes.endedByDisk(node, isHealthy),
			healthyFor: () => this.#ledger.healthyFor / 1e6,
			exited: (node, exit) => this.#exited(node, exit),
			failed: (error) => {
				const { node, details } = error instanceof RuntimeError ? error : { node: undefined, details: undefined };
				if (node !== undefined && details?.exit)
					this.#exited(node, { ...details.exit, process: 'server', endsRun: true });
				this.#fail(error);
			},
		});
		this.#nodes = new RealNodes({
			exited: (node, exit) => this.#exited(node, exit),
			backend: this.#backend,
			record: (row) => this.#record(row),
			died: (node) => this.#inspections.delete(node),
			failed: (error) => this.#fail(notInjected(error)),
		});
		this.#services = this.#startServices(deployment);
	}

	#startServices({ services = [], nodes, seed }: ClusterDeployment): Services {
		return new Services({
			services,
			nodes,
			seed,
			send: (message) => this.#send(message),
			failed: (cause) =>
				this.#fail(new RuntimeError('program-failed', `A service failed: ${cause.message}`, { cause })),
		});
	}

	get runtime(): RuntimeName {
		return this.#options.runtime;
	}

	get image(): ServerImage | undefined {
		return this.#backend.image;
	}

	address(node: NodeId): Address | undefined {
		return this.#backend.address?.(node);
	}

	random(purpose: string): Random {
		return createRandom(this.#seed, purpose);
	}

	connect(client: ClientId, receive: (message: Message) => void): Connection {
		this.#clients.set(client, receive);
		return {
			send: (dest, body) => {
				this.#send({ src: client, dest, body });
			},
			close: () => {
				this.#clients.delete(client);
			},
		};
	}

	inject(fault: ClusterFault, done: FaultDone): void {
		const ofRuntime = isConnectionKind(fault.kind) ? onlyForSimulatedTcp : this.#options.supports(fault.kind);
		const support = needsSimulatedLinux(fault.kind, this.#program) ? onlyForSimulatedLinux : ofRuntime;
		if (!support.supported) {
			const message = `The ${this.#options.runtime} runtime cannot inject ${fault.kind}: ${support.reason}`;
			setImmediate(done, new RuntimeError('unsupported-fault', message));
		} else this.#change(() => this.#ledger.inject(fault), done);
	}

	heal(fault: ClusterFault, done: FaultDone): void {
		this.#change(() => this.#ledger.heal(fault), done);
	}

	startingNodes(): ReadonlyMap<NodeId, number> {
		return startingAmong(this.nodes, (node) => this.#nodes.failedStarts(node));
	}

	exits(): readonly Exit[] {
		return this.#exits.since(performance.now() * 1e6 - this.clock.now());
	}

	/** The clock of the run restarts after the deployment, so the log has the host's time. */
	#exited(node: NodeId, exit: NodeExit): void {
		if (this.#closing === undefined) this.#exits.add(node, performance.now() * 1e6, exit);
	}

	watch(observer: ClusterObserver): void {
		this.#observer = observer;
	}

	inspect(node: NodeId): Inspection | undefined {
		return this.#inspections.get(node);
	}

	async drive(begin: (finish: (error?: Error) => void) => void): Promise<void> {
		const abort = (): void => this.#fail(new AbortedError('Interrupted'));
		if (this.#signal?.aborted) abort();
		if (this.#failure !== undefined) throw this.#failure;
		this.#signal?.addEventListener('abort', abort);
		if (!this.#hasBegun) this.clock.restart();
		this.#hasBegun = true;
		let stop: ((error: Error) => void) | undefined;
		try {
			await new Promise<void>((resolve, reject) => {
				stop = reject;
				this.#drivers.push(reject);
				begin((error) => (error === undefined ? resolve() : reject(error)));
			});
		} finally {
			this.#signal?.removeEventListener('abort', abort);
			this.#drivers = this.#drivers.filter((driver) => driver !== stop);
		}
	}

	logTail(node: NodeId, lines: number): readonly string[] {
		return this.#backend.logTail(node, lines);
	}

	shutdown(): Promise<void> {
		if (this.#closing === undefined) {
			this.#fail(new RuntimeError('stalled', 'The cluster was shut down during the run'));
			this.#nodes.close();
			this.#services.close();
			this.clock.stop();
			this.#closing = this.#backend.dispose();
		}
		return this.#closing;
	}

	invariants(): null {
		return null;
	}

	messagesBetweenNodes(): number | null {
		return this.#seesMessages ? this.#messagesBetweenNodes : null;
	}

	usage(): null {
		return null;
	}

	traceHash(): null {
		return null;
	}

	trace(): Iterable<string> {
		return this.#trace.lines();
	}

	/** Sends a message of a client or a service. */
	#send(message: Message): void {
		this.#record({ kind: 'send', ...message });
		if (this.#closing !== undefined) return;
		if (this.nodes.includes(message.dest)) this.#backend.send(message);
		else this.#receive(message);
	}

	/** Handles messages whose receiver is not a node. */
	#receive(message: Message): void {
		if (message.dest === controllerId) {
			this.#receiveOwn(message);
			return;
		}
		this.#record({ kind: 'deliver', ...message });
		if (this.#services.has(message.dest)) this.#services.deliver(message);
		else if (isClient(message.dest) || this.#options.dropsUnknownReceivers) this.#clients.get(message.dest)?.(message);
		else this.#fail(this.#unknownReceiver(message));
	}

	/** A program that numbers its peers differently would otherwise appear to lose messages. */
	#unknownReceiver({ src, dest, body }: Message): RuntimeError {
		const { length } = this.nodes;
		const other = this.nodes[0] === 'n0' ? `n1..n${length}` : `n0..n${length - 1}`;
		const message = `Node ${src} sent \`${body.type}\` to \`${dest}\`, which does not exist. The nodes are ${this.nodes.join(', ')}. If the program uses other numbers, name the nodes: \`--nodes ${other}\`. If it needs more nodes, increase \`--nodes\``;
		return new RuntimeError('protocol-broken', message, { node: src });
	}

	#receiveOwn(message: Message): void {
		const { src: node, body } = message;
		// Ignore late inspections of a killed node.
		if (body.type !== 'inspection' || this.#nodes.isDown(node)) return;
		if (!isInspectionBody(body)) {
			this.#fail(new RuntimeError('protocol-broken', `Node ${node} ${describeMalformed(body)}`, { node }));
			return;
		}
		const { inspection } = body;
		const before = this.#inspections.get(node);
		const changes = changesBetween(before ?? {}, inspection);
		if (before === undefined || Object.keys(changes).length > 0) {
			this.#observer?.state(node, changes);
			this.#inspections.set(node, inspection);
			this.#record({ kind: 'state', node, detail: inspection });
		}
		// Servers are polled, while other programs report their changes.
		if (this.#pollsStates) this.#record({ kind: 'inspected', node });
	}

	#record(row: RealTraceRow): void {
		this.#trace.record(this.#hasBegun ? this.clock.now() : 0, row);
		if (row.kind === 'send') {
			if (this.nodes.includes(row.dest) && this.nodes.includes(row.src)) this.#messagesBetweenNodes++;
			this.#observer?.message('sent', row.src, row.dest, row.body.type);
		} else if (row.kind === 'deliver') this.#observer?.message('arrives', row.src, row.dest, row.body.type);
	}

	#change(decide: () => readonly ConditionChange[], done: FaultDone): void {
		let changes: readonly ConditionChange[];
		try {
			if (this.#closing !== undefined) throw new Error('The cluster was shut down');
			changes = decide();
		} catch (error) {
			setImmediate(done, notInjected(error));
			return;
		}
		// Passes both handlers to `then`, so that an error of `done` itself stays uncaught and does not call it
		// twice.
		this.#applyAll(changes).then(
			() => done(),
			(error: unknown) => done(notInjected(error)),
		);
	}

	/** Changes to one node are serialized; changes to different nodes run in parallel. */
	async #applyAll(changes: readonly ConditionChange[]): Promise<void> {
		const nodeTasks = changes.flatMap((change) => (change.kind === 'link' ? [] : [this.#nodes.apply(change)]));
		const linkTasks = [...linksByReceiver(changes)].map(([to, links]) =>
			this.#links.run(to, () => this.#setLinks(to, links)),
		);
		const results = await Promise.allSettled([...nodeTasks, ...linkTasks]);
		const failed = results.find((result) => result.status === 'rejected');
		if (failed !== undefined) throw failed.reason;
	}

	async #setLinks(to: NodeId, links: readonly LinkChange[]): Promise<void> {
		await this.#backend.setLinks(to, links);
		for (const { link, condition } of links) this.#record({ kind: 'link', ...link, condition });
	}

	#fail(error: Error): void {
		if (this.#closing !== undefined) return;
		this.#failure ??= error;
		for (const reject of this.#drivers) reject(error);
	}
}

function changesBetween(before: Inspection, after: Inspection): Inspection {
	const changed = Object.entries(after).filter(
		([field, value]) => JSON.stringify(before[field]) !== JSON.stringify(value),
	);
	return Object.fromEntries(changed);
}

function linksByReceiver(changes: readonly ConditionChange[]): Map<NodeId, LinkChange[]> {
	const receivers = new Map<NodeId, LinkChange[]>();
	for (const change of changes) {
		if (change.kind !== 'link') continue;
		const links = receivers.get(change.link.to);
		if (links === undefined) receivers.set(change.link.to, [change]);
		else links.push(change);
	}
	return receivers;
}

function notInjected(error: unknown): RuntimeError {
	if (error instanceof RuntimeError) return error;
	const reason = error instanceof Error ? error.message : String(error);
	return new RuntimeError('fault-not-injected', `The faults could not be applied to the cluster: ${reason}`, {
		cause: error,
	});
}
