import type { Random } from '../random.ts';
import type { JsonValue } from '../support/json.ts';
import type { Assertions } from './assertions.ts';
import type { Message, MessageBody, NodeId } from './message.ts';

/**
 * A node of a system: an event-driven state machine without direct I/O. The same program runs in the simulation, as a
 * process and in a container, and uses only its `NodeContext`.
 *
 * A runtime calls one method at a time and never again after a crash: a restarted node is a new program with the
 * storage that survived.
 */
export interface NodeProgram<Body extends MessageBody = MessageBody> {
	/** Called once, before all other methods. Reads the storage and sets the first timers. */
	start(): void;
	receive(message: Message<Body>): void;
	/**
	 * The visible state of a node (role, term, commit index, …). Keep it flat and cheap: it is read after every
	 * event.
	 */
	inspect(): Inspection;
	/**
	 * For programs whose `inspect` returns a cached poll result: polls now, and calls `then` with the state. The poll is
	 * part of the run, so it changes what follows.
	 */
	askNow?(then: (state: Inspection) => void): void;
	/** What runs on the node's simulated machine, for programs that have one. */
	machine?(): MachineView;
	/**
	 * The live data that the system's invariants read, in addition to `inspect`. It is not copied, traced or changed.
	 * Return the same object at every call.
	 */
	internals?(): object;
	/**
	 * Signs a message that this node forges as a traitor. Without a valid signature, other nodes would reject the changed
	 * values. Needed only if messages are signed.
	 */
	sign?(body: Body): Body;
	/**
	 * Called when the process is killed but its machine stays up, so it can reset connections and keeps all writes. It
	 * runs before `dispose`. Returns the machine's message handler until the next start; without a result they are lost.
	 * A program without this function loses writes that were not synced, as in a power failure.
	 */
	killed?(): ((message: Message) => void) | undefined;
	/**
	 * Stops a server as SIGSTOP does, or continues it. It still gets all messages and timers, for its kernel. Without this function they
	 * wait until the pause ends.
	 */
	setPaused?(isPaused: boolean): void;
	/** Asks a Linux program to shut down. It calls `exited` when it has, and is not restarted by its supervisor. */
	stop?(exited: () => void): void;
	/** The simulation calls it when a fault changes the clock of the node, or when that fault heals. */
	clockChanged?(): void;
	/** The number of failed starts while a restarted program is not up yet; otherwise undefined. */
	failedStarts?(): number | undefined;
	/** Whether a Linux program has become ready since its last start. */
	isReadyForClients?(): boolean;
	/** Frees resources outside the program's own data. Called once, after a crash or at the end of a run. */
	dispose?(): void;
}

/** The processes and sockets of a simulated machine. */
export interface MachineView {
	/** Absent if the program does not run as a host process. */
	readonly processes?: readonly RunningProcess[];
	/** Absent if the program has no network stack. */
	readonly sockets?: readonly OpenSocket[];
}

/** A process of a program. */
export interface RunningProcess {
	/** The pid on the simulated machine. */
	readonly pid: number;
	/** The parent's pid; undefined for the first process. */
	readonly parent: number | undefined;
	readonly command: readonly string[];
}

/** A socket of a program. */
export interface OpenSocket {
	readonly protocol: 'tcp' | 'udp';
	readonly state: 'listening' | 'connecting' | 'open' | 'closing';
	/** `10.0.0.1:6379` */
	readonly local: string;
	readonly remote?: string;
	/** The name of the machine at the other end: `n2`, or `c7` for a client. */
	readonly peer?: string;
}

/**
 * Some names have a meaning. Nemeses target nodes whose `role` is `leader` or `coordinator`; `term`, `ballot` or
 * `epoch` distinguishes successive leaderships. A coordinator that distributes work may report the number of `tasks`
 * and of `attempts` in its term: benchmarks count repeated work with them.
 */
export type Inspection = Readonly<Record<string, JsonValue>>;

/** Creates a node's program. Called at every start of the node, with the storage that survived. */
export type CreateNode = (context: NodeContext) => NodeProgram;

/** Everything that a node can use. No call blocks; each callback runs as a separate event. */
export interface NodeContext {
	readonly id: NodeId;
	/** The other nodes of the deployment, without this one, in order. */
	readonly peers: readonly NodeId[];
	/** This node's random stream; a restart begins a new one. */
	readonly random: Random;
	readonly storage: Storage;
	/** Declares what must always hold, and which code a campaign must reach. */
	readonly assert: Assertions;
	/** Sends a message without waiting. The message may be lost, delayed, duplicated or overtaken. */
	send<Body extends MessageBody>(dest: string, body: Body): void;
	/** Replies to the sender of `request`, with `in_reply_to` set to its `msg_id`. */
	reply<Body extends MessageBody>(request: Message, body: Body): void;
	/**
	 * Calls `then` once, after `delayMs` of this node's clock. A new timer replaces an earlier one with the same
	 * name.
	 */
	setTimer(name: string, delayMs: number, then: () => void): void;
	cancelTimer(name: string): void;
	/** This node's wall clock in milliseconds. It may be wrong, drift, and jump in either direction. */
	now(): number;
	/**
	 * This node's monotonic clock in milliseconds, like `CLOCK_MONOTONIC` on Linux: it may drift, but never jumps or
	 * goes back. Only differences have a meaning.
	 */
	monotonic(): number;
	/** Writes a line to the node's log. */
	log(line: string): void;
}

/** Options of `storage.sync`. */
export interface SyncOptions {
	/** Syncs only writes to these files; all by default. */
	readonly files?: readonly string[];
	/**
	 * Called instead if the disk is full or a write fails. Without it such an error terminates the node. The writes stay
	 * visible, but a crash loses them, as after a failed `fsync`.
	 */
	refused?(reason: DiskRefusal): void;
	/** A file whose writes stay pending if the sync is refused, so that a later sync can still make them durable. */
	readonly retried?: string;
	/** For the simulated file system of a Linux program: what its `fsync`, `fdatasync` or `msync` covers. */
	readonly scope?: {
		readonly inode: number;
		readonly dataOnly?: boolean;
		/** The first and the last byte. Default: the whole file. */
		readonly range?: readonly [number, number];
	};
}

/**
 * Why the kernel writes a file back without a sync: it was emptied, written and closed, or it is about to replace another
 * file. `now` makes it durable at once, on every file system.
 */
export type FlushReason = 'close' | 'rename' | 'now';

/** The disk is full, or a write failed. */
export type DiskRefusal = 'ENOSPC' | 'EIO';

/**
 * The disk of a node: named files of records. `read` sees every write at once, but a write is **durable only after a
 * later `sync` has called back**. After a crash, each file keeps a prefix of its unsynced writes, independently of
 * other files: writes may be lost, an append of several records may be torn between two of them, and a later write to
 * one file may survive an earlier one to another.
 *
 * Records are plain JSON and are copied on write and on read. A program that changes an object must write it again.
 *
 * There are no errors to handle. Each record has a checksum. **A disk error terminates the node**: if a synced write
 * does not fit or fails, a file cannot be read, or a checksum is wrong, the callback is never called and the program
 * exits. It could not know what is durable, and databases that continued after such errors have lost data.
 */
export interface Storage {
	/** The records of a file in order; empty if the file does not exist. */
	read(file: string): readonly JsonValue[];
	append(file: string, ...records: readonly JsonValue[]): void;
	/** Replaces the whole content of a file atomically: after a crash it is either the old or the new content. */
	replace(file: string, records: readonly JsonValue[]): void;
	remove(file: string): void;
	/** Names of the files that exist, sorted. */
	list(): readonly string[];
	/** The number of times that writes were lost or corrupted, if the runtime simulates the disk. */
	readonly losses?: number;
	/** Tells the simulation that a program has opened a file which a power failure had cut. */
	readonly openedCutFile?: ((file: CutFile) => void) | undefined;
	/** Whether a fault has filled the disk, if the runtime simulates the disk. */
	readonly isFull?: boolean;
	/** The pages of a Linux or WASI program's file that a failed sync has not written, if there are any. */
	stalePages?(file: string): { has(page: number): boolean } | undefined;
	/**
	 * Calls back once all writes made before this call are durable. Callbacks come in the order of the calls.
	 */
	sync(then: () => void, options?: SyncOptions): void;
	/** Starts the writeback of a Linux program's file. Only a simulated disk supports this. */
	flush?(file: string, reason: FlushReason): void;
}

/** A file of a Linux program that a power failure has made shorter. Sizes are in bytes. */
export interface CutFile {
	readonly path: string;
	readonly sizeBefore: number;
	readonly sizeAfter: number;
}
