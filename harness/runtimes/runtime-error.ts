import type { NodeId } from '../model/index.ts';
import { shareAcrossCopies } from '../model/support/copies.ts';
import type { ProcessEnd } from './exits.ts';

/** The test could not run: the exit code is 255. */
export class RuntimeError extends Error {
	override readonly name = 'RuntimeError';
	readonly reason: RuntimeErrorReason;
	readonly node: NodeId | undefined;
	/** The number of the event that did not finish, if its stack trace is unknown. */
	readonly event: number | undefined;
	readonly details: RuntimeErrorDetails;
	constructor(
		reason: RuntimeErrorReason,
		message: string,
		options: {
			readonly node?: NodeId;
			readonly cause?: unknown;
			readonly event?: number;
			readonly details?: RuntimeErrorDetails;
		} = {},
	) {
		super(message, { cause: options.cause });
		this.reason = reason;
		this.node = options.node;
		this.event = options.event;
		this.details = options.details ?? {};
	}
}
shareAcrossCopies(RuntimeError, 'RuntimeError');

/** The run was interrupted: the exit code is 130. */
export class AbortedError extends Error {
	override readonly name = 'AbortedError';
}

/** Facts that callers act on, so that nobody has to parse the message. */
export interface RuntimeErrorDetails {
	/** The ports on which a server listens instead of the expected one. */
	readonly otherPorts?: readonly number[];
	/** The node whose server exited on every attempt to start it, before it listened. */
	readonly exitsAtStart?: NodeId;
	/** A sentence about what the simulation does not support, if another runtime does. */
	readonly unsupported?: string;
	/** Whether the simulation stalled because its event queue is empty. */
	readonly hasNoEvents?: true;
	/** Whether a Linux program has computed for too long without a syscall. */
	readonly isEndless?: true;
	/** How the program of a node in real time has exited. */
	readonly exit?: ProcessEnd;
	/** Whether the message already ends with the details for a bug report. */
	readonly hasBugReport?: true;
}

/**
 * The simulation aborted an event that had too little CPU time to count as an infinite loop. The run must be retried.
 */
export class EventStarvedError extends RuntimeError {
	/** The real time, in milliseconds, that an event needs on this overloaded host. */
	readonly eventRealMs: number;
	constructor(message: string, eventRealMs: number) {
		super('stalled', message);
		this.eventRealMs = eventRealMs;
	}
}

export type RuntimeErrorReason =
	/** Faultline threw, hung, or cannot simulate something. See `defect.ts`. */
	| 'defect'
	| 'unsupported-fault'
	/** The `bootstrap` of the system threw, or did not finish. */
	| 'bootstrap-failed'
	| 'no-engine'
	/** Another process tests the same containers. */
	| 'target-in-use'
	| 'engine-died'
	| 'image'
	| 'node-not-ready'
	| 'node-exited'
	| 'program-failed'
	/** An executable does not speak the protocol, so its system cannot be tested. */
	| 'protocol-broken'
	| 'event-storm'
	| 'endless-loop'
	/** A wait was given up before its deadline, because the nodes did too much work. */
	| 'too-busy'
	/** A wait was given up, because it could not have changed the verdict. */
	| 'already-invalid'
	| 'fault-not-injected'
	| 'log-not-written'
	| 'stalled';
