import { type PlannedRun, placeTestOf } from '../../model/index.ts';
import type { PlaceSearch } from './place-search.ts';

/** Without a time budget, a test gets this number of slices for each of its runs with random faults. */
const slicesPerRun = 2;
/** With a time budget, places get up to this multiple of the time of random faults. */
const timeRatio = 2;
/** With at least twice this budget, places begin and get this time in advance, because one random run may take minutes. */
const headStartMs = 45_000;
/** The assumed minimum duration of work that is still running, in milliseconds. */
const runningMsMin = 1_000;

/** Shares a campaign between places and random faults. In a short campaign random faults begin, so that it has a run. */
export class BudgetShare {
	readonly #runs: Iterator<PlannedRun>;
	readonly #searches: readonly PlaceSearch[];
	readonly #isTimed: boolean;
	readonly #headStartMs: number;
	readonly #runCounts = new Map<string, number>();
	readonly #ofRuns = new TimeAccount();
	readonly #ofSlices = new TimeAccount();

	constructor(runs: Iterable<PlannedRun>, searches: readonly PlaceSearch[], budgetMs: number | null) {
		this.#runs = runs[Symbol.iterator]();
		this.#searches = searches;
		this.#isTimed = budgetMs !== null;
		this.#headStartMs = budgetMs !== null && budgetMs >= 2 * headStartMs ? headStartMs : 0;
	}

	/** The next run, or the next slice and its search. Undefined at the end of the plan. */
	next(): { readonly planned: PlannedRun; readonly search?: PlaceSearch } | undefined {
		const due = this.#due();
		const run = due === undefined ? this.#runs.next() : undefined;
		if (run !== undefined && !run.done) return { planned: run.value };
		const search = due ?? this.#leastServed(({ test }) => test.mode === 'all');
		return search && { planned: search.nextSlice(), search };
	}

	/** Accounts for a slice or a run until its promise settles. */
	async track<Result>(planned: PlannedRun, work: Promise<Result>): Promise<Result> {
		const name = placeTestOf(planned);
		if (planned.slice === undefined) this.#runCounts.set(name, (this.#runCounts.get(name) ?? 0) + 1);
		using _running = (planned.slice === undefined ? this.#ofRuns : this.#ofSlices).begin();
		return await work;
	}

	#due(): PlaceSearch | undefined {
		if (this.#isTimed && this.#ofSlices.millis >= this.#headStartMs + timeRatio * this.#ofRuns.millis) return undefined;
		const quotaOf = ({ name }: PlaceSearch): number => slicesPerRun * (this.#runCounts.get(name) ?? 0);
		return this.#leastServed((search) => this.#isTimed || search.begun < quotaOf(search));
	}

	#leastServed(isEligible: (search: PlaceSearch) => boolean): PlaceSearch | undefined {
		const open = this.#searches.filter((search) => !search.isExhausted && isEligible(search));
		return open.sort((a, b) => a.begun - b.begun)[0];
	}
}

class TimeAccount {
	#endedMs = 0;
	readonly #running = new Set<{ readonly since: number }>();

	get millis(): number {
		const now = performance.now();
		return [...this.#running].reduce((sum, { since }) => sum + Math.max(now - since, runningMsMin), this.#endedMs);
	}

	begin(): Disposable {
		const work = { since: performance.now() };
		this.#running.add(work);
		return {
			[Symbol.dispose]: () => {
				this.#running.delete(work);
				this.#endedMs += performance.now() - work.since;
			},
		};
	}
}
