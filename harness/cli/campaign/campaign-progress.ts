import { runKey } from '../../campaign/plan/plan.ts';
import {
	type CampaignJob,
	type CampaignReporter,
	type CampaignRun,
	closingLine,
	defaultMix,
	type FaultPointReport,
	FaultPointTally,
	faultPointsMix,
	truncate,
} from '../../model/index.ts';
import { countOf, formatDuration } from '../../model/support/words.ts';
import type { Output } from '../print/output.ts';
import { startProgress } from '../print/progress.ts';

const barWidth = 24;
/** A campaign with a queue can have hundreds of runs in progress. */
const runningLinesMax = 16;

/**
 * Shows the progress of a campaign: a window on a terminal, and elsewhere lines.
 *
 * @param earlier the number of runs that an interrupted campaign had finished, which are excluded from the rate
 */
export function showProgress(output: Output, earlier: number): { readonly reporter: CampaignReporter; stop(): void } {
	const view = new CampaignView(earlier);
	const progress = startProgress(output, () => (output.live ? view.window(output.columns) : view.line()));
	return { reporter: { ...view.reporter, onEnd: () => progress.stop() }, stop: () => progress.stop() };
}

/** Formats the progress of a campaign. */
export class CampaignView {
	readonly #now: () => number;
	readonly #startedAt: number;
	readonly #earlier: number;
	/** By `runKey`. */
	readonly #ended = new Map<string, CampaignRun>();
	/** The time at which each began. */
	readonly #running = new Map<CampaignJob, number>();
	readonly #kindsOfFaults = new Set<string>();
	#planned: number | null = null;
	#budgetMs: number | null = null;
	#lastFailure: CampaignRun | undefined;
	#faultPointReports: readonly FaultPointReport[] = [];
	readonly #tally = new FaultPointTally();

	constructor(earlier = 0, now: () => number = () => performance.now()) {
		this.#earlier = earlier;
		this.#now = now;
		this.#startedAt = now();
	}

	readonly reporter: CampaignReporter = {
		onBegin: ({ runs, budgetMs }) => {
			this.#planned = runs;
			this.#budgetMs = budgetMs;
		},
		onJobBegin: (job) => void this.#running.set(job, this.#now()),
		onJobEnd: (job) => void this.#running.delete(job),
		onFound: (run) => this.#add(run),
		onRunEnd: (run) => this.#add(run),
		onWithdrawn: (run) => {
			if (this.#ended.delete(runKey(run)) && this.#planned !== null) this.#planned--;
		},
		onFaultPoints: (reports) => {
			this.#faultPointReports = reports;
		},
	};

	/** One line for a log. */
	line(): string {
		const within = this.#budgetMs === null ? '' : ` of ${formatDuration(this.#budgetMs * 1e6)}`;
		return `${this.results()}; ${formatDuration(this.#elapsed() * 1e6, 1)}${within}`;
	}

	/** The runs, their coverage and the current phases, without times. */
	results(): string {
		const phases = [...new Set([...this.#running.keys()].map(({ phase }) => phase))].join(' and ');
		const parts = [closingLine(this.#ended.values()), ...this.#coverage(), phases && `now ${phases}`];
		return `${this.#count()}: ${parts.filter((part) => part !== '').join('; ')}`;
	}

	/** For a terminal: also the current runs, the rate and the last failure. */
	window(columns: number): string {
		const running = [...this.#running]
			.slice(0, runningLinesMax)
			.map(
				([{ phase, planned }, since]) =>
					`  ${phase}: ${nameOf(planned.options, planned.mix)}  ${((this.#now() - since) / 1000).toFixed(1)} s`,
			);
		const failed = this.#lastFailure;
		const lines = [
			[this.#bar(), this.#count(), this.#pace()].filter((part) => part !== '').join('  '),
			closingLine(this.#ended.values()),
			...this.#coverage(),
			...running,
			...(failed === undefined
				? []
				: [`last failure: ${nameOf(failed, failed.mix)}, ${failed.result}; Ctrl-C shows the findings so far`]),
		];
		return lines.map((line) => truncate(line, columns - 1)).join('\n');
	}

	#add(run: CampaignRun): void {
		// The plan does not count the runs that record failures at fault points.
		if (run.mix === faultPointsMix && this.#planned !== null && !this.#ended.has(runKey(run))) this.#planned++;
		this.#ended.set(runKey(run), run);
		if (run.result !== 'valid') this.#lastFailure = run;
		for (const kind of Object.keys(run.tested?.faults ?? {})) this.#kindsOfFaults.add(kind);
	}

	/** It counts fault points as the summary does. */
	#coverage(): readonly string[] {
		const faultPoints = this.#tally.update(this.#faultPointReports).flatMap((test) => test.faultPoints);
		const tried = faultPoints.filter((faultPoint) => faultPoint.tried.length > 0);
		const parts = [
			this.#kindsOfFaults.size > 0 && `${countOf(this.#kindsOfFaults.size, 'kind')} of faults`,
			faultPoints.length > 0 && `single faults at ${tried.length} of ${countOf(faultPoints.length, 'fault point')}`,
		].filter((part) => part !== false);
		return parts.length === 0 ? [] : [`covered ${parts.join(', ')}`];
	}

	#count(): string {
		if (this.#planned !== null) return `${this.#ended.size} of ${this.#planned} runs`;
		return this.#ended.size === 1 ? '1 run' : `${this.#ended.size} runs`;
	}

	/** The completed fraction of the plan or of the budget, whichever is larger. */
	#share(): number {
		const ofPlan = this.#planned === null ? 0 : this.#ended.size / Math.max(this.#planned, 1);
		const ofBudget = this.#budgetMs === null ? 0 : this.#elapsed() / this.#budgetMs;
		return Math.min(Math.max(ofPlan, ofBudget), 1);
	}

	#bar(): string {
		const full = Math.floor(this.#share() * barWidth);
		return '█'.repeat(full) + '░'.repeat(barWidth - full);
	}

	#pace(): string {
		const own = this.#ended.size - this.#earlier;
		if (own <= 0) return formatDuration(this.#elapsed() * 1e6, 1);
		const perSecond = own / (this.#elapsed() / 1000);
		const left = this.#leftMs(perSecond);
		return `${formatRate(perSecond)}, ${formatDuration(this.#elapsed() * 1e6, 1)}${left === null ? '' : `, about ${formatDuration(left * 1e6, 1)} left`}`;
	}

	#leftMs(perSecond: number): number | null {
		const ofPlan = this.#planned === null ? null : ((this.#planned - this.#ended.size) / perSecond) * 1000;
		const ofBudget = this.#budgetMs === null ? null : Math.max(this.#budgetMs - this.#elapsed(), 0);
		if (ofPlan === null) return ofBudget;
		return ofBudget === null ? ofPlan : Math.min(ofPlan, ofBudget);
	}

	#elapsed(): number {
		return this.#now() - this.#startedAt;
	}
}

function formatRate(perSecond: number): string {
	return perSecond < 0.1 ? `${(perSecond * 60).toFixed(1)} runs/min` : `${perSecond.toFixed(1)} runs/s`;
}

function nameOf(
	{ system, workload, mutant, seed }: Pick<CampaignRun, 'system' | 'workload' | 'mutant' | 'seed'>,
	mix: string,
): string {
	return `${system}/${workload}${mix === defaultMix ? '' : `, ${mix}`}${mutant === null ? '' : `, mutant ${mutant}`}, seed ${seed}`;
}
