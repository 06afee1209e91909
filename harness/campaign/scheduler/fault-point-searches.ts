import {
	type CampaignJob,
	type CampaignRun,
	type FaultPointReport,
	faultPointTestOf,
	type PlannedRun,
} from '../../model/index.ts';
import type { FaultPointSearch } from '../fault-points/fault-point-search.ts';
import { runKey } from '../plan/plan.ts';
import { type ExecutedRun, reportedPart } from '../workers/run-planned.ts';
import type { CampaignState } from './campaign-state.ts';
import type { SchedulerJob, Search } from './scheduler.ts';
import type { SeedSearch } from './seed-search.ts';

interface Tried {
	/** Undefined if the budget has ended the batch. */
	readonly executed: ExecutedRun | undefined;
	/** The failed trials that were announced on the way. */
	readonly suspects: readonly CampaignRun[];
	readonly cpuMs: number;
}

/**
 * The trials at the fault points of all tests. The tests share their CPU time equally, but begin one after the other: a recording tries
 * nothing, so the next one waits until the trials so far have taken as long as all recordings.
 */
export class FaultPointSearches implements Search {
	readonly kind = 'faultPoints';
	readonly #state: CampaignState;
	readonly #usedMs: Map<FaultPointSearch, number>;
	readonly #seeds: Pick<SeedSearch, 'firstRunMs' | 'outperformsTrials'>;
	readonly #onVerdict: (run: CampaignRun) => void;
	/** The reports of an interrupted campaign, by index and test. */
	readonly #earlier: ReadonlyMap<string, FaultPointReport>;
	/** The types of the anomalies that the trials of each test have shown. */
	readonly #announced = new Map<FaultPointSearch, readonly string[]>();
	#recordingsMs = 0;

	/**
	 * @param seeds until they have a verdict, the program may not even start, and only `--fault-points all` has jobs
	 * @param onVerdict reports a run
	 */
	constructor(
		state: CampaignState,
		searches: readonly FaultPointSearch[],
		seeds: Pick<SeedSearch, 'firstRunMs' | 'outperformsTrials'>,
		onVerdict: (run: CampaignRun) => void,
	) {
		this.#onVerdict = onVerdict;
		this.#state = state;
		this.#usedMs = new Map(searches.map((search) => [search, 0]));
		this.#seeds = seeds;
		this.#earlier = new Map(
			state.earlier?.faultPointReports.map((one) => [`${one.index} ${faultPointTestOf(one)}`, one]),
		);
	}

	get isNeeded(): boolean {
		return this.#open().some(({ test }) => test.mode === 'all');
	}

	/** A recording is assumed to cost as much as the first run. */
	get advanceMs(): number {
		return [...this.#usedMs.keys()].some(({ begun }) => begun > 0) ? 0 : (this.#seeds.firstRunMs ?? 0);
	}

	next(): SchedulerJob | undefined {
		const open = this.#open().sort((a, b) => this.#usedMs.get(a)! - this.#usedMs.get(b)! || a.begun - b.begun);
		const usedMs = [...this.#usedMs.values()].reduce((sum, one) => sum + one, 0);
		const mayRecordNext = usedMs > 2 * this.#recordingsMs;
		const search = open.find(({ begun }) => mayRecordNext || begun > 0) ?? open[0];
		if (search === undefined) return undefined;
		const isRecording = search.begun === 0;
		const planned = search.nextBatch();
		return async () => {
			const cpuMs = await this.#run(search, planned, isRecording ? 'finding fault points' : 'trying fault points');
			this.#usedMs.set(search, this.#usedMs.get(search)! + cpuMs);
			if (isRecording) this.#recordingsMs += cpuMs;
			return cpuMs;
		};
	}

	#open(): FaultPointSearch[] {
		const isOpen = ({ isExhausted, test, begun }: FaultPointSearch): boolean => {
			if (isExhausted) return false;
			if (test.mode === 'all' || begun > 0) return true;
			return this.#seeds.firstRunMs !== undefined && (test.mode === 'on' || !this.#seeds.outperformsTrials(test));
		};
		return this.#state.isOver ? [] : [...this.#usedMs.keys()].filter(isOpen);
	}

	async #run(search: FaultPointSearch, planned: PlannedRun, phase: CampaignJob['phase']): Promise<number> {
		const state = this.#state;
		const { index } = planned.batch!;
		const before = this.#earlier.get(`${index} ${search.name}`);
		const { executed, suspects = [], cpuMs = 0 } = before === undefined ? await this.#try(search, planned, phase) : {};
		if (executed !== undefined) await state.keep(executed);
		if (executed?.result === 'error') state.end(reportedPart(executed));
		const report = before ?? executed?.faultPointReport;
		if (executed?.faultPointReport !== undefined) state.faultPointReports.push(executed.faultPointReport);
		state.tell((reporter) => reporter.onFaultPoints?.(state.faultPointReports));
		// The run at the earliest fault point replaces a suspect. Without one, the suspect is the result.
		const isReplaced = report?.failures.some(({ fault, toReview }) => fault !== undefined && !toReview) === true;
		const failures = search.ended(index, report);
		for (const suspect of suspects) {
			if (!isReplaced) this.#onVerdict(suspect);
			else if (!failures.some((one) => runKey(one) === runKey(suspect))) state.withdraw(suspect);
		}
		for (const failure of failures) await this.#record(failure);
		return cpuMs;
	}

	/** The search for the earliest fault point takes many runs. So the first failed trial of each type is announced before it. */
	async #try(search: FaultPointSearch, planned: PlannedRun, phase: CampaignJob['phase']): Promise<Partial<Tried>> {
		const state = this.#state;
		const suspects: CampaignRun[] = [];
		for (let cpuMs = 0; ;) {
			const announced = this.#announced.get(search) ?? [];
			const batch = { ...planned.batch!, announced };
			const executed = await state.execute(phase, { ...planned, batch }, state.leftMs);
			const suspect = executed?.faultPointReport?.suspect;
			cpuMs += executed?.cpuMs ?? 0;
			if (suspect === undefined) return { executed, suspects, cpuMs };
			const { type, ...trial } = suspect;
			if (this.#announced.get(search)?.includes(type)) continue;
			this.#announced.set(search, [...(this.#announced.get(search) ?? []), type]);
			const run = await state.execute(phase, { ...trial, project: planned.project, mix: planned.mix }, state.leftMs);
			cpuMs += run?.cpuMs ?? 0;
			if (run?.result !== 'invalid' || state.runs.some((one) => runKey(one) === runKey(run))) continue;
			await state.keep(run);
			suspects.push(reportedPart(run));
			state.announce(reportedPart(run));
		}
	}

	/** The run is short, and its batch has seen it fail. So it runs at once, also after the end of the budget. */
	async #record(planned: PlannedRun): Promise<void> {
		const state = this.#state;
		if (state.earlier?.runs.has(runKey(planned))) return;
		const executed = await state.execute('recording', planned, Number.POSITIVE_INFINITY);
		if (executed === undefined) return;
		await state.keep(executed);
		this.#onVerdict(reportedPart(executed));
	}
}
