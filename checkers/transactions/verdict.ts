import type { Anomaly, History, Judgement } from '../../harness/model/index.ts';
import { explain } from './explain/explain.ts';
import type { Atom } from './history/columns.ts';
import { FAIL, INFO, OK, type RecordedTransactions, recordedTransactions } from './history/recorded.ts';
import { NotTransactions } from './history/steps.ts';
import { IsolationJudge } from './judge.ts';
import { type IsolationLevel, impliedBy, isolationLevels } from './levels.ts';
import type { OnConflict } from './search/decide.ts';
import { OutOfLimits } from './search/limits.ts';

/** The parameters of a check. `remark` explains an alias of the level. */
export interface CheckRequest {
	readonly level: IsolationLevel;
	readonly remark: string | undefined;
	readonly initial: Atom;
}

/** Checks a history. If `onConflict` throws an `OutOfLimits`, the result is `unknown`, unless a violation is certain. */
export function verdictOf(history: History, asked: CheckRequest, onConflict: OnConflict): Judgement {
	try {
		const recorded = recordedTransactions(history);
		const counts = count(recorded);
		if (counts.ok === 0) return unknown('no transaction succeeded');
		const decided = new IsolationJudge(recorded, asked.initial, onConflict);
		const statistics = { ...counts, keys: decided.problem.keys.length };
		if (decided.holds(asked.level)) {
			return { valid: true, anomalies: [], statistics: { ...statistics, strongest: asked.level }, ...remark(asked) };
		}
		const anomalies = explainWithin(decided, asked.level, history, onConflict);
		const levels = strongestLevels(decided);
		if (levels === undefined) return { valid: false, anomalies, statistics, ...remark(asked) };
		const said = `The strongest level that holds: ${levels.strongest}. The weakest that does not: ${levels.firstBroken}.`;
		return { valid: false, anomalies, statistics: { ...statistics, ...levels }, ...remark(asked, said) };
	} catch (error) {
		if (error instanceof NotTransactions || error instanceof OutOfLimits) return unknown(error.message);
		throw error;
	}
}

function remark({ remark }: CheckRequest, said?: string): { readonly remark?: string } {
	const sentences = [remark, said].filter((sentence) => sentence !== undefined);
	return sentences.length === 0 ? {} : { remark: sentences.join(' ') };
}

/** The limits apply to the explanation too, but they never turn a violation into `unknown`. */
function explainWithin(
	decided: IsolationJudge,
	level: IsolationLevel,
	history: History,
	onConflict: OnConflict,
): readonly Anomaly[] {
	return orUndecided(
		() => explain(decided, level, history, onConflict),
		(limit) => [
			{
				type: 'no-order',
				message: `No order of the transactions explains their results (${level}). The transactions that prove it are not known: ${limit}.`,
				operations: [],
				details: { level },
			},
		],
	);
}

function unknown(reason: string): Judgement {
	return { valid: 'unknown', anomalies: [], reason };
}

function count({ outcome }: RecordedTransactions): {
	readonly ok: number;
	readonly fail: number;
	readonly info: number;
} {
	const counts = [0, 0, 0];
	for (const one of outcome) counts[one] = counts[one]! + 1;
	return { ok: counts[OK]!, fail: counts[FAIL]!, info: counts[INFO]! };
}

/** The strongest levels that hold, and the weakest that do not; undefined if the limits are too low to decide all. */
function strongestLevels(
	decided: IsolationJudge,
): { readonly strongest: string; readonly firstBroken: string } | undefined {
	const holds = orUndecided(
		() => isolationLevels.filter((level) => decided.holds(level)),
		() => undefined,
	);
	if (holds === undefined) return undefined;
	const strongest = holds.filter((level) => !holds.some((one) => one !== level && impliedBy(one).includes(level)));
	const broken = isolationLevels.filter((level) => !holds.includes(level));
	const first = broken.filter((level) => !broken.some((one) => one !== level && impliedBy(level).includes(one)));
	return { strongest: strongest.join(', ') || 'none', firstBroken: first.join(', ') };
}

function orUndecided<Result, Other>(decide: () => Result, undecided: (limit: string) => Other): Result | Other {
	try {
		return decide();
	} catch (error) {
		if (error instanceof OutOfLimits) return undecided(error.message);
		throw error;
	}
}
