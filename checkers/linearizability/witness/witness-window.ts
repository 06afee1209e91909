import type { Checkpoint, Configuration } from '../kernel/kernel.ts';
import { startsMax } from '../search/attempt.ts';
import type { HistoryPart, PlacedOperation } from '../search/parts.ts';
import type { Refutation } from '../search/refutation.ts';
import type { SolvedPart } from '../search/solved-part.ts';
import { wholeOf } from './witness.ts';
import { linearizedSets, type SearchWitness, type WitnessStart } from './witness-judge.ts';
import { withoutCommon } from './witness-start.ts';

/** A part with at most this number of operations is reduced as a whole. */
const wholeMax = 3000;
/** With at most this number of start configurations, the search for a better window ends. */
const startsGood = 8;

/**
 * Returns operations that no order explains. For a long history, the window starts shortly before the failing return,
 * with all configurations that were possible there. The reduction then takes the same time for every length.
 */
export function windowOf({ part, refutation }: SolvedPart): SearchWitness {
	if (part.length <= wholeMax || refutation === undefined) return wholeOf(part);
	const windows = refutation.checkpoints.flatMap((checkpoint) => beginAt(checkpoint, part, refutation) ?? []);
	const good = windows.find(({ starts }) => starts.length <= startsGood);
	return good ?? windows.reduce((a, b) => (b.starts.length < a.starts.length ? b : a), windows[0] ?? wholeOf(part));
}

function beginAt(
	{ front, configurations }: Checkpoint,
	part: HistoryPart,
	refutation: Refutation,
): SearchWitness | undefined {
	const { failing, problem } = refutation;
	if (failing - front < 2) return undefined;
	const sets = configurations.map((configuration) => linearizedSets(configuration, problem, startsMax));
	if (sets.reduce((sum, some) => sum + (some?.length ?? startsMax + 1), 0) > startsMax) return undefined;
	const pool = new Pool(part);
	const completing = ranksFrom(front, refutation).map((rank) => pool.get(problem.rowOf[rank]!));
	const crashed = crashedFor(configurations, refutation, completing.length);
	const starts = configurations.flatMap((configuration, i) =>
		(sets[i] ?? []).map((ranks): WitnessStart => {
			const linearized = ranks.map((rank) => pool.get(problem.rowOf[rank]!));
			const used = crashed.flatMap((group) =>
				group.rows.slice(0, usedOf(configuration, group.crashedClass) - group.first),
			);
			return { state: configuration.state, applied: new Set([...linearized, ...used.map((row) => pool.get(row))]) };
		}),
	);
	const operations = [...completing, ...crashed.flatMap(({ rows }) => rows.map((row) => pool.get(row)))];
	return withoutCommon(
		operations.sort((a, b) => a.invoked - b.invoked),
		starts,
	);
}

/** Creates one object per row, so that sets can compare them by identity. */
class Pool {
	readonly #part: HistoryPart;
	readonly #objects = new Map<number, PlacedOperation>();

	constructor(part: HistoryPart) {
		this.#part = part;
	}

	get(row: number): PlacedOperation {
		const operation = this.#objects.get(row) ?? this.#part.operation(row);
		this.#objects.set(row, operation);
		return operation;
	}
}

/** The operations that are pending at this front, or invoked later and before the failing one returns. */
function ranksFrom(front: number, { problem, failing }: Refutation): number[] {
	const { invocationOrder, invokedBefore } = problem;
	return [...invocationOrder.subarray(0, invokedBefore[failing])].filter((rank) => rank >= front);
}

/**
 * The crashed operations that may be useful in the window, by class. In a shortest order, each use is followed,
 * directly or through other crashed ones, by an operation that completes. So no class has more uses than there are
 * completing operations.
 */
function crashedFor(configurations: readonly Configuration[], { problem, failing }: Refutation, limit: number) {
	const { crashedClass, crashedStart, crashedFrom, crashedRow } = problem;
	return Array.from(crashedClass, (_, index) => {
		const first = Math.min(...configurations.map((configuration) => usedOf(configuration, index)));
		const most = Math.max(...configurations.map((configuration) => usedOf(configuration, index)));
		const begin = crashedStart[index]! + first;
		const end = Math.min(crashedStart[index + 1]!, begin + (most - first) + limit);
		const rows: number[] = [];
		for (let i = begin; i < end && crashedFrom[i]! <= failing; i++) rows.push(crashedRow[i]!);
		return { crashedClass: index, first, rows };
	});
}

function usedOf({ crashed }: Configuration, crashedClass: number): number {
	return crashed.find(([one]) => one === crashedClass)?.[1] ?? 0;
}
