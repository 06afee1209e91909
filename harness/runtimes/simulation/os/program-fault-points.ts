import type { CallText } from '../../../model/fault/fault-point.ts';
import type {
	ClientId,
	ConnectionEffect,
	ConnectionFault,
	FaultPointCall,
	InjectedError,
} from '../../../model/index.ts';
import type { CapturedStack } from '../../captured-stack.ts';
import type { ProgramEvent, SyscallArguments, SyscallResult } from '../../fault-point-observer.ts';

/** A call of a program, before its node has given it a phase and counted it. */
export interface ProgramCall {
	readonly call: FaultPointCall;
	/** See `FaultPoint`. */
	readonly target: string;
	/** The path of the file that `target` stands for. */
	readonly file?: string;
	/** The errors that Linux can return for this very call. */
	readonly errors: readonly InjectedError[];
	/** The client that gets an `answer`. */
	readonly client?: ClientId;
	/** Absent if no trigger can wait for such a call. */
	readonly text?: CallText | undefined;
	/** Set for a `request` on a TCP connection that the node has opened. */
	readonly outgoing?: OutgoingRequest;
	/** Set for a send on a TCP connection. */
	readonly sent?: SentBytes | undefined;
}

/** Where a write is in its TCP connection. */
export interface SentBytes {
	/** `10.0.0.1:40000` */
	readonly from: string;
	readonly to: string;
	/** The sequence number of its first byte. */
	readonly seq: number;
}

/** A write to a connection that the writer has opened. */
export interface OutgoingRequest {
	/** The faults that can be aimed at it. */
	readonly possible: readonly ConnectionEffect[];
	/** Those of them that would have changed something, by what has happened so far. */
	effective(): readonly ConnectionEffect[];
	/** Makes the fault hit this request. Call it before the request arrives. */
	aim(fault: ConnectionFault): void;
}

/** Access to the stopped program during a call. */
export interface CallSite {
	arguments(): SyscallArguments;
	stack(): readonly string[];
	capture(): CapturedStack;
	/** Copies the stores to shared mappings to the simulated disk. */
	scanMappings(): void;
}

/** A call that lasts until its faults are healed. */
export interface SlowCall {
	isOver(): boolean;
	/** The program sets it. It runs in an event of the node, unless the program has ended. */
	wake?(): void;
}

/** A call that has been counted. */
export interface ReachedFaultPoint {
	/** The number of calls at this fault point that were watched, including this one. Undefined if only a passive observer sees it. */
	readonly occurrence: number | undefined;
	/** The error that the call must return. */
	readonly error: InjectedError | undefined;
	readonly slow: SlowCall | undefined;
	/** Call it when the call has taken effect, or its sync has begun. Returns whether a crash is injected: the program must not run any further. */
	pass(site: CallSite): boolean;
	/** Call it when the result is known: before `pass`, or when a sync has ended. */
	returned(result: Omit<SyscallResult, 'nanos'>): void;
}

/** The fault points of one node, as its program and its `NodeProgram` see them. They outlive restarts. */
export interface ProgramFaultPoints {
	/** Whether there is an observer or an armed fault. Otherwise the calls of the fast path are not reported. */
	readonly isWatched: boolean;
	/** Whether a trigger waits for the text of a call. */
	readonly needsTexts: boolean;
	/** Set if the busy time of a recovery is limited. Its methods throw at the limit. */
	readonly spinWatch:
		| { ran(virtualNanos: number): void; skipsSpin(virtualNanos: number): void; computed(realMs: number): void }
		| undefined;
	/** A program starts. Each start but the first begins the phase `recovery`. */
	started(): void;
	/** Shows an event to the observer, if there is one. */
	report(event: ProgramEvent): void;
	/** The program can serve clients, which ends the phase `first-start`. */
	ready(): void;
	/** The program was asked to stop, which begins the phase `shutdown`. */
	stopping(): void;
	/**
	 * The target for a file.
	 *
	 * @param path relative to the working folder, or absolute if it is outside
	 * @param randomLength if the call looks like `mkstemp`, the length of the random part that such a name has
	 */
	targetOf(path: string, randomLength?: number): string;
	/**
	 * Describes bytes that the program has sent over the network. Returns undefined if they stay on the machine.
	 *
	 * @param start the first bytes, as Latin-1
	 * @param bytes absent for a datagram
	 */
	sendOf(
		ip: string,
		ports: { readonly local: number; readonly remote: number },
		start: string,
		bytes?: SentBytes,
	): ProgramCall | undefined;
	/** The messages that the node has sent for lines on stdout since the last call of this method. */
	takeMessages(): readonly ProgramCall[];
	/** @param isFollowingFault whether the call is watched because of an earlier fault */
	reach(call: ProgramCall, isFollowingFault?: boolean): ReachedFaultPoint;
	/** A thread is about to stall. Tells the observer, and returns the nanoseconds, which an experiment may have changed. */
	stall(thread: () => number, nanos: number, capture: () => CapturedStack): number;
	/** The wall clock was set. Returns how many of the next reads of that clock the observer wants to see. */
	clockStepped(): number;
	/** Shows one of these reads to the observer. */
	clockRead(capture: () => CapturedStack): void;
	/** Makes the first sync that `begin` starts fail. */
	withFailingSync<Result>(begin: () => Result): Result;
}

/** The context of a node that runs a Linux program has its fault points. */
export interface HasFaultPoints {
	readonly faultPoints?: ProgramFaultPoints | undefined;
}
