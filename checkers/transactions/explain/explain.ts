import type { Anomaly, History } from '../../../harness/model/index.ts';
import type { IsolationJudge } from '../judge.ts';
import { definitionOf, type IsolationLevel, impliedBy, type LevelDefinition, type Visibility } from '../levels.ts';
import { ABSENT, type IsolationProblem } from '../problem.ts';
import { decide, type OnConflict } from '../search/decide.ts';
import { anomaliesOfCycles, anomalyOfRead, invocations } from './anomalies.ts';
import { describeCases } from './cases.ts';
import { smallestCore } from './core.ts';
import { phenomenonName } from './headline.ts';
import { TransactionNarrator } from './sentences.ts';

/** Explains why a level does not hold. The weakest violated level gives the best explanation. */
export function explain(
	judge: IsolationJudge,
	level: IsolationLevel,
	history: History,
	onConflict: OnConflict,
): readonly Anomaly[] {
	const weakest = impliedBy(level).find((weaker) => !judge.holds(weaker))!;
	const problem = judge.problemOf(weakest);
	const readAnomalies = problem.readAnomalies.filter(({ forbiddenBy }) => impliedBy(level).includes(forbiddenBy));
	if (readAnomalies.length > 0) return readAnomalies.map((anomaly) => anomalyOfRead(problem, anomaly));
	// Read uncommitted uses a separate problem. Otherwise the requested level has more cycles to choose from.
	const decision = judge.decisionOf(weakest === 'read-uncommitted' ? weakest : level);
	if (decision?.holds === false && decision.isCycle && !decision.isDerived) {
		return anomaliesOfCycles(problem, decision.known, history);
	}
	// Snapshot isolation is violated too, and is decided faster than its parallel form.
	const isParallel = definitionOf(weakest).visibility === 'parallel-snapshot-isolation';
	const target = isParallel && !judge.holds('snapshot-isolation') ? 'snapshot-isolation' : weakest;
	const definition = definitionOf(target);
	const core = smallestCore(problem, (part) => !decide(part, definition, onConflict).holds);
	const found = decide(core, definition, onConflict);
	if (!found.holds && found.isCycle && !found.isDerived) return anomaliesOfCycles(core, found.known, history);
	return [anomalyOfCore(core, target, history, onConflict)];
}

/** A small set of transactions that no order explains, although the history has no certain cycle. */
function anomalyOfCore(
	core: IsolationProblem,
	level: IsolationLevel,
	history: History,
	onConflict: OnConflict,
): Anomaly {
	const definition = definitionOf(level);
	const narrator = new TransactionNarrator(core, history);
	const members = [...core.committed.keys()].filter((transaction) => core.committed[transaction] !== ABSENT);
	const keys = sharedKeys(core);
	const type = usualName(core, members.length, definition, onConflict);
	return {
		type,
		message: [
			`${phenomenonName(type)}: no order of these ${members.length} transactions explains their results (${level}):`,
			...members.map((transaction) => `  ${narrator.introduce(transaction, keys)}`),
			...describeCases(core, definition, narrator),
		].join('\n'),
		operations: invocations(core.recorded.invoked, members),
		details: { level },
	};
}

/** Keys that several of the transactions use. */
function sharedKeys({ keys, writers, reads }: IsolationProblem): ReadonlySet<number> {
	const users = keys.map((_, key) => new Set(writers.items.subarray(writers.start[key], writers.start[key + 1])));
	for (let read = 0; read < reads.count; read++) {
		users[reads.key[read]!]?.add(reads.transaction[read]!);
	}
	return new Set([...users.keys()].filter((key) => (users[key] as ReadonlySet<number>).size > 1));
}

/** The common name of the phenomenon, determined from the levels that hold for these transactions. */
function usualName(core: IsolationProblem, count: number, definition: LevelDefinition, onConflict: OnConflict): string {
	const holds = (visibility: Visibility): boolean => decide(core, { ...definition, visibility }, onConflict).holds;
	const isPlain = definition.keeps === 'none' || !decide(core, { ...definition, keeps: 'none' }, onConflict).holds;
	const suffix = isPlain ? '' : definition.keeps === 'session' ? '-process' : '-realtime';
	if (definition.visibility === 'serializable' && holds('snapshot-isolation')) {
		return count === 2 && isPlain ? 'write-skew' : `G2-item${suffix}`;
	}
	if (isPlain && holds('prefix')) return 'lost-update';
	if (isPlain && count > 3 && holds('parallel-snapshot-isolation')) return 'long-fork';
	return `G-single${suffix}`;
}
