import type {
	CreateClient,
	Invocation,
	MembershipFault,
	MembershipOperations,
	NodeId,
	ProcessFault,
} from '../../../model/index.ts';
import type { Cluster, FaultDone } from '../../../runtimes/cluster.ts';
import { ClientProcess } from '../clients/client-process.ts';
import type { Load } from '../clients/load.ts';

/** `not-now`: no fault was injected, because the system currently refuses the request. */
export type InjectDone = (outcome?: Error | 'not-now') => void;

export interface MembershipEnvironment {
	readonly cluster: Cluster;
	readonly create: CreateClient;
	readonly operations: MembershipOperations;
	readonly load: Load;
	/** Aborts the run because the system's client is broken. */
	failed(error: Error): void;
}

/** The timeout of one request to the system. */
const attemptMs = 1_000;
const pauseMs = 100;
/** The timeout for removing a node. Other faults may leave the system without a majority. */
const removalTimeoutMs = 2_000;
/** Processes of the history are numbered from 0 and never reach this number. */
const firstProcess = 1_000_000_000;

/**
 * Removes nodes from the cluster and adds them, through requests to the system, as an administrator would. Unconfirmed
 * changes are undone: a node that may have left is added again. Healing adds removed nodes. These requests are retried
 * in the background until they succeed.
 */
export class MembershipChanges {
	readonly #environment: MembershipEnvironment;
	readonly #crashes = new Map<MembershipFault, ProcessFault>();
	/** Nodes that should be members again, but are not yet. */
	readonly #returning = new Set<NodeId>();
	#nextProcess = firstProcess;

	constructor(environment: MembershipEnvironment) {
		this.#environment = environment;
	}

	/** Nodes that the system has not re-added yet. */
	get missing(): readonly NodeId[] {
		return [...this.#returning];
	}

	inject(fault: MembershipFault, done: InjectDone): void {
		if (this.#returning.size > 0) {
			done('not-now');
			return;
		}
		const deadline = this.#environment.cluster.clock.now() + removalTimeoutMs * 1e6;
		this.#removeAll(fault.nodes, deadline, (removed) => {
			if (removed) this.#takeDown(fault, done);
			else {
				this.#addAgain(fault.nodes);
				done('not-now');
			}
		});
	}

	heal(fault: MembershipFault, done: FaultDone): void {
		const crash = this.#crashes.get(fault);
		this.#crashes.delete(fault);
		if (crash === undefined) {
			done();
			return;
		}
		this.#environment.cluster.heal(crash, (error) => {
			if (error === undefined) this.#addAgain(fault.nodes);
			done(error);
		});
	}

	#removeAll(nodes: readonly NodeId[], deadline: number, then: (removed: boolean) => void): void {
		const [node, ...others] = nodes;
		if (node === undefined) then(true);
		else {
			const { operations } = this.#environment;
			this.#ask(operations.remove(node), deadline, (removed) => {
				if (removed) this.#removeAll(others, deadline, then);
				else then(false);
			});
		}
	}

	#takeDown(fault: MembershipFault, done: FaultDone): void {
		const { cluster } = this.#environment;
		const { nodes } = fault;
		if (fault.kind === 'member-remove') {
			const crash: ProcessFault = { kind: 'crash', nodes };
			this.#crashes.set(fault, crash);
			cluster.inject(crash, done);
			return;
		}
		const wipe = { kind: 'disk-wipe', nodes } as const;
		cluster.inject(wipe, (injected) => {
			if (injected !== undefined) done(injected);
			else
				cluster.heal(wipe, (healed) => {
					if (healed === undefined) this.#addAgain(nodes);
					done(healed);
				});
		});
	}

	/** Re-adds one node at a time, because a system changes one member at a time. */
	#addAgain(nodes: readonly NodeId[]): void {
		for (const node of nodes) this.#returning.add(node);
		this.#addNext();
	}

	#addNext(): void {
		const [node] = this.#returning;
		if (node === undefined) return;
		this.#ask(this.#environment.operations.add(node), Number.POSITIVE_INFINITY, () => {
			this.#returning.delete(node);
			this.#addNext();
		});
	}

	/** Retries the request until it succeeds, or until the deadline (nanoseconds since the start of the run). */
	#ask(invocation: Invocation, deadline: number, then: (done: boolean) => void): void {
		const { cluster } = this.#environment;
		const options = { ...this.#environment, concurrency: 1, operationTimeoutMs: attemptMs };
		const process = this.#nextProcess++;
		const client = new ClientProcess(process, options, cluster.nodes[process % cluster.nodes.length]);
		client.invoke(invocation, ({ type }) => {
			client.close();
			if (type === 'ok') then(true);
			else if (cluster.clock.now() >= deadline) then(false);
			else cluster.clock.setTimer(pauseMs * 1e6, () => this.#ask(invocation, deadline, then));
		});
	}
}
