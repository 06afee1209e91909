import { type ConnectionEffect, isConnectionEffect } from './connection-fault.ts';

/**
 * The part of a node's lifecycle in which a call happens:
 * - `first-start`: from the first start of the node until it serves.
 * - `recovery`: from each later start until it serves.
 * - `serving`
 * - `shutdown`: from the request to stop until the program has exited.
 */
export type FaultPointPhase = (typeof faultPointPhases)[number];
export const faultPointPhases = ['first-start', 'recovery', 'serving', 'shutdown'] as const;

/**
 * A kind of call. `create` is an `open` that creates or truncates a file. `answer` sends data to a client, and `request`
 * to another node. All others are syscalls on a node's own files.
 */
export type FaultPointCall = (typeof faultPointCalls)[number];
export const faultPointCalls = [
	'create',
	'open',
	'read',
	'write',
	'sync',
	'truncate',
	'allocate',
	'rename',
	'link',
	'unlink',
	'mkdir',
	'chmod',
	'chown',
	'utime',
	'answer',
	'request',
] as const;

/** Where a fault can hit a simulated Linux program. The name is the same for all seeds, and mostly for all builds. */
export interface FaultPoint {
	readonly phase: FaultPointPhase;
	readonly call: FaultPointCall;
	/**
	 * The file, with `N` for each number or hash: `wal/N-N.wal`. For an `answer`, the function of the operation: `put`.
	 * For a `request`, the first word of the message.
	 */
	readonly target: string;
}

/**
 * The moment of a triggered fault. A crash is injected right after the call, or during a `sync`. An error replaces the
 * result of the call.
 */
export interface FaultPointTrigger extends FaultPoint {
	/** Which call at this fault point is hit. 1 is the node's first one after the fault was ordered. */
	readonly occurrence: number;
	/** If present, the calls that match count, in any phase. `target` is then the pattern as its author wrote it. */
	readonly matching?: CallPattern;
}

/** The verbs of triggers such as `when n1 renames nodes.conf`, with the call that each stands for. */
export const triggerCalls = {
	logs: 'write',
	sends: 'request',
	creates: 'create',
	writes: 'write',
	syncs: 'sync',
	renames: 'rename',
	removes: 'unlink',
} as const;
export type TriggerVerb = keyof typeof triggerCalls;

/** Selects calls of a Linux program by their text: a line of the log, the bytes of one send, or the path of a file. */
export interface CallPattern {
	readonly verb: TriggerVerb;
	/** The source of a regular expression. */
	readonly pattern: string;
}

/** What a program has done, as a trigger sees it. */
export interface CallText {
	readonly verb: TriggerVerb;
	readonly text: string;
}

export function matchesCall({ verb, pattern }: CallPattern, call: CallText | undefined): boolean {
	return call?.verb === verb && new RegExp(pattern).test(call.text);
}

/** An error that one syscall returns. `short-write` writes a part of the data, and fails the next write with `ENOSPC`. */
export type InjectedError = (typeof injectedErrors)[number];
export const injectedErrors = ['ENOSPC', 'short-write', 'EIO', 'EMFILE'] as const;

/**
 * A kind of state that a power failure leaves. The pages are the unsynced ones of the file that was written or synced last.
 * With 512-byte sectors, `last-page` and `first-page` tear a single page at its last or first sector.
 * - `lost`: only synced data and names survive.
 * - `names`: all changes of names survive, but no unsynced data.
 * - `last-page`: everything survives except the last page.
 * - `first-page`: everything survives except the first page.
 * - `middle-page`: everything survives except a page between the first and the last.
 * - `zeros`: everything survives except the pages. On ext4 an append can leave its size, so the file ends in zeros.
 * - `one-file`: only the data of that file survives, with as few changes of names as possible.
 * - `appends`: all names and appended data survive, in every file, but no unsynced overwrite.
 */
export type PowerOutcome = (typeof powerOutcomes)[number];
export const powerOutcomes = [
	'lost',
	'names',
	'last-page',
	'first-page',
	'middle-page',
	'zeros',
	'one-file',
	'appends',
] as const;

/** What happens at a fault point: the process is killed, the power fails, the call fails, or the connection of a request does. */
export type FaultPointEffect = 'kill' | PowerOutcome | InjectedError | ConnectionEffect;

/** A triggered fault of one node. */
export interface FaultAtPoint {
	readonly node: string;
	readonly at: FaultPointTrigger;
	readonly effect: FaultPointEffect;
}

/** A call that a Linux program is making. */
export interface ReachedCall {
	readonly node: string;
	/** A fault with this trigger is injected at this very call. */
	readonly at: FaultPointTrigger;
	/** The errors that Linux can return for it. */
	readonly errors: readonly InjectedError[];
	/** For a request to another node: what can happen to its connection. */
	readonly connectionEffects?: readonly ConnectionEffect[] | undefined;
}

/** `serving write wal/N-N.wal` */
export function describeFaultPoint({ phase, call, target }: FaultPoint): string {
	return `${phase} ${call} ${target}`;
}

/** The statement of a schedule that injects the fault: `when n1 reaches "serving write journal" 3 times: power-failure lost`. */
export function statementOf({ node, at, effect }: FaultAtPoint): string {
	const action =
		effect === 'kill' || isConnectionEffect(effect)
			? effect
			: `${isInjectedError(effect) ? 'fail' : 'power-failure'} ${effect}`;
	const count = at.occurrence === 1 ? '' : ` ${at.occurrence} times`;
	return `when ${node} reaches ${JSON.stringify(describeFaultPoint(at))}${count}: ${action}`;
}

export function isInjectedError(effect: FaultPointEffect): effect is InjectedError {
	return injectedErrors.some((error) => error === effect);
}
