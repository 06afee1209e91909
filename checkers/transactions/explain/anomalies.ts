import type { Anomaly, CycleEdge, History } from '../../../harness/model/index.ts';
import type { KnownOrder } from '../graph/points.ts';
import { atomOf, jsonOf } from '../history/columns.ts';
import { isRead } from '../history/steps.ts';
import type { IsolationProblem, ReadAnomaly } from '../problem.ts';
import { type Cycle, findCycles } from './cycles.ts';
import { type Dependency, dependenciesOf } from './dependencies.ts';
import { headline } from './headline.ts';
import { nameOfKey, TransactionNarrator } from './sentences.ts';

/** The maximum number of cycles that are described one by one. */
const cyclesMax = 20;

export function anomalyOfRead(
	{ recorded }: IsolationProblem,
	{ type, message, transactions, key }: ReadAnomaly,
): Anomaly {
	return { type, message, operations: invocations(recorded.invoked, transactions), details: { key: jsonOf(key) } };
}

/** Describes cycles of transactions, with a sentence for each edge, as Elle does. */
export function anomaliesOfCycles(problem: IsolationProblem, known: KnownOrder, history: History): readonly Anomaly[] {
	return findCycles(known)
		.slice(0, cyclesMax)
		.map((cycle) => anomalyOfCycle(cycle, problem, known, history));
}

function anomalyOfCycle(
	{ phenomenon, edges }: Cycle,
	problem: IsolationProblem,
	known: KnownOrder,
	history: History,
): Anomaly {
	const cycle = dependenciesOf(edges, known);
	const narrator = new TransactionNarrator(problem, history);
	for (const { from } of cycle) narrator.name(from);
	const told = cycle.map((dependency) => ({ ...dependency, because: narrator.because(dependency) }));
	const keys = new Set(cycle.map((dependency) => narrator.keyOf(dependency)));
	const { invoked } = problem.recorded;
	const type = usualName(phenomenon, cycle, narrator, problem);
	return {
		type,
		message: [
			headline(type, cycle, narrator),
			`${cycle.length} transactions form a cycle (${phenomenon}), so no order of them explains their results:`,
			...narrator.transactions.map((transaction) => `  ${narrator.introduce(transaction, keys)}`),
			...told.map(({ from, to, because }) => `  ${narrator.name(from)} < ${narrator.name(to)}, because ${because}`),
		].join('\n'),
		operations: invocations(invoked, narrator.transactions),
		cycle: told.map(({ because, ...dependency }): CycleEdge => {
			const ends = { from: invoked[dependency.from]!, to: invoked[dependency.to]! };
			const key = problem.keys[narrator.keyOf(dependency)];
			return { ...ends, type: dependency.type, ...(key !== undefined && { key: jsonOf(key) }), because };
		}),
		details: { phenomenon },
	};
}

/** Some phenomena have a common name if the cycle is small. */
function usualName(
	phenomenon: string,
	cycle: readonly Dependency[],
	narrator: TransactionNarrator,
	problem: IsolationProblem,
): string {
	const types = cycle.map(({ type }) => type);
	const keys = cycle.map((dependency) => narrator.keyOf(dependency));
	const count = (type: Dependency['type']): number => types.filter((one) => one === type).length;
	if (cycle.length === 2 && count('rw') === 2 && keys[0] !== keys[1]) return 'write-skew';
	if (cycle.length === 2 && keys[0] === keys[1] && count('rw') > 0 && count('wr') === 0) {
		const haveRead = cycle.every(({ from }) => reads(problem, from, keys[0]!));
		if (haveRead) return 'lost-update';
	}
	if (cycle.length === 4 && count('wr') === 2 && count('rw') === 2 && types[0] !== types[1] && types[1] !== types[2]) {
		return 'long-fork';
	}
	return phenomenon;
}

function reads(problem: IsolationProblem, transaction: number, key: number): boolean {
	const name = nameOfKey(problem, key);
	return (problem.recorded.steps[transaction] ?? []).some((step) => isRead(step) && atomOf(step[1]) === name);
}

export function invocations(invoked: Int32Array, transactions: readonly number[]): readonly number[] {
	return transactions.map((transaction) => invoked[transaction]!).sort((a, b) => a - b);
}
