import type { CallText } from '../model/fault/fault-point.ts';
import type {
	Address,
	AimedFault,
	ClientId,
	ClusterFault,
	Inspection,
	InvariantReport,
	Message,
	MessageBody,
	NodeId,
	PowerFailureFacts,
	Random,
	ReachedCall,
	RuntimeName,
	Usage,
} from '../model/index.ts';
import type { Exit } from './exits.ts';

/**
 * The running nodes of one run, in any runtime. `shutdown` removes everything that was created for them.
 * The simulation can do more: see `DeterministicCluster`.
 */
export interface Cluster {
	readonly runtime: RuntimeName;
	readonly nodes: readonly NodeId[];
	readonly clock: Clock;
	/** The image of the nodes. Absent if they run a program of the host. */
	readonly image?: ServerImage | undefined;
	/** How long the first start of the cluster took, in nanoseconds. */
	readonly startNanos: number;
	/** False while servers have not come up after an injection in their first start. Without an injection, `deploy` rejects instead. */
	readonly hasStarted?: boolean;
	/** The seeded random source for one purpose (`client:7`, `nemesis`, …). Call it once for each purpose. */
	random(purpose: string): Random;
	/** The address of a node for clients, or undefined if the node is not a server with a client port. */
	address(node: NodeId): Address | undefined;
	/** The node that has the name of each role with a standby. A change takes effect at once. Absent if names cannot move. */
	readonly primaries?: Map<string, NodeId>;
	/** Registers a client, which can then send messages to nodes. Links of clients are never faulty. */
	connect(client: ClientId, receive: (message: Message) => void): Connection;
	/** Injects a fault. `done` is called when it has taken effect, or with the reason why it failed. */
	inject(fault: ClusterFault, done: FaultDone): void;
	/**
	 * Injects a fault when its node reaches the fault point `fault.at`. Calls are counted from now on. Arming changes nothing
	 * in the run. `onInjected` is called at the time of the injection, after the fault has taken effect; it may arm and heal
	 * faults. The fault is then active until it is healed. Only the simulation of Linux programs has fault points.
	 */
	arm?(fault: AimedFault, onInjected: () => void): ArmedFault;
	/** Calls `hear` before each call at a fault point, on any node. A fault that it arms can be injected at that call. Returns a function that ends this. */
	hearCalls?(hear: (call: ReachedCall) => void): () => void;
	/** Tells what the sender does about the request that a triggered fault has just hit, until the fault is healed. */
	watchCaller?(fault: AimedFault, hear: (reaction: CallerReaction) => void): void;
	/** If the last injected fault cut the power of simulated Linux programs: what that did to their disks. */
	factsOfLastFault?(): PowerFailureFacts;
	/**
	 * Heals an injected fault (the same object). When `done` is called, a restarted node is up, but may not have
	 * caught up with the others.
	 */
	heal(fault: ClusterFault, done: FaultDone): void;
	/** The build that a node runs; undefined if its server has no `upgrade`. */
	buildOf?(node: NodeId): 'old' | 'new' | undefined;
	/** Registers the only observer. Faults that it injects take effect after the event. */
	watch(observer: ClusterObserver): void;
	/** The last known state of a node, or undefined if it is down or reports nothing. */
	inspect(node: NodeId): Inspection | undefined;
	/**
	 * Lets time pass until `finish` is called or an error occurs: the simulation runs its event queue, the others
	 * wait. `begin` is called first. Rejects with a `RuntimeError` if a node exits for good or the engine dies,
	 * and with an `AbortedError` if the deployment's signal aborts.
	 */
	drive(begin: (finish: (error?: Error) => void) => void): Promise<void>;
	/** The nodes that worked before but have not come up since their last start, with their consecutive failed starts. */
	startingNodes(): ReadonlyMap<NodeId, number>;
	/** The exits so far that no fault has ordered, in order of time. */
	exits(): readonly Exit[];
	/** The last lines of a node's log, newest last. */
	logTail(node: NodeId, lines: number): readonly string[];
	/** Ends everything. It is idempotent, and safe after a failure. */
	shutdown(): Promise<void>;
	/** The result of the invariants so far, or null if none are checked. */
	invariants(): InvariantReport | null;
	/** The resources that the nodes have used so far, or null if the runtime does not measure them. */
	usage(): Usage | null;
	/** The number of messages that nodes have sent to other nodes so far, or null if the runtime does not see them. */
	messagesBetweenNodes(): number | null;
	/** A hash of every event so far, as 16 hexadecimal digits. Null if the runtime is not deterministic. */
	traceHash(): string | null;
	/** The trace so far, one JSON object per line, in order. */
	trace(): Iterable<string>;
}

/** What a caller does about a request that gets no answer. */
export type CallerReaction = 'closes' | 'retries';

/** A fault that waits for its fault point. */
export interface ArmedFault {
	/** Cancels the fault. It does nothing after the injection. */
	cancel(): void;
	/** The number of calls at each fault point (`describeFaultPoint`) that the node has reached since the fault was armed. */
	reached(): ReadonlyMap<string, number>;
	/** The file of the call that it has hit, if any. */
	file(): string | undefined;
}

/** Receives events of the protocol as they happen. */
export interface ClusterObserver {
	/** A message was sent or has arrived. */
	message(kind: 'sent' | 'arrives', src: string, dest: string, type: string): void;
	/** Fields of a node's reported state have changed. `changes` has their new values. */
	state(node: NodeId, changes: Inspection): void;
	/** A server logs, or a simulated Linux program logs, sends, or changes a file. Absent if nobody waits for that, because it costs time. */
	readonly call?: ((node: NodeId, call: CallText) => void) | undefined;
}

/** The image that servers run in. */
export interface ServerImage {
	readonly name: string;
	/** The engine's id, which changes with the content. */
	readonly id: string;
	/** Versions of the Debian packages that it was built from, by name. */
	readonly packages?: Readonly<Record<string, string>>;
}

export type FaultDone = (error?: Error) => void;

/** Time since the start of the run, virtual or real. */
export interface Clock {
	/** Nanoseconds, monotonic. */
	now(): number;
	/** Runs `then` once after `delay` nanoseconds. Returns a function that cancels it. */
	setTimer(delay: number, then: () => void): () => void;
}

export interface Connection {
	send(dest: NodeId, body: MessageBody): void;
	close(): void;
}
