import type {
	CreateNode,
	Inspection,
	MachineView,
	Message,
	NodeContext,
	NodeId,
	NodeProgram,
	ServerContext,
	ServerProgram,
} from '../../../model/index.ts';
import { textOfError, UsageError, upgradedCommand } from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import { logLinesRead } from '../../../model/support/log-excerpt.ts';
import type { ClientLoop } from '../../clients/virtual-time/client-loop.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { absoluteCommand } from '../../shared/host/executable.ts';
import { type Unreachable, whyUnreachable } from '../../shared/open-ports.ts';
import { filesOf } from '../../shared/server-files.ts';
import { readinessFailureOf } from '../../shared/servers/readiness.ts';
import { portlessStartMs, restartDelayMs, Supervisor } from '../../shared/supervisor.ts';
import { ConnectionStalls } from './connection-stalls.ts';
import { endOfLog } from './end-of-log.ts';
import { ExitReporter } from './exit-reporter.ts';
import { FirstStarts } from './first-starts.ts';
import { HostNames } from './host-names.ts';
import { parseAddress } from './network/addresses.ts';
import { NetworkStack } from './network/network-stack.ts';
import { isPacket, type Packet } from './network/packet.ts';
import type { NextStarts } from './next-starts.ts';
import { ProcessIds } from './process-ids.ts';
import type { Execution, LoadedProgram, ProgramEnd } from './program.ts';
import type { HasFaultPoints } from './program-fault-points.ts';
import { delayUntil, describeEnd, endedBySimulation, machineOf, viewOf } from './program-machine.ts';
import { ReadinessPoll } from './readiness-poll.ts';
import { type RestartEnvironment, restartDelayOf } from './restarts.ts';
import { ServerMonitor } from './server-monitor.ts';
import type { SimulatedRole } from './simulated-role.ts';

/** What servers need from the simulation, in addition to a node's context. */
export interface ServerEnvironment extends RestartEnvironment {
	readonly clientLoop: ClientLoop;
	readonly nextStarts: NextStarts;
	/** Sets a timer that does not belong to a node. Returns a function that cancels it. */
	later(delayMs: number, then: () => void): () => void;
	/** See `ConnectionFaults`. */
	resolve(node: NodeId, respond: (fails: boolean) => void): void;
	/** Whether clients wait until this node can serve them. */
	isAwaited(node: NodeId): boolean;
	/** See `SimulationSettings`. */
	readonly pollsEachStart?: boolean | undefined;
	/** The node can serve clients. */
	ready(node: NodeId): void;
	/** Called after each readiness check that has not passed. */
	notReady(node: NodeId, why: Unreachable): void;
}

export interface SimulatedServerNodeOptions
	extends ServerEnvironment,
		Required<Pick<SimulatedRole, 'hostNames' | 'extraHosts'>> {
	readonly program: ServerProgram;
	/** The `nodes` of its `ServerContext`. Default: all. */
	readonly members: readonly NodeId[] | undefined;
	/** The client port of a node's server; 0 if it has none. */
	portOf(node: NodeId): number;
	/** Milliseconds since 1970 when the node's clock reads 0. */
	readonly epochMs: number;
}

const inspectionIntervalMs = 500;
const readinessIntervalMs = 100;
/** The timeout of one readiness check. A server may accept a connection and never answer. */
const readinessLimitMs = 2_000;

/** The program of a node that runs a server with TCP and UDP sockets. */
export function serverNode(program: LoadedProgram, options: SimulatedServerNodeOptions): CreateNode {
	const firstStarts = new FirstStarts();
	const hasRunBefore = options.crashState !== undefined;
	const processIds = new ProcessIds(hasRunBefore);
	return (context) => {
		if (hasRunBefore) {
			firstStarts.worked(context.id);
			if (options.program.port !== 0) firstStarts.listeners.add(context.id);
		}
		return new ServerNode(context, program, { ...options, firstStarts, processIds });
	};
}

/** State shared by all nodes, across restarts. */
interface SharedByNodes {
	readonly firstStarts: FirstStarts;
	readonly processIds: ProcessIds;
}

class ServerNode implements NodeProgram {
	readonly #context: NodeContext & HasFaultPoints;
	readonly #loaded: LoadedProgram;
	readonly #options: SimulatedServerNodeOptions & SharedByNodes;
	readonly #network: NetworkStack;
	readonly #names: HostNames;
	readonly #stalls: ConnectionStalls | undefined;
	readonly #monitor: ServerMonitor;
	readonly #supervisor: Supervisor;
	#running: Execution | undefined;
	/** Exists from the first start on. */
	#exits: ExitReporter | undefined;
	/** Since when the running program listens, or runs if it has no port, in milliseconds. */
	#listensSince: number | undefined;
	#readiness: ReadinessPoll | undefined;
	#inspection: Inspection = {};
	readonly #logTail: string[] = [];
	/** Whether the server has answered a client since its last start. */
	#hasServed = false;
	/** When the running program started, in milliseconds. */
	#startedAt = 0;
	/** What must happen when the pause ends. Undefined unless the program is paused. */
	#afterPause: (() => void)[] | undefined;
	#wasKilled = false;
	/** Set during a clean stop. */
	#exited: (() => void) | undefined;

	constructor(context: NodeContext, program: LoadedProgram, options: SimulatedServerNodeOptions & SharedByNodes) {
		const { id, peers, random, setTimer, monotonic } = context;
		const send = (machine: string, packet: Packet): void => this.#send(machine, packet);
		const { healthyFor, clientLoop: loop, later, program: server, portOf, members } = options;
		this.#context = context;
		this.#loaded = program;
		this.#options = options;
		const addressOf = (node: NodeId): string => options.nextStarts.addressOf(node);
		const forwardedPort = server.forwardsPort ? server.port : undefined;
		const network = new NetworkStack(
			{
				name: id,
				address: addressOf(id),
				nodes: [id, ...peers],
				random,
				forwardedPort,
				now: monotonic,
				send,
				setTimer,
			},
			() => this.#continue(),
		);
		this.#network = network;
		this.#names = new HostNames(id, options.hostNames, options.nextStarts);
		network.udp.peers = {
			hosts: () => this.#names.entries,
			resolve: (respond) => options.resolve(id, (fails) => this.#monitor.isClosed || respond(fails)),
		};
		if (program.hasStalls) this.#stalls = new ConnectionStalls(context, (src, packet) => network.receive(src, packet));
		this.#monitor = new ServerMonitor({ context, network, members, addressOf, portOf, loop, later });
		this.#supervisor = new Supervisor({ now: monotonic, healthyFor });
	}

	start(): void {
		this.#unlessPaused(() => {
			this.#launch();
			if (this.#readiness === undefined && this.#options.isAwaited(this.#context.id)) this.#pollUntilReady();
			if (this.#options.program.inspect !== undefined) this.#scheduleInspection();
		});
	}

	/** The kernel goes on: it accepts connections, acknowledges and buffers. */
	setPaused(isPaused: boolean): void {
		if (isPaused) {
			this.#afterPause ??= [];
			return;
		}
		const tasks = this.#afterPause ?? [];
		this.#afterPause = undefined;
		this.#resume();
		for (const task of tasks) task();
	}

	#unlessPaused(task: () => void): void {
		if (this.#afterPause === undefined) task();
		else this.#afterPause.push(task);
	}

	receive({ src, body }: Message): void {
		if (!isPacket(body))
			throw new UsageError(`Expected clients to use \`http\` or \`connect\`, got the message \`${body.type}\``);
		this.#context.faultPoints?.report({ kind: 'received', peer: src, packet: body });
		const { nextStarts } = this.#options;
		if (
			nextStarts.hasMoved(this.#context.id) &&
			!isClient(src) &&
			parseAddress(body.to).ip !== nextStarts.addressOf(this.#context.id)
		)
			return;
		if (this.#running === undefined || !this.#stalls?.holds(src, body)) this.#network.receive(src, body);
	}

	inspect(): Inspection {
		return this.#inspection;
	}

	machine(): MachineView {
		return { ...viewOf(this.#running), sockets: this.#network.sockets };
	}

	askNow(then: (state: Inspection) => void): void {
		const { inspect } = this.#options.program;
		if (inspect === undefined) return;
		this.#unlessPaused(() =>
			this.#monitor.ask(inspect, inspectionIntervalMs, (state) => {
				if (state !== undefined) then(state);
			}),
		);
	}

	/** The kernel closes the sockets, and refuses connections from now on. */
	killed(): (message: Message) => void {
		this.#options.firstStarts.killed(this.#context.id, this.#network.isUsed);
		this.#wasKilled = true;
		this.#network.closeAll();
		return (message) => this.receive(message);
	}

	stop(exited: () => void): void {
		this.#exited = exited;
		this.#context.faultPoints?.stopping();
		this.#context.cancelTimer('restart');
		if (this.#running === undefined) exited();
		else {
			this.#running.terminate?.();
			this.#resume();
		}
	}

	clockChanged(): void {
		if (this.#running?.followsClockFaults) this.#resume();
	}

	failedStarts(): number | undefined {
		const { id } = this.#context;
		const { firstStarts, program } = this.#options;
		const allListen = firstStarts.listeners.size >= this.#monitor.serverContext.nodes.length;
		// With its own `isReady`, a cluster may have standbys that do not listen.
		const mustListen = firstStarts.listeners.has(id) && (program.isReady === undefined || allListen);
		return this.#supervisor.failedStarts ?? (mustListen && !this.#listens ? 0 : undefined);
	}

	isReadyForClients(): boolean {
		return this.#readiness?.isReady === true;
	}

	dispose(): void {
		this.#readiness?.close();
		if (this.#listens) this.#options.firstStarts.worked(this.#context.id);
		this.#monitor.close();
		this.#running?.dispose();
		this.#running = undefined;
		if (this.#wasKilled) this.#network.restartTimer();
	}

	get #port(): number {
		return this.#options.program.port;
	}

	get #listens(): boolean {
		return this.#port !== 0 && this.#network.serves(this.#port);
	}

	get #keepsRunning(): boolean {
		return this.#running !== undefined && this.#context.monotonic() - this.#startedAt >= portlessStartMs;
	}

	#send(machine: string, packet: Packet): void {
		if (!this.#hasServed && packet.kind === 'data' && isClient(machine)) {
			this.#hasServed = true;
			this.#supervisor.served();
			this.#options.firstStarts.worked(this.#context.id);
		}
		if (this.#exits?.isUp === false && packet.kind === 'data' && parseAddress(packet.from).port === this.#port)
			this.#exits.isUp = true;
		this.#context.send(machine, packet);
	}

	#launch(): void {
		const { id, log } = this.#context;
		const { program, epochMs, processIds, nextStarts, extraHosts } = this.#options;
		const upgrade = nextStarts.isUpgraded(id) ? program.upgrade : undefined;
		this.#hasServed = false;
		this.#listensSince = undefined;
		const exits = new ExitReporter(this.#context, this.#options.exited);
		this.#exits = exits;
		const write = (line: string): void => {
			exits.wrote(line);
			if (this.#logTail.push(line) > logLinesRead) this.#logTail.shift();
			log(line);
		};
		const extraLines = extraHosts.map(([name, ip]) => `${ip} ${name}\n`).join('');
		const provided = new Map([
			['/etc/hosts', this.#names.file + extraLines],
			['/etc/nsswitch.conf', 'hosts: files dns\n'],
			...fromDefinition('files', () => filesOf(program, this.#monitor.serverContext)),
		]);
		this.#supervisor.started();
		this.#startedAt = this.#context.monotonic();
		if (this.#options.pollsEachStart)
			this.#readiness = new ReadinessPoll({ ask: (then) => this.#askWhetherReady(then), later: this.#options.later });
		this.#running = this.#loaded.start({
			...machineOf(this.#context, epochMs),
			provided,
			args: fromDefinition('command', () => commandOf(program, upgrade, this.#monitor.serverContext)) ?? [id],
			env: { HOSTNAME: id, TZ: 'UTC', ...program.env, ...upgrade?.env },
			processId: processIds.next(id),
			hasSamePids: nextStarts.hasSamePids(id),
			network: this.#network,
			isStarting: () => this.#port !== 0 && !this.#listens,
			output: write,
			log: write,
			childFailed: (exit) => exits.childFailed(exit),
			wake: () => this.#resume(),
		});
		this.#running.start();
		this.#settle();
	}

	/** Something has arrived, or can be sent. */
	#continue(): void {
		this.#monitor.pump();
		if (this.#afterPause === undefined && this.#running?.wait?.isReady?.()) this.#resume();
	}

	#resume(): void {
		if (this.#afterPause !== undefined) return;
		this.#noteUptime();
		this.#running?.resume();
		this.#settle();
	}

	/** Schedules whatever resumes the program, which is now blocked or has exited. */
	#settle(): void {
		if (this.#running === undefined) return;
		const { wait, end } = this.#running;
		if (end !== undefined) {
			this.#ended(this.#running, end);
			return;
		}
		this.#noteUptime();
		if (this.#readiness?.isReady === false && (this.#port === 0 || this.#listens)) this.#readiness.listens();
		const until = wait?.until ?? Number.POSITIVE_INFINITY;
		if (until === Number.POSITIVE_INFINITY) this.#context.cancelTimer('program');
		else {
			this.#context.setTimer('program', delayUntil(this.#context, until), () => this.#resume());
		}
	}

	/** A server has come up when it has answered on its port, or has listened for as long as a server without a port must run. */
	#noteUptime(): void {
		if (this.#exits?.isUp !== false || !(this.#port === 0 || this.#listens)) return;
		const now = this.#context.monotonic();
		this.#listensSince ??= now;
		this.#exits.isUp = now - this.#listensSince >= portlessStartMs;
	}

	#ended(program: Execution, end: ProgramEnd): void {
		const { id, log, cancelTimer, setTimer } = this.#context;
		this.#running = undefined;
		this.#readiness?.close();
		const ofSimulation = endedBySimulation(id, end);
		if (ofSimulation !== undefined) throw ofSimulation;
		this.#inspection = { ...this.#inspection, role: null };
		if (this.#exited !== undefined) {
			this.#exits?.ended(program, { isStopping: true });
			log(`(${describeEnd(end)} after SIGTERM)`);
			this.#exited();
			return;
		}
		const delayMs = this.#restartDelay();
		this.#exits?.ended(program, { endsRun: delayMs === undefined });
		if (delayMs === undefined) throw this.#gaveUp(describeEnd(end));
		log(`(${describeEnd(end)}, starts again in ${delayMs / 1000} s)`);
		cancelTimer('program');
		this.#network.closeAll();
		setTimer('restart', delayMs, () =>
			this.#unlessPaused(() => {
				this.#network.abortAll();
				this.#launch();
			}),
		);
	}

	/** In milliseconds; undefined if the server has exited too often. */
	#restartDelay(): number | undefined {
		const { id } = this.#context;
		const { firstStarts, wasHit } = this.#options;
		const supervisor = this.#supervisor;
		// A server may need the peer that a fault has hit for its first start.
		const mayWork = firstStarts.hasWorked(id) || [id, ...this.#context.peers].some((node) => wasHit?.(node));
		if (mayWork && supervisor.retriesStarts && !this.#hasServed)
			return restartDelayOf(id, supervisor.startFailed(), this.#options);
		firstStarts.ended(id, this.#network.isUsed);
		return firstStarts.isHopeless(id) || !supervisor.ended() ? undefined : restartDelayMs;
	}

	#gaveUp(how: string): RuntimeError {
		const { id } = this.#context;
		const log = endOfLog(this.#logTail);
		if (this.#options.firstStarts.haveFailed(id)) {
			const when = this.#port === 0 ? 'right after its start' : 'before it listened';
			const message = `The server of ${id} does not start: it ${how} ${when}, on every attempt. ${log}`;
			return new RuntimeError('node-not-ready', message, { details: { exitsAtStart: id } });
		}
		return new RuntimeError('program-failed', `${id} ${how}, on every restart. ${log}`, { node: id });
	}

	#scheduleInspection(): void {
		this.#context.setTimer('inspect', inspectionIntervalMs, () => {
			this.#scheduleInspection();
			if (this.#afterPause !== undefined || (this.#readiness?.isReady === false && !this.#listens)) return;
			this.askNow((inspection) => {
				this.#inspection = inspection;
			});
		});
	}

	#pollUntilReady(): void {
		this.#askWhetherReady((isReady) => {
			if (isReady) return;
			this.#options.later(readinessIntervalMs, () => {
				if (!this.#monitor.isClosed) this.#pollUntilReady();
			});
		});
	}

	#askWhetherReady(then: (isReady: boolean) => void): void {
		const { program, ready, notReady, firstStarts } = this.#options;
		const byDefault = this.#port === 0 ? async () => this.#keepsRunning : acceptsConnections;
		this.#monitor.ask(program.isReady ?? byDefault, readinessLimitMs, (isReady, error) => {
			if (isReady === true) {
				firstStarts.worked(this.#context.id);
				if (this.#listens) firstStarts.listeners.add(this.#context.id);
				ready(this.#context.id);
			} else if (this.#port !== 0) {
				const unreachable = whyUnreachable(this.#context.id, program.port, this.#network.openPorts);
				notReady(this.#context.id, unreachable ?? { reason: readinessFailureOf(isReady, error), otherPorts: [] });
			}
			then(isReady === true);
		});
	}
}

function commandOf(
	program: ServerProgram,
	upgrade: ServerProgram['upgrade'],
	serverContext: ServerContext,
): readonly string[] | undefined {
	const own = program.command?.(serverContext);
	return upgrade === undefined ? own : absoluteCommand(upgradedCommand(own ?? [], upgrade, serverContext));
}

/** Calls a function of the user's definition. Its exception is neither a crash of the server nor a bug in Faultline. */
function fromDefinition<Result>(name: string, call: () => Result): Result {
	try {
		return call();
	} catch (cause) {
		if (cause instanceof UsageError) throw cause;
		throw new UsageError(`\`${name}\` of the program threw: ${textOfError(cause)}`, { cause });
	}
}

async function acceptsConnections({ node, connect }: ServerContext): Promise<boolean> {
	(await connect(node)).close();
	return true;
}
