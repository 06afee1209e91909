import type {
	ClientId,
	ConnectionEffect,
	ConnectionFault,
	FaultPoint,
	FileSystemName,
	InjectedError,
	MessageBody,
	NodeId,
	PowerOutcome,
	TracedCall,
	TracedStall,
} from '../model/index.ts';
import type { JsonValue } from '../model/support/json.ts';
import type { CapturedStack } from './captured-stack.ts';

/** Sees each fault point that a simulated Linux program reaches. Observing changes nothing that the program can notice. */
export interface FaultPointObserver {
	/**
	 * Set if the run must keep its trace hash. Otherwise stores to shared mappings reach the simulated disk earlier than without an
	 * observer. A passive observer must not ask for the disk.
	 */
	readonly isPassive?: true;
	/** Called at the moment at which a crash would be injected. The functions of the visit work only during this call. */
	visit(visit: FaultPointVisit): void;
	/** Called for each start, input, output and end of a program. `files` works only during this call. */
	program?(event: ProgramEvent, context: ProgramContext): void;
	/** Called when a fault of connections has changed what happens to a request. */
	hit?(hit: RequestHit): void;
	/** Called when a thread begins to stall. `capture` works only during this call. */
	stalled?(stall: StallVisit, capture: () => CapturedStack): void;
	readonly clock?: ClockObserver | undefined;
}

/** Sees programs read the wall clock through the vDSO. */
export interface ClockObserver {
	/** Called when a program starts, and when its wall clock jumps. Returns how many of the next reads are shown. */
	stepped(): number;
	/** `capture` works only during this call. */
	read(visit: Pick<FaultPointVisit, 'node' | 'uptime'>, capture: () => CapturedStack): void;
}

/** A request that a fault of connections has hit. */
export interface RequestHit {
	/** Nanoseconds since the start of the run. */
	readonly time: number;
	readonly fault: ConnectionFault;
	/** The node or the client that sent it. */
	readonly from: string;
	readonly to: string;
	/** The method and path of an HTTP/1 request. Secrets are not masked. */
	readonly request: string | undefined;
}

/** How a Linux program is started. Secrets are not masked. */
export interface Launch {
	readonly args: readonly string[];
	readonly env: Readonly<Record<string, string>>;
	readonly workingFolder: string;
	/** Its config files, by absolute path. */
	readonly provided: ReadonlyMap<string, string>;
	readonly hasSamePids: boolean;
}

/** What a Linux program exchanges with the world outside its machine. */
export type ProgramEvent =
	| { readonly kind: 'start'; readonly launch: Launch }
	| { readonly kind: 'stdin' | 'stdout' | 'stderr'; readonly line: string }
	| { readonly kind: 'sent' | 'received'; readonly peer: string; readonly packet: MessageBody }
	/** It is asked to shut down. */
	| { readonly kind: 'stop' }
	/** It gets SIGTERM, and neither handles, ignores nor blocks it. */
	| { readonly kind: 'unhandled-sigterm' }
	/** Without an exit code, it was killed. A power failure has not changed its files yet. The event may come twice. */
	| { readonly kind: 'end'; readonly exitCode: number | undefined };

export interface ProgramContext extends Pick<FaultPointVisit, 'node' | 'time'> {
	/** The files as the program sees them. */
	files(): CrashState;
}

/** What a syscall was called with. */
export type SyscallArguments = Pick<
	TracedCall,
	'syscall' | 'thread' | 'path' | 'from' | 'length' | 'offset' | 'sizeBefore' | 'syncs' | 'sent'
>;

/** `nanos` is how long the syscall took. */
export type SyscallResult = Pick<TracedCall, 'bytes' | 'error'> & { readonly nanos?: number };

export type StallVisit = Pick<TracedStall, 'node' | 'thread' | 'nanos'> & Pick<FaultPointVisit, 'uptime'>;

/** One call at a fault point. */
export interface FaultPointVisit {
	readonly node: NodeId;
	readonly faultPoint: FaultPoint;
	/** The number of calls at this fault point on this node since the cluster was deployed, including this one. */
	readonly occurrence: number;
	/** Nanoseconds since the start of the run; negative before it. */
	readonly time: number;
	/** Nanoseconds since the nodes began to start. Before the run, `time` has only a provisional origin. */
	readonly uptime: number;
	/** The client that gets an `answer`. */
	readonly client?: ClientId;
	/** The errors that Linux can return for this call. An overwrite, for example, cannot fail with `ENOSPC`. */
	readonly errors: readonly InjectedError[];
	/**
	 * For a request on a connection that the node has opened: the faults of connections that would change something. Call it
	 * after the run, because some need an answer.
	 */
	readonly connectionEffects?: () => readonly ConnectionEffect[];
	arguments(): SyscallArguments;
	/** Call it after the run, because a sync returns later. It is empty for a call that the host's kernel serves, such as most reads. */
	result(): SyscallResult;
	/** The whole stack of the calling thread, for people to read. It costs more than `stack`. */
	capture(): CapturedStack;
	/** The innermost frames of the calling thread. They are the same in all runs of one build. */
	stack(): readonly string[];
	/** The outcomes of a power failure at this moment that may differ from a kill and from each other. It is cheap. */
	outcomes(): readonly PowerOutcome[];
	/** The files that a crash at this moment leaves. */
	stateAfter(crash: 'kill' | PowerOutcome): CrashState;
}

/** The disk of a node after a crash. It stays valid after the run. */
export interface CrashState {
	/** Equal for states with the same names, contents, modes and owners. */
	readonly hash: string;
	/** The file systems that can leave this state. */
	readonly fileSystems: readonly FileSystemName[];
	/** The records of the disk, by file. */
	readonly records: Readonly<Record<string, readonly JsonValue[]>>;
	/** The owners and modes of its files, by inode number. Without them, files get default modes. */
	readonly owners?:
		| readonly (readonly [number, { readonly mode: number; readonly uid: number; readonly gid: number }])[]
		| undefined;
}
