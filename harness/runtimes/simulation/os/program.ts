import type { DiskRefusal, Random, RunningProcess, Storage } from '../../../model/index.ts';
import type { NodeExit, ProcessEnd } from '../../exits.ts';
import type { FileStoreOptions } from './files/file-store.ts';
import type { FileSystem } from './files/file-system.ts';
import type { NetworkStack } from './network/network-stack.ts';
import type { HasFaultPoints } from './program-fault-points.ts';
import type { ByteStreams } from './standard-streams.ts';

/** The clocks of the node that a program runs on. */
export interface NodeClocks {
	/** Monotonic nanoseconds since an arbitrary moment. */
	monotonicNanos(): number;
	/** Nanoseconds since 1970 on the node's wall clock. */
	wallNanos(): bigint;
}

/** The parts of a simulated machine that a program uses. */
export interface ProgramEnvironment extends NodeClocks, HasFaultPoints {
	readonly args: readonly string[];
	readonly env: Readonly<Record<string, string>>;
	readonly processId: number;
	/** Whether a Linux program gets the same process ids as at the machine's previous start of a program. */
	readonly hasSamePids?: boolean;
	/**
	 * Reads the machine's disk. Call it once, because it is slow for a large disk.
	 *
	 * @param before what it returned for this machine before the last power failure
	 */
	openDisk(options?: FileStoreOptions, before?: FileSystem): FileSystem;
	/** Throws if the disk cannot be read. */
	checkDisk(): void;
	/** The number of times that the disk has lost or corrupted writes. */
	readonly losses: number;
	/** See `Storage`. */
	readonly openedCutFile?: Storage['openedCutFile'];
	/** Files that exist after every start but are not stored on the disk, by absolute path. */
	readonly provided?: ReadonlyMap<string, string>;
	/** Absent if the program communicates only through stdin and stdout. */
	readonly network?: NetworkStack;
	/** Whether it is a server that has not opened its port for clients yet. */
	isStarting?(): boolean;
	readonly random: Random;
	fillRandom(bytes: Uint8Array): void;
	/** If present, a Linux program uses these instead of `Execution.feed`, `output` and `log`. */
	readonly streams?: ByteStreams;
	/** A line that the program wrote to stdout. */
	output(line: string): void;
	/** A line that the program wrote to stderr. */
	log(line: string): void;
	/** Called when the program receives a disk error for its writes. */
	diskRefused?(reason: DiskRefusal): void;
	/** Called if a process other than the first has failed. Returns what was recorded. */
	childFailed?(exit: NodeExit): NodeExit;
	/** Called if the program can continue for a reason other than input or time: resume it. */
	wake(): void;
}

/** The condition for which a suspended program waits. */
export interface Wait {
	/** Whether a line on stdin resumes it. */
	readonly stdin: boolean;
	/** The latest time at which it continues, in nanoseconds of the node's monotonic clock. `Infinity` for never. */
	readonly until: number;
	/** Whether one of the sockets that it waits for is ready; absent if it waits for none. */
	readonly isReady?: (() => boolean) | undefined;
}

/** How a program ended: with an exit code, or with a trap such as an out-of-bounds memory access. */
export type ProgramEnd = { readonly exitCode: number } | { readonly trap: Error };

/** How the first process of a Linux program has ended. */
export interface ExitDetails extends ProcessEnd {
	/** The failure of a child that it has passed on. */
	readonly cause: NodeExit | undefined;
}

/** A program that runs in this thread until it blocks, and continues when it is resumed. */
export interface Execution {
	/** The names of the processes that were killed because the first one had exited. */
	readonly survivors?: readonly string[];
	/** Runs the program until it blocks or exits. */
	start(): void;
	/** Puts a line on stdin. Resume the program if it waits for it. */
	feed(line: string): void;
	/** Ends the stdin of a Linux program. Resume the program afterwards. */
	endInput?(): void;
	/** Call it after a change of `ProgramEnvironment.streams.stdin`. */
	inputArrived?(): void;
	/** One line for each thread of a Linux program, with what it waits for. */
	describeThreads?(): readonly string[];
	/** Sends SIGTERM to the first process of a Linux program. Resume the program afterwards. */
	terminate?(): void;
	/** Resumes a blocked program until it blocks again or exits. */
	resume(): void;
	/** Frees what a suspended program holds. It never runs again. */
	dispose(): void;
	/** Set if the program may wait for a time of the wall clock: resume it after each change of the node's clock. */
	readonly followsClockFaults?: true;
	/** Absent if the program does not run as a host process. */
	readonly processes?: readonly RunningProcess[];
	/** Undefined while the program runs, and after its end. */
	readonly wait: Wait | undefined;
	/** Undefined until the program has ended. */
	readonly end: ProgramEnd | undefined;
	/** Set when a Linux program has exited. */
	readonly exitDetails?: ExitDetails | undefined;
}

/** A program that any number of machines can run. */
export interface LoadedProgram {
	/** Prepares it for a machine. `Execution.start` runs it. */
	start(environment: ProgramEnvironment): Execution;
	/** Whether its requests stall between two calls to other nodes: see `ConnectionStalls`. */
	readonly hasStalls?: boolean;
}

export { SimulationLimit } from './simulation-limit.ts';
