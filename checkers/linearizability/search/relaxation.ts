import { fitsInfoBudget } from '../info-budget/decide.ts';
import { pathsThrough } from '../info-budget/paths.ts';
import { Kernel, type KernelSearch, type SearchResult } from '../kernel/kernel.ts';
import type { Refutation } from './refutation.ts';

/**
 * Decides a history with many crashed operations by a relaxation: each crashed operation may be used any number of times.
 *
 * Configurations then need no counts, and there are so few that the search keeps all paths through them. Without any path, the
 * history has no linearization. Otherwise `info-budget/` decides whether some path uses each crashed operation at most once.
 *
 * Returns undefined if a limit was reached.
 */
export function searchRelaxed(
	search: KernelSearch,
	note: (result: SearchResult) => SearchResult,
): 'ok' | Omit<Refutation, 'problem'> | undefined {
	const { limits, problem } = search;
	const relaxed = { ...search, counted: new Set<number>() };
	const kernel = Kernel.shared();
	const deep = note(kernel.searchDepthFirst(relaxed, limits.steps / 128));
	if (deep.outcome === 'illegal') return { failing: deep.frontMax, checkpoints: [] };
	if (deep.outcome === 'ok' && usesOnlyAvailable(search, kernel)) return 'ok';
	if (deep.outcome !== 'ok' && deep.outcome !== 'out-of-steps') return undefined;
	// The host's copy of the result takes about as much memory again.
	const half = { ...limits, memoryBytes: limits.memoryBytes / 2 };
	const explored = note(kernel.exploreBreadthFirst({ ...relaxed, limits: half }));
	if (explored.outcome === 'illegal') return refutedBy(explored, kernel);
	if (explored.outcome !== 'ok') return undefined;
	const decision = fitsInfoBudget(pathsThrough(kernel.explored(), problem), {
		steps: Math.min(limits.steps, stepsMax),
		deadline: limits.deadline,
	});
	if (decision === undefined || decision === 'ok') return decision;
	return showRefuted(search, new Set(decision.illegalFor), note);
}

/** The maximum number of partial paths to keep. Each takes a few hundred bytes. */
const stepsMax = 4_000_000;

/** Searches again and counts the classes that caused the violation, to find where it fails. The result is illegal either way. */
function showRefuted(
	search: KernelSearch,
	counted: ReadonlySet<number>,
	note: (result: SearchResult) => SearchResult,
): Omit<Refutation, 'problem'> {
	const kernel = Kernel.shared();
	const broad = note(kernel.searchBreadthFirst({ ...search, counted }));
	if (broad.outcome === 'illegal') return refutedBy(broad, kernel);
	return { failing: search.problem.length - 1, checkpoints: [] };
}

function refutedBy({ frontMax }: SearchResult, kernel: Kernel): Omit<Refutation, 'problem'> {
	return { failing: frontMax, checkpoints: kernel.checkpoints() };
}

/** Whether the order found uses each crashed operation at most once, and none before its invocation. */
function usesOnlyAvailable({ problem: { crashedStart, crashedFrom } }: KernelSearch, kernel: Kernel): boolean {
	const uses = new Map<number, number[]>();
	for (const { move, front } of kernel.movesBackwards()) {
		if (move >= 0) continue;
		const fronts = uses.get(-1 - move);
		if (fronts === undefined) uses.set(-1 - move, [front]);
		else fronts.push(front);
	}
	return [...uses].every(([crashedClass, fronts]) => {
		const from = crashedFrom.subarray(crashedStart[crashedClass], crashedStart[crashedClass + 1]);
		return fronts.reverse().every((front, i) => i < from.length && from[i]! <= front);
	});
}
