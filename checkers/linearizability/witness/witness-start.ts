import type { Configuration } from '../kernel/kernel.ts';
import type { PlacedOperation } from '../search/parts.ts';
import {
	linearizedSets,
	type ReplaySearch,
	type SearchDeadEnd,
	type SearchWitness,
	searchFrom,
	type WitnessStart,
} from './witness-judge.ts';

/** A later start must keep at least this number of returns before the failing one, for context. */
const returnsKept = 2;
/** How far before the failing return to look for start configurations, in returns. */
const returnsBack = [3, 6, 12, 25, 50];
/** The maximum number of start configurations. More would not help the explanation. */
const startsMax = 8;

/**
 * Returns the ends of a witness, each with its start configurations.
 *
 * The search that found no order has visited all reachable configurations. Those that come first at or after some
 * return are a complete list of the possible configurations there: every order passes through one of them, and all are
 * dead ends. Fewer configurations are easier to explain. On a tie, the later return wins. The caller tries the
 * different distances.
 */
export function startLater({ operations, starts }: SearchWitness, search: ReplaySearch): SearchWitness[] {
	const [only] = starts;
	if (only === undefined || starts.length > 1) return [];
	const dead = searchFrom(operations, only, search);
	if (dead === undefined || !dead.isWhole || dead.frontMax <= returnsKept) return [];
	const configurations = [...dead.configurations()];
	const fronts = (id: number) => (id === 0 ? -1 : configurations[id - 1]!.front);
	const entries = countEntries(dead, configurations, fronts);
	const chosen = new Set(returnsBack.map((back) => bestFront(entries, dead.frontMax, back)));
	return [...chosen].flatMap((front) => {
		const entering = configurations.filter((one) => one.front >= front && fronts(one.parent) < front);
		return restartIn(entering, operations, dead) ?? [];
	});
}

/** Indexed by front: the number of configurations that enter it. */
function countEntries(
	{ frontMax }: SearchDeadEnd,
	configurations: readonly Configuration[],
	fronts: (id: number) => number,
): Int32Array {
	// A configuration enters all fronts after its parent's, up to its own. The number of entries is the sum of these
	// steps.
	const steps = new Int32Array(frontMax + 2);
	for (const { front, parent } of configurations) {
		if (front === fronts(parent)) continue;
		const first = fronts(parent) + 1;
		steps[first] = steps[first]! + 1;
		steps[front + 1] = steps[front + 1]! - 1;
	}
	for (let front = 1; front < steps.length; front++) steps[front] = steps[front]! + steps[front - 1]!;
	return steps;
}

/** The front with the fewest entering configurations, at most `back` returns before the last one. */
function bestFront(entries: Int32Array, frontMax: number, back: number): number {
	let best = Math.max(0, frontMax - back);
	for (let front = best; front <= frontMax - returnsKept; front++) {
		if (entries[front]! <= entries[best]!) best = front;
	}
	return best;
}

function restartIn(
	entering: readonly Configuration[],
	operations: readonly PlacedOperation[],
	dead: SearchDeadEnd,
): SearchWitness | undefined {
	const starts = new Map<string, WitnessStart>();
	for (const configuration of entering) {
		const sets = appliedSets(configuration, dead);
		if (sets === undefined) return undefined;
		for (const applied of sets) {
			const name = `${configuration.state}: ${[...applied].map(({ invoked }) => invoked).sort((a, b) => a - b)}`;
			starts.set(name, { state: configuration.state, applied });
		}
		if (starts.size > startsMax) return undefined;
	}
	return withoutCommon(operations, [...starts.values()]);
}

/** The operations that a configuration has linearized, and those that had returned before it. */
function appliedSets(configuration: Configuration, dead: SearchDeadEnd): Set<PlacedOperation>[] | undefined {
	const returned = Array.from({ length: configuration.front }, (_, rank) => dead.completing(rank));
	const used = configuration.crashed.flatMap(([crashedClass, count]) => dead.crashed(crashedClass).slice(0, count));
	return linearizedSets(configuration, dead.problem, startsMax)?.map(
		(ranks) => new Set([...returned, ...ranks.map(dead.completing), ...used]),
	);
}

/** Removes operations that every start configuration has already applied. */
export function withoutCommon(operations: readonly PlacedOperation[], starts: readonly WitnessStart[]): SearchWitness {
	const rest = operations.filter((operation) => !starts.every(({ applied }) => applied.has(operation)));
	const inRest = new Set(rest);
	return {
		operations: rest,
		starts: starts.map(({ state, applied }) => ({
			state,
			applied: new Set([...applied].filter((one) => inRest.has(one))),
		})),
	};
}
