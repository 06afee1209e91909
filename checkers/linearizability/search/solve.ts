import { availableParallelism } from 'node:os';
import { isMainThread } from 'node:worker_threads';
import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import { PartSearch } from './part-search.ts';
import type { HistoryPart } from './parts.ts';
import { SearchThreads, type ThreadTask } from './search-threads.ts';
import type { SolvedPart, SolveLimits } from './solved-part.ts';

/** The budget of the first round. Most parts need a few steps for each operation. */
const firstBudget = 2_000;
const budgetFactor = 8;

/**
 * Decides the parts in rounds with growing budgets, so that a hard part does not hide a violation in an easy one. The
 * first round that finds a violation is the last; the remaining parts stay undecided. Each round repeats the work of
 * the previous ones, which costs less than a seventh of the last attempt.
 */
export function solve(parts: readonly HistoryPart[], limits: SolveLimits): SolvedPart[] {
	const searches = parts.map((part) => new PartSearch(part));
	for (let budget = firstBudget; ; budget *= budgetFactor) {
		attemptHere(undecided(searches), budget, limits);
		if (isOver(searches, limits)) break;
	}
	return searches.map((search) => search.result());
}

/**
 * Like `solve`, but runs all rounds except the first in several threads. A round waits for all its attempts, so the
 * result does not depend on the number or speed of threads. Only a timeout does.
 */
export async function solveInThreads(
	parts: readonly HistoryPart[],
	limits: SolveLimits,
	threads: number,
): Promise<SolvedPart[]> {
	if (threads < 2 || parts.length < 2) return solve(parts, limits);
	const searches = parts.map((part) => new PartSearch(part));
	const pool = new SearchThreads(Math.min(threads, parts.length));
	try {
		for (let budget = firstBudget; ; budget *= budgetFactor) {
			const open = undecided(searches);
			// The first round mostly prepares the data and decides most parts, so threads would not help.
			const paysOff = open.length > 1 && budget > firstBudget;
			const left = paysOff ? await attemptInThreads(open, budget, limits, pool) : open;
			attemptHere(left, budget, limits);
			if (isOver(searches, limits)) break;
		}
	} finally {
		await pool.end();
	}
	return searches.map((search) => search.result());
}

/** One thread per core. Inside a worker thread it is 1, because a campaign already runs one simulation per core. */
export function defaultThreads(): number {
	return isMainThread ? availableParallelism() : 1;
}

function undecided(searches: readonly PartSearch[]): PartSearch[] {
	return searches.filter(({ isDecided }) => !isDecided);
}

/** Whether time is up, all parts are decided, or a violation was found. */
function isOver(searches: readonly PartSearch[], { deadline }: SolveLimits): boolean {
	if (nowUnlessInterrupted() > deadline || undecided(searches).length === 0) return true;
	return searches.some(({ outcome }) => outcome === 'illegal');
}

function attemptHere(searches: readonly PartSearch[], budget: number, limits: SolveLimits): void {
	for (const search of searches) {
		// The first attempt starts even if time is up: the search checks the clock itself and stops at once.
		if (!search.wasTried || nowUnlessInterrupted() <= limits.deadline) search.attempt(budget, limits);
	}
}

/**
 * Returns the parts that must be searched in this thread: models that must be called, and parts that need more than
 * their share of the memory.
 */
async function attemptInThreads(
	searches: readonly PartSearch[],
	budget: number,
	limits: SolveLimits,
	pool: SearchThreads,
): Promise<readonly PartSearch[]> {
	const sent: PartSearch[] = [];
	const tasks: ThreadTask[] = [];
	for (const search of searches) {
		const task = search.taskForThread();
		if (task === undefined) continue;
		sent.push(search);
		tasks.push(task);
	}
	if (tasks.length < 2) return searches;
	const attempts = await pool.attemptAll(tasks, budget, limits);
	const done = new Set<PartSearch>();
	for (const [i, search] of sent.entries()) {
		const found = attempts[i];
		if (found === undefined) continue;
		search.note(found);
		done.add(search);
	}
	const left = searches.filter((search) => !done.has(search));
	// The search in this thread may use all the memory, because the other threads have ended.
	if (left.length > 0) await pool.end();
	return left;
}
