/** What a rule can report about a run, and how findings become the results of a verdict. */
import {
	type Anomaly,
	type CheckerResult,
	delayOf,
	type Registry,
	type ReviewItem,
	reviewReason,
	worst,
} from '../../model/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import type { Results } from './check.ts';

interface OfChecker {
	/** The name of its result in the verdict. */
	readonly checker: string;
}

/** The system is wrong. */
export interface InvalidFinding extends OfChecker {
	readonly level: 'invalid';
	readonly anomaly: Anomaly;
	/** Set if the user may allow it all the same. */
	readonly allowable?: Pick<ReviewItem, 'behavior' | 'count'>;
}

/** The system is suspect, and the user decides. */
export interface ReviewFinding extends OfChecker {
	readonly level: 'review';
	readonly item: ReviewItem;
	/** For a condition that was met late. The acceptance of any longer time covers it. */
	readonly late?: { readonly subject: string; readonly unmetMs: number };
	/** When the system was seen not to work, in nanoseconds: the wait for a `late` condition, or each failed operation. */
	readonly periods?: readonly { readonly from: number; readonly to: number }[];
}

/** Something could not be judged. */
export interface UnknownFinding extends OfChecker {
	readonly level: 'unknown';
	readonly reason: string;
	/** Set if the test itself is wrong. It is thrown, unless another finding may be its cause. */
	readonly error?: Error;
}

/** Something was checked, or is worth a remark. */
export interface ValidFinding extends OfChecker {
	readonly level: 'valid';
	readonly remark?: string | undefined;
	/** The result of a checker, for its statistics. */
	readonly checked?: CheckerResult;
}

export type DecidedFinding = InvalidFinding | ReviewFinding | UnknownFinding | ValidFinding;

/** A suspicion that the run alone cannot settle. */
export interface OpenFinding extends OfChecker {
	readonly level: 'open';
	/** The run that settles it. */
	readonly control: RunSpec;
	/** The steps after its last operation that this run needs, such as `recovery`. Default: none. */
	readonly steps?: readonly string[];
	/** The file of the run's folder that gets the history of the control run. */
	readonly file?: string;
	/** What is reported without a control run if the user has already decided about the behavior. */
	readonly unlessDecided?: { readonly behavior: string } & Record<'allowed' | 'forbidden', readonly RunFinding[]>;
	/** Returns what is left of the suspicion. A control run that could not finish is its error. */
	conclude(control: RecordedRun | Error): RuleFindings;
}

export type RunFinding = DecidedFinding | OpenFinding;
export type RuleFindings = readonly RunFinding[] | Promise<readonly RunFinding[]>;

export interface RuleContext {
	readonly registry: Registry;
	/** The names of the results that the caller wants. Default: all. */
	readonly checkers?: readonly string[] | undefined;
}

/** A rule sees neither the findings of other rules nor a cluster. */
export type JudgeRule = (run: RecordedRun, context: RuleContext) => RuleFindings;

export function invalid(checker: string, anomaly: Anomaly): InvalidFinding {
	return { checker, level: 'invalid', anomaly };
}

export function toReview(checker: string, item: Omit<ReviewItem, 'count'> & Partial<ReviewItem>): ReviewFinding {
	return { checker, level: 'review', item: { ...item, count: item.count ?? 1 } };
}

export function unknown(checker: string, reason: string): UnknownFinding {
	return { checker, level: 'unknown', reason };
}

export function valid(checker: string, remark?: string): ValidFinding {
	return { checker, level: 'valid', remark };
}

/** The findings in the result of a checker. */
export function findingsIn(checker: string, checked: CheckerResult): readonly DecidedFinding[] {
	const { anomalies, reason = 'the checker has given no reason', remark } = checked;
	const proofs = anomalies.length > 0 ? anomalies : [{ type: checker, message: reason, operations: [] }];
	return [
		{ ...valid(checker, remark), checked },
		...(checked.valid === false ? proofs.map((anomaly) => invalid(checker, anomaly)) : []),
		...(checked.valid === 'unknown' ? [unknown(checker, reason)] : []),
		...(checked.toReview ?? []).map((item) => ({ ...toReview(checker, item), ...waitOf(item) })),
	];
}

/** The anomaly of a `lateItem` spans the wait. */
function waitOf({ behavior, anomaly: { at } }: ReviewItem): Pick<ReviewFinding, 'late' | 'periods'> {
	const delay = delayOf(behavior);
	if (delay === undefined || at?.toNanos === undefined) return {};
	const { timeNanos: from, toNanos: to } = at;
	return { late: { subject: delay.subject, unmetMs: (to - from) / 1e6 }, periods: [{ from, to }] };
}

const validities = { invalid: false, review: 'unknown', unknown: 'unknown', valid: true } as const;

/** Each result is as bad as its worst finding. A crash comes before its consequences. */
export function resultsOf(findings: readonly DecidedFinding[]): Results {
	const crashes = findings.filter(({ checker, level }) => checker === 'exits' && level === 'invalid');
	const names = new Set([...crashes, ...findings].map(({ checker }) => checker));
	return Object.fromEntries(
		[...names].map((name) => [name, resultOf(findings.filter(({ checker }) => checker === name))]),
	);
}

function resultOf(findings: readonly DecidedFinding[]): CheckerResult {
	const validity = worst(findings.map(({ level }) => validities[level]));
	const anomalies = findings.filter((one) => one.level === 'invalid').map(({ anomaly }) => anomaly);
	const items = byBehavior(findings.filter((one) => one.level === 'review').map(({ item }) => item));
	const undecided = findings.find((one) => one.level === 'unknown')?.reason;
	const notes = findings.filter((one) => one.level === 'valid');
	const remarks = new Set(notes.flatMap(({ remark }) => remark ?? []));
	if (validity === false && undecided !== undefined) remarks.add(`Not part of the verdict: ${undecided}`);
	const checked = notes.find((note) => note.checked !== undefined)?.checked;
	const { millis = 0, anomalyCount, omitted, unconfirmed, coverage, statistics } = checked ?? {};
	const isWhole = checked?.anomalies.every((anomaly) => anomalies.includes(anomaly));
	return {
		valid: validity,
		anomalies,
		...(isWhole && anomalyCount && { anomalyCount: anomalyCount - checked!.anomalies.length + anomalies.length }),
		...(isWhole && omitted && { omitted }),
		...(validity === 'unknown' && { reason: undecided ?? reviewReason(items) }),
		...(items.length > 0 && { toReview: items }),
		...(unconfirmed && { unconfirmed }),
		...(remarks.size > 0 && { remark: [...remarks].join('\n') }),
		...(coverage && { coverage }),
		...(statistics && { statistics }),
		millis,
	};
}

/** One item for each behavior, with its first example. */
export function byBehavior(items: readonly ReviewItem[]): readonly ReviewItem[] {
	const merged = new Map<string, ReviewItem>();
	for (const item of items) {
		const first = merged.get(item.behavior);
		merged.set(item.behavior, first === undefined ? item : { ...first, count: first.count + item.count });
	}
	return [...merged.values()];
}
