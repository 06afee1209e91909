import type { FaultEvent } from '../fault/fault.ts';
import type { History } from '../history/history.ts';
import type { OutcomeFields } from '../history/operation.ts';
import type { JsonValue } from '../support/json.ts';
import type { ApiCoverage } from './api-coverage.ts';
import type { CycleEdge, Missed, Moment, Witness } from './evidence.ts';
import type { UnsimulatedCall } from './unsimulated.ts';

/** `unknown` means inconclusive, for example because a checker timed out. It never means valid. */
export type Validity = true | false | 'unknown';

/** A finding with its evidence: a result that the model forbids, an exceeded limit, or a failure of a node. */
export interface Anomaly {
	/** The usual name in the literature: `nonlinearizable`, `lost-update`, `G-single`, … */
	readonly type: string;
	/** A more precise type, if proven: `stale-read` for a `nonlinearizable` history. */
	readonly kind?: string;
	/** A description for readers who do not know the system's code. */
	readonly message: string;
	/** The message without what it says about possible causes. Absent if it says nothing about them. */
	readonly summary?: string;
	/** One sentence that says which guarantee this type violates. Reports know it for the built-in types. */
	readonly meaning?: string;
	/** The operations that prove it: indices of their `invoke` events, in order, as few as possible. */
	readonly operations: readonly number[];
	/** The time and place, if the operations do not determine them. */
	readonly at?: Moment;
	/** The proof that no order explains the operations. */
	readonly witness?: Witness;
	/** A cycle of transactions: each edge leads to the next one, the last to the first. */
	readonly cycle?: readonly CycleEdge[];
	/** The change that was lost or seen too late, if the anomaly is about one. */
	readonly missed?: Missed;
	/** The exit of a process, if the anomaly is one. */
	readonly exit?: ReportedExit;
	/** The operations that have failed, if the anomaly is an outage. */
	readonly errors?: readonly ReportedErrors[];
	/** What the program has logged, as far as the message quotes it. */
	readonly log?: readonly string[];
	/** Additional details, which reports print verbatim. */
	readonly details?: { readonly [field: string]: JsonValue };
	/** The node that answered each operation, by the index of its `invoke`. Absent if no trace contains it. */
	readonly answeredBy?: { readonly [operation: string]: AnsweringNode };
}

export interface ReportedExit {
	/** The same in every run: `exit of api with code 2: panic: connection lost`. */
	readonly name: string;
	readonly process: 'server' | 'child';
	readonly code?: number | undefined;
	readonly signal?: string | undefined;
}

/** The failed operations of one kind that have ended alike. */
export interface ReportedErrors extends OutcomeFields {
	/** Their function, or their route. */
	readonly kind: string;
	readonly count: number;
}

/** The node that answered an operation. */
export interface AnsweringNode {
	readonly node: string;
	/** Its role and its term, ballot or epoch at that moment: `leader, term 40`. Absent if the node reports neither. */
	readonly part?: string;
}

/** A behavior that is suspicious, but may be intended. The run is `unknown` until the user allows or forbids it. */
export interface ReviewItem {
	/** Its name in `allow` and `forbid`, which is the same in every run: `stale-read in items`. See `behaviorName`. */
	readonly behavior: string;
	/** The first example in the run. */
	readonly anomaly: Anomaly;
	/** Why it proves no bug, as a sentence without a full stop. */
	readonly reason: string;
	/** The number of anomalies that the behavior explains. */
	readonly count: number;
	/** What the behavior may hide, and what to do about that. */
	readonly warning?: string;
}

/** The result of a checker. */
export interface CheckerResult {
	readonly valid: Validity;
	/** The anomalies, or the first of them. */
	readonly anomalies: readonly Anomaly[];
	/** The number of anomalies, if there are more than the listed ones. */
	readonly anomalyCount?: number;
	/** Makes the anomalies that are not listed, which may take long. The verdict of a run does not have it. */
	readonly omitted?: () => readonly Anomaly[];
	/** A checker does not count these in `valid`. The judge does, after it has applied `allow` and `forbid`. */
	readonly toReview?: readonly ReviewItem[];
	/** Anomalies by learned rules that still need a control run. The result is `unknown` until the checker gets one. */
	readonly unconfirmed?: readonly Anomaly[];
	/** The duration of the check. */
	readonly millis: number;
	/** The reason for the result `unknown`. */
	readonly reason?: string;
	/** An additional remark on the result: a sentence, or several lines. */
	readonly remark?: string;
	/** What a test of an API has covered. `remark` then says the same in words. */
	readonly coverage?: ApiCoverage;
	/** Checker-specific statistics. */
	readonly statistics?: { readonly [field: string]: JsonValue };
}

/** The input of a checker. Most need only the history; checks of recovery also use the faults. */
export interface CheckerInput {
	readonly history: History;
	readonly faults: readonly FaultEvent[];
	/** The node that each process has contacted first, if known. */
	readonly homes?: ReadonlyMap<number, string>;
	/** The resources that the cluster used after everything was healed, if the runtime measures them. */
	readonly usageAfterHealing?: UsageAfterHealing;
	/** The number of messages that nodes sent to other nodes in the whole run, if the runtime records messages. */
	readonly messagesBetweenNodes?: number;
	/** The time until which the run has delayed messages on purpose, in nanoseconds. Default: 0. */
	readonly delayedUntil?: number;
	/** The history of the control run, if the first check returned `unconfirmed` anomalies (`Workload.controlRun`). */
	readonly controlRun?: History;
}

/** Resources that a cluster used. */
export interface Usage {
	/** Messages sent by nodes and clients, delivered or not. */
	readonly messages: number;
	/** Calls of `storage.sync`. */
	readonly syncs: number;
}

/** The resources that a healed cluster has used until the end of the history. */
export interface UsageAfterHealing extends Usage {
	/** The part since a time in the middle of that period, in nanoseconds. Absent if no operation began after the middle. */
	readonly secondHalf?: Usage & { readonly from: number };
}

/** A checker's own options, as a workload gives them: `{ model: 'kv' }`. */
export type CheckerParameters = { readonly [option: string]: JsonValue };

/** The options of a checker. */
export interface CheckerOptions {
	/** After this time the result is `unknown`. */
	readonly timeoutMs: number;
	/** The checker's own options, as a workload gives them: `{ model: 'kv' }`. */
	readonly [option: string]: JsonValue;
}

/** The result of a checker, without its duration. */
export type Judgement = Omit<CheckerResult, 'millis'>;

/** Checks a history. After `timeoutMs` the result is `unknown`. */
export type Judge = (input: CheckerInput, timeoutMs: number) => Judgement | Promise<Judgement>;

/**
 * Checks a history without changing it. The result for the same history is always the same, unless the check times out.
 */
export interface Checker {
	readonly name: string;
	readonly description: string;
	/** Required input in addition to the history. If it is missing, the verdict omits this checker. */
	readonly needs?: 'usageAfterHealing';
	/**
	 * Checks the options before the run, and returns the function that checks the history. Checkers from
	 * `defineChecker` have this method. Without it, the options are checked only after the run.
	 */
	prepare?(options: CheckerParameters): Judge;
	check(input: CheckerInput, options: CheckerOptions): Promise<CheckerResult>;
}

/** A checker by name with its options. */
export interface CheckerChoice {
	readonly checker: string;
	readonly options?: { readonly [option: string]: JsonValue };
}

/** The content of `verdict.json`. */
export interface Verdict {
	readonly valid: Validity;
	readonly system: string;
	readonly workload: string;
	readonly runtime: string;
	readonly nemeses: readonly string[];
	readonly mutant: string | null;
	/** A number, or a string of digits when it is above 2^53. */
	readonly seed: number | string;
	/** 16 hexadecimal digits; null if the runtime is not deterministic. */
	readonly traceHash: string | null;
	/** When the recovery time began, in nanoseconds, if the size of the run or a long fault has decided that, and not `--time`. */
	readonly faultsEndedAt?: number;
	/** Nemeses that found no target, for example because there was no leader; absent if there are none. */
	readonly nemesesWithoutTarget?: readonly string[];
	/** What Linux programs used, and the simulation ignored or refused; absent if there is nothing. */
	readonly unsimulated?: readonly UnsimulatedCall[];
	readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
	readonly checkers: { readonly [name: string]: CheckerResult };
	/** If the run is not valid: the first logged error that ordinary operation does not have, and the most frequent one, as sentences. */
	readonly loggedErrors?: readonly string[];
	/** Set if known bugs of a built-in server explain all anomalies or, without any, all behaviors to review. */
	readonly knownBug?: KnownBugReference;
	readonly millis: number;
}

/** Names a known bug of a built-in server. */
export interface KnownBugReference {
	/** What happens, as a sentence without its period. */
	readonly title: string;
	/** The URL of a report or of the fix. Without either, the page of Faultline's docs that lists the bug. */
	readonly link: string;
}

/**
 * The worst result of several: `false`, then `unknown`, then `true`. `unknown` for an empty list, because nothing was
 * checked.
 */
export function worst(validities: Iterable<Validity>): Validity {
	let result: Validity | undefined;
	for (const validity of validities) {
		if (validity === false) return false;
		if (validity === 'unknown' || result === undefined) result = validity;
	}
	return result ?? 'unknown';
}

/** The behaviors of a run that the user has neither allowed nor forbidden. */
export function reviewItemsOf({ checkers }: Pick<Verdict, 'checkers'>): readonly ReviewItem[] {
	return Object.values(checkers).flatMap(({ toReview = [] }) => toReview);
}

/** Whether a run has something to shrink and explain: an anomaly or a behavior to review. */
export function hasFailure(verdict: Pick<Verdict, 'valid' | 'checkers'>): boolean {
	return verdict.valid === false || (verdict.valid === 'unknown' && reviewItemsOf(verdict).length > 0);
}
