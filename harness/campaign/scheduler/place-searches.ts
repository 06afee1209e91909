import type { SeedSearch } from './seed-search.ts';
import type { CampaignRun, PlannedRun } from '../../model/index.ts';
import type { PlaceSearch } from '../places/place-search.ts';
import { runKey } from '../plan/plan.ts';
import { reportedPart } from '../workers/run-planned.ts';
import type { CampaignState } from './campaign-state.ts';
import type { Job, Search } from './scheduler.ts';

/** The trials at the places of all tests. The tests share their CPU time equally. */
export class PlaceSearches implements Search {
	readonly kind = 'places';
	readonly #state: CampaignState;
	readonly #usedMs: Map<PlaceSearch, number>;
	readonly #seeds: Pick<SeedSearch, 'firstRunMs'>;
	readonly #onVerdict: (run: CampaignRun) => void;

	/**
	 * @param seeds until they have a verdict, the program may not even start, and only `--places all` has jobs
	 * @param onVerdict reports a run
	 */
	constructor(
		state: CampaignState,
		searches: readonly PlaceSearch[],
		seeds: Pick<SeedSearch, 'firstRunMs'>,
		onVerdict: (run: CampaignRun) => void,
	) {
		this.#onVerdict = onVerdict;
		this.#state = state;
		this.#usedMs = new Map(searches.map((search) => [search, 0]));
		this.#seeds = seeds;
	}

	get isNeeded(): boolean {
		return this.#open().some(({ test }) => test.mode === 'all');
	}

	/** A recording is assumed to cost as much as the first run. */
	get advanceMs(): number {
		return [...this.#usedMs.keys()].some(({ begun }) => begun > 0) ? 0 : (this.#seeds.firstRunMs ?? 0);
	}

	next(): Job | undefined {
		const [search] = this.#open().sort((a, b) => this.#usedMs.get(a)! - this.#usedMs.get(b)! || a.begun - b.begun);
		if (search === undefined) return undefined;
		const planned = search.nextSlice();
		return async () => {
			const cpuMs = await this.#run(search, planned);
			this.#usedMs.set(search, this.#usedMs.get(search)! + cpuMs);
			return cpuMs;
		};
	}

	#open(): PlaceSearch[] {
		const isOpen = ({ isExhausted, test }: PlaceSearch): boolean =>
			!isExhausted && (test.mode === 'all' || this.#seeds.firstRunMs !== undefined);
		return this.#state.isOver ? [] : [...this.#usedMs.keys()].filter(isOpen);
	}

	async #run(search: PlaceSearch, planned: PlannedRun): Promise<number> {
		const state = this.#state;
		const { index } = planned.slice!;
		const before = state.earlier?.placeReports.find((one) => one.index === index && search.owns(one));
		const phase = search.begun === 1 ? 'finding places' : 'trying places';
		const executed = before === undefined ? await state.execute(phase, planned, state.leftMs) : undefined;
		if (executed !== undefined) await state.keep(executed);
		if (executed?.result === 'error') state.end(reportedPart(executed));
		const report = before ?? executed?.placeReport;
		if (report !== undefined) state.placeReports.push(report);
		state.tell((reporter) => reporter.onPlaces?.(state.placeReports));
		for (const failure of search.ended(index, report)) await this.#record(failure);
		return executed?.cpuMs ?? 0;
	}

	/** The run is short, and its slice has seen it fail. So it runs at once, also after the end of the budget. */
	async #record(planned: PlannedRun): Promise<void> {
		const state = this.#state;
		const before = state.earlier?.runs.get(runKey(planned));
		const executed =
			before === undefined ? await state.execute('recording', planned, Number.POSITIVE_INFINITY) : undefined;
		if (executed !== undefined) await state.keep(executed);
		const run = before ?? (executed && reportedPart(executed));
		if (run !== undefined) this.#onVerdict(run);
	}
}
