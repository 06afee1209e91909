import { type CampaignRun, defaultMix, type PlannedRun, prefixesOf } from '../../model/index.ts';
import { runKey, testKey } from '../plan/plan.ts';
import { type Experience, hasFaultsAtFaultPoints } from '../plan/vary-runs.ts';
import { type ExecutedRun, reportedPart } from '../workers/run-planned.ts';
import type { CampaignState } from './campaign-state.ts';
import type { SchedulerJob, Search } from './scheduler.ts';

/** Plans the runs of a campaign, one at a time. It may ask what the earlier runs of a test have shown. */
export type RunPlanner = (experienceOf: (test: string) => Experience) => Iterable<PlannedRun>;

/** A run that is twice as long may cost four times as much, for example if reads return all data. A timeout would be an error. */
const timeoutMargin = 4;

/** What the runs of one test have shown so far. */
interface TestRecord {
	readonly triedFaults: Set<string>;
	readonly faultPoints: Set<string>;
	/** For each of the last two runs with faults at fault points, how many pairs of fault point and kind of fault it has added. */
	newPairs: readonly number[];
	/** Whether a run has used up its size. */
	isExpensive: boolean;
	/** The CPU time of each valid run since the last call of the planner, by seed. */
	durationsMs: Map<string, number>;
	state: 'new' | 'started' | 'cannot-start';
}

/** The runs of the seeds, in the order of the plan. */
export class SeedSearch implements Search {
	readonly kind = 'seeds';
	/** The CPU time of the first run with a verdict, in milliseconds. Undefined until then. */
	firstRunMs: number | undefined;
	readonly #state: CampaignState;
	readonly #runs: Iterator<PlannedRun>;
	readonly #onVerdict: (run: CampaignRun) => void;
	readonly #tests = new Map<string, TestRecord>();
	readonly #running = new Set<PlannedRun>();
	readonly #runsPerSeed: number;
	/** The seed of the latest run, and the number of its runs so far. */
	#last = { seed: -1n, runs: 0 };
	#isExhausted = false;
	/** Of all runs so far. Their ratio converts the budget, which is wall time. */
	#cpuMs = 1;
	#wallMs = 1;

	/**
	 * @param runTimeoutMs the CPU time after which a run is aborted
	 * @param runsPerSeed the most runs that the plan has for one seed
	 * @param onVerdict reports a new run
	 */
	constructor(
		state: CampaignState,
		plan: RunPlanner,
		{ runTimeoutMs, runsPerSeed }: { readonly runTimeoutMs: number; readonly runsPerSeed: number },
		onVerdict: (run: CampaignRun) => void,
	) {
		this.#runsPerSeed = runsPerSeed;
		this.#state = state;
		this.#onVerdict = onVerdict;
		this.#runs = plan((test) => {
			const record = this.#recordOf(test);
			const { triedFaults, durationsMs } = record;
			record.durationsMs = new Map();
			return {
				triedFaults,
				durationsMs,
				leftMs: Math.min(state.leftMs * (this.#cpuMs / this.#wallMs), runTimeoutMs / timeoutMargin),
				cannotStart: record.state === 'cannot-start',
			};
		})[Symbol.iterator]();
	}

	get isNeeded(): boolean {
		return !this.#isExhausted && !this.#state.isOver;
	}

	/**
	 * Whether a recording of this test would not pay. A trial of an expensive program costs about as much as a run, and tries one fault.
	 * So it waits while the runs try more new ones than that.
	 */
	outperformsTrials({ options, project }: Pick<PlannedRun, 'options' | 'project'>): boolean {
		const { isExpensive, newPairs } = this.#recordOf(testKey({ options, project, mix: defaultMix }));
		return isExpensive && newPairs.some((count) => count > 1);
	}

	/** Whether all runs up to this seed have ended. */
	isPast(seed: string): boolean {
		const isEarlier = ({ options }: PlannedRun): boolean => BigInt(options.seed) <= BigInt(seed);
		const { seed: last, runs } = this.#last;
		const haveBegun = last > BigInt(seed) || (last === BigInt(seed) && runs === this.#runsPerSeed);
		return haveBegun && ![...this.#running].some(isEarlier);
	}

	next(): SchedulerJob | undefined {
		if (!this.isNeeded) return undefined;
		const { done, value: planned } = this.#runs.next();
		this.#isExhausted = done === true;
		if (done) return undefined;
		const seed = BigInt(planned.options.seed);
		this.#last = { seed, runs: seed === this.#last.seed ? this.#last.runs + 1 : 1 };
		return () => this.#run(planned);
	}

	async #run(planned: PlannedRun): Promise<number> {
		const before = this.#state.earlier?.runs.get(runKey(planned));
		if (before !== undefined) {
			this.#learn(before);
			return 0;
		}
		this.#running.add(planned);
		const storedFindings = [...this.#state.storedFindings];
		const executed = await this.#state.execute('running', { ...planned, storedFindings }, this.#state.leftMs);
		if (executed !== undefined) {
			const run = this.#withoutKnownFaultPoints(executed);
			await this.#state.keep(run);
			this.#learn(run);
			this.#onVerdict(reportedPart(run));
		}
		this.#running.delete(planned);
		return executed?.cpuMs ?? 0;
	}

	/** The journal would otherwise have the same long list for each run. */
	#withoutKnownFaultPoints({ foundFaultPoints = [], ...run }: ExecutedRun): ExecutedRun {
		const { faultPoints } = this.#recordOf(testKey(run));
		const found = foundFaultPoints.filter((one) => !faultPoints.has(one));
		return found.length === 0 ? run : { ...run, foundFaultPoints: found };
	}

	#learn(run: ExecutedRun): void {
		const record = this.#recordOf(testKey(run));
		const pairsBefore = countPairs(record);
		for (const key of run.triedFaults ?? []) record.triedFaults.add(key);
		for (const one of run.foundFaultPoints ?? []) record.faultPoints.add(one);
		if (hasFaultsAtFaultPoints(run.options))
			record.newPairs = [...record.newPairs.slice(-1), countPairs(record) - pairsBefore];
		record.isExpensive ||= run.tested?.isShortened === true;
		if (run.result === 'valid') record.durationsMs.set(run.seed, run.cpuMs ?? 0);
		this.#cpuMs += run.cpuMs ?? 0;
		this.#wallMs += run.millis;
		if (run.hasNotStarted || hasNothingToTest(run)) {
			if (record.state === 'new') record.state = 'cannot-start';
		} else if (run.result !== 'error') {
			record.state = 'started';
			this.firstRunMs ??= run.cpuMs ?? 0;
		}
	}

	#recordOf(test: string): TestRecord {
		const record = this.#tests.get(test) ?? {
			triedFaults: new Set(),
			faultPoints: new Set(),
			newPairs: [],
			isExpensive: false,
			durationsMs: new Map(),
			state: 'new',
		};
		this.#tests.set(test, record);
		return record;
	}
}

function countPairs({ triedFaults }: TestRecord): number {
	return new Set([...triedFaults].map((key) => prefixesOf(key)[1])).size;
}

/** Whether a service without faults let no operation of its API be tested, for example because it needs a login. */
export function hasNothingToTest({ result, nemeses, tested, toReview }: CampaignRun): boolean {
	const isEmpty = tested?.api?.tested.length === 0 && (tested.api.called ?? []).every((one) => one.startsWith('GET '));
	return result === 'unknown' && toReview === undefined && nemeses.length === 0 && isEmpty;
}
