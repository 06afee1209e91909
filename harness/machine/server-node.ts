import type {
	CreateNode,
	Inspection,
	MachineView,
	Message,
	NodeContext,
	NodeId,
	NodeProgram,
	Place,
	ServerProgram,
} from '../model/index.ts';
import { whyUnreachable } from '../runtimes/open-ports.ts';
import { RuntimeError } from '../runtimes/runtime.ts';
import { filesOf } from '../runtimes/server-files.ts';
import { restartDelayMs, Supervisor } from '../runtimes/supervisor.ts';
import type { ClientLoop } from '../runtimes/virtual-time/client-loop.ts';
import { endOfLog } from './end-of-log.ts';
import { FirstStarts } from './first-starts.ts';
import { addressOf } from './network/addresses.ts';
import { NetworkStack } from './network/network-stack.ts';
import { isPacket } from './network/packet.ts';
import { ProcessIds } from './process-ids.ts';
import { type Execution, HostLimit, type LoadedProgram, type ProgramEnd } from './program.ts';
import { delayUntil, describeEnd, endedByItself, machineOf, viewOf } from './program-host.ts';
import { ServerMonitor } from './server-monitor.ts';

/** What servers need of the simulation, beside a node's context. */
export interface ServerEnvironment {
	/** For how long no fault has been active, in milliseconds; `Infinity` if there was none. */
	healthyFor(): number;
	readonly clientLoop: ClientLoop;
	/** Sets a timer that does not belong to a node. Returns a function that cancels it. */
	later(delayMs: number, then: () => void): () => void;
	/** Whether clients wait until this node can serve them. */
	isAwaited(node: NodeId): boolean;
	/** Where the server of a node listens for clients. Default: the port of `program`, as on all nodes. */
	portOf?(node: NodeId): number;
	/** The node can serve clients. */
	ready(node: NodeId): void;
	/** Called while it is not, with the reason if clients cannot reach its port. */
	notReady(node: NodeId, reason: string | undefined): void;
}

export interface ServerNodeOptions extends ServerEnvironment {
	readonly program: ServerProgram;
	/** Milliseconds since 1970 when the node's clock reads 0. */
	readonly epochMs: number;
}

const inspectionIntervalMs = 500;
const readinessIntervalMs = 100;
/** The limit on one question whether a server is ready. It may accept a connection and never answer. */
const readinessLimitMs = 2_000;
const logLinesKept = 20;

/** The program of a node that runs a server with TCP and UDP sockets. */
export function serverNode(program: LoadedProgram, options: ServerNodeOptions): CreateNode {
	const firstStarts = new FirstStarts();
	const processIds = new ProcessIds();
	return (context) => new ServerNode(context, program, { ...options, firstStarts, processIds });
}

/** What all nodes and all their starts have in common. */
interface SharedByNodes {
	readonly firstStarts: FirstStarts;
	readonly processIds: ProcessIds;
}

class ServerNode implements NodeProgram {
	readonly #context: NodeContext;
	readonly #loaded: LoadedProgram;
	readonly #options: ServerNodeOptions & SharedByNodes;
	readonly #network: NetworkStack;
	readonly #monitor: ServerMonitor;
	readonly #supervisor: Supervisor;
	#running: Execution | undefined;
	#inspection: Inspection = {};
	#logTail: readonly string[] = [];

	constructor(context: NodeContext, program: LoadedProgram, options: ServerNodeOptions & SharedByNodes) {
		const { id, peers, random, setTimer, send, monotonic } = context;
		const { healthyFor, clientLoop: loop, later, program: server, portOf = () => server.port } = options;
		this.#context = context;
		this.#loaded = program;
		this.#options = options;
		const forwardedPort = server.forwardsPort ? server.port : undefined;
		const network = new NetworkStack(
			{ name: id, nodes: [id, ...peers], random, forwardedPort, now: monotonic, send, setTimer },
			() => this.#continue(),
		);
		this.#network = network;
		this.#monitor = new ServerMonitor({ context, network, portOf, loop, later });
		this.#supervisor = new Supervisor({ now: monotonic, healthyFor });
	}

	start(): void {
		this.#launch();
		if (this.#options.isAwaited(this.#context.id)) this.#askWhetherReady();
		if (this.#options.program.inspect !== undefined) this.#scheduleInspection();
	}

	receive({ src, body }: Message): void {
		if (!isPacket(body))
			throw new Error(`Expected clients to use \`http\` or \`connect\`, got the message \`${body.type}\``);
		this.#network.receive(src, body);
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
		this.#monitor.ask(inspect, inspectionIntervalMs, (state) => {
			if (state !== undefined) then(state);
		});
	}

	/** The machine refuses connections from now on. */
	killed(): (message: Message) => void {
		this.#options.firstStarts.killed(this.#context.id, this.#network.isUsed);
		this.#network.abortAll();
		return (message) => this.receive(message);
	}

	dispose(): void {
		this.#monitor.close();
		this.#running?.dispose();
		this.#running = undefined;
	}

	#launch(): void {
		const { id, log } = this.#context;
		const { program, epochMs, processIds, portOf } = this.#options;
		const port = portOf?.(id) ?? program.port;
		const write = (line: string): void => {
			this.#logTail = [...this.#logTail, line].slice(-logLinesKept);
			log(line);
		};
		const provided = new Map([
			['/etc/hosts', hostsFile(this.#monitor.place.nodes)],
			['/etc/nsswitch.conf', 'hosts: files\n'],
			...filesOf(program, this.#monitor.place),
		]);
		this.#supervisor.started();
		this.#running = this.#loaded.start({
			...machineOf(this.#context, epochMs),
			provided,
			args: program.command?.(this.#monitor.place) ?? [id],
			env: { HOSTNAME: id, TZ: 'UTC', ...program.env },
			processId: processIds.next(id),
			network: this.#network,
			isStarting: () => port !== 0 && !this.#network.serves(port),
			output: write,
			log: write,
			wake: () => this.#resume(),
		});
		this.#running.start();
		this.#settle();
	}

	/** Something has arrived, or can be sent. */
	#continue(): void {
		this.#monitor.pump();
		if (this.#running?.wait?.isReady?.()) this.#resume();
	}

	#resume(): void {
		this.#running?.resume();
		this.#settle();
	}

	/** The program waits or has ended: arranges for what resumes it. */
	#settle(): void {
		if (this.#running === undefined) return;
		const { wait, end } = this.#running;
		if (end !== undefined) {
			this.#ended(end);
			return;
		}
		const until = wait?.until ?? Number.POSITIVE_INFINITY;
		if (until === Number.POSITIVE_INFINITY) this.#context.cancelTimer('program');
		else {
			this.#context.setTimer('program', delayUntil(this.#context, until), () => this.#resume());
		}
	}

	#ended(end: ProgramEnd): void {
		const { id, log, cancelTimer, setTimer } = this.#context;
		this.#running = undefined;
		if ('trap' in end && end.trap instanceof HostLimit) throw endedByItself(id, end, '');
		this.#inspection = { ...this.#inspection, role: null };
		this.#options.firstStarts.ended(id, this.#network.isUsed);
		if (this.#options.firstStarts.isHopeless(id) || !this.#supervisor.ended()) throw this.#gaveUp(describeEnd(end));
		log(`(${describeEnd(end)}, starts again in ${restartDelayMs / 1000} s)`);
		cancelTimer('program');
		this.#network.abortAll();
		setTimer('restart', restartDelayMs, () => this.#launch());
	}

	#gaveUp(how: string): RuntimeError {
		const { id } = this.#context;
		const log = endOfLog(this.#logTail);
		if (this.#options.firstStarts.haveFailed(id)) {
			const message = `The server of ${id} does not start: it ${how} before it listened, again and again. ${log}`;
			return new RuntimeError('node-not-ready', message);
		}
		return new RuntimeError('program-failed', `${id} ${how}, again and again. ${log}`, { node: id });
	}

	#scheduleInspection(): void {
		this.#context.setTimer('inspect', inspectionIntervalMs, () => {
			this.#scheduleInspection();
			this.askNow((inspection) => {
				this.#inspection = inspection;
			});
		});
	}

	#askWhetherReady(): void {
		const { program, later, ready, notReady } = this.#options;
		this.#monitor.ask(program.isReady ?? acceptsConnections, readinessLimitMs, (isReady) => {
			if (isReady === true) ready(this.#context.id);
			else {
				notReady(this.#context.id, whyUnreachable(this.#context.id, program.port, this.#network.openPorts));
				later(readinessIntervalMs, () => {
					if (!this.#monitor.isClosed) this.#askWhetherReady();
				});
			}
		});
	}
}

async function acceptsConnections({ node, connect }: Place): Promise<boolean> {
	(await connect(node)).close();
	return true;
}

function hostsFile(nodes: readonly string[]): string {
	return ['127.0.0.1 localhost', ...nodes.map((node) => `${addressOf(node)} ${node}`), ''].join('\n');
}
