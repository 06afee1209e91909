import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import type { RunEnvironment } from '../../../controller/run-test.ts';
import type { RunRecord } from '../../../model/index.ts';
import type { Stopwatch } from '../../../runtimes/shared/host/cpu-time.ts';
import { TrialsEnded } from '../../../runtimes/shared/host/deadline.ts';
import { type Candidate, keyOf, normalize } from './candidate.ts';
import type { RunFailure } from './failures.ts';
import { type CandidateJudge, type RunCandidate, runReduced } from './judges.ts';
import type { RunObjects } from './objects.ts';

/** A step of shrinking, with the name under which its progress is shown. */
export type Pass = readonly [name: string, run: (trials: Trials) => Promise<void>];

export interface TrialRules {
	readonly judge: CandidateJudge;
	/** Runs the candidates of `observe`. */
	readonly run?: RunCandidate;
	/**
	 * The limit of all runs together, in node-seconds of simulated time. It is the same on every host, unlike the
	 * budget, so the result is deterministic. Default: none.
	 */
	readonly nodeSecondsMax?: number;
	/** Candidates are also tried with the multiples of this number as their seeds. Default: with no other seed. */
	readonly seedStep?: number;
}

export interface TrialBudget {
	readonly budgetMs: number;
	/** Measures what counts against the budget. */
	readonly usedMs: Stopwatch;
}

/** The smallest cluster that tolerates a fault, for most systems. */
const usualNodeCountMin = 3;

/** Tries candidates, and keeps the last one that failed in the same way. Every pass starts from `best`. */
export class Trials {
	best: Candidate;
	failure: RunFailure;
	count = 0;
	/** The minimum time from the last other operation to the final operations, in milliseconds. */
	settleMs = 0;
	/** The final operations are part of the proof and must all remain. */
	keepsFinalOperations = false;
	/** Called when a candidate has become `best`, and after each pass. */
	onProgress: (pass: string) => void = () => {};
	/** The size of the smallest cluster to try. */
	readonly nodeCountMin: number;
	readonly #objects: RunObjects;
	readonly #rules: TrialRules;
	readonly #environment: RunEnvironment;
	readonly #budget: TrialBudget;
	/** Candidates that the judge has rejected. They are not counted again, and not run again in real time either. */
	readonly #refuted = new Set<string>();
	#nodeSeconds = 0;
	#pass = '';

	constructor(
		objects: RunObjects,
		failure: RunFailure,
		rules: TrialRules,
		environment: RunEnvironment,
		budget: TrialBudget,
	) {
		this.best = objects.whole;
		this.failure = failure;
		this.#objects = objects;
		this.#rules = rules;
		this.#environment = environment;
		this.#budget = budget;
		const { swarmNodeCounts = [usualNodeCountMin] } = partsOf(this.best, environment.registry).system;
		// A server without peers runs other code, so its failure would be another bug.
		const clusters = swarmNodeCounts.filter((count) => count > 1);
		this.nodeCountMin = clusters.length === 0 ? 1 : Math.min(...clusters);
	}

	async apply(passes: readonly Pass[]): Promise<void> {
		for (const [name, run] of passes) {
			this.#pass = name;
			await run(this);
			this.onProgress(name);
		}
	}

	/**
	 * Whether a candidate fails in the same way; if so, it becomes `best`. With `seedCount`, it is also tried with
	 * `otherSeeds`, and the first seed that fails is kept.
	 */
	async accepts(candidate: Candidate, seedCount = 0): Promise<boolean> {
		const tidied = this.#objects.withoutOrphans(normalize(candidate, this.settleMs));
		const { operations, finalOperations } = tidied.scenario;
		if (operations.length + finalOperations.length === 0 && this.failure.anomaly.operations.length > 0) return false;
		for (const seed of new Set([tidied.seed, ...this.otherSeeds(seedCount)]))
			if (await this.#tryOne({ ...tidied, seed })) return true;
		return false;
	}

	/** The seeds 1, 2, 3, …, or their multiples. */
	otherSeeds(count: number): readonly string[] {
		const { seedStep = 0 } = this.#rules;
		return Array.from({ length: seedStep > 0 ? count : 0 }, (_, index) => String((index + 1) * seedStep));
	}

	async #tryOne(candidate: Candidate): Promise<boolean> {
		const key = keyOf(candidate);
		if (this.#refuted.has(key)) return false;
		this.#charge(candidate);
		const failure = await this.#rules.judge(candidate, () => this.assertTimeLeft());
		if (failure === undefined) {
			this.#refuted.add(key);
			return false;
		}
		this.best = candidate;
		this.failure = failure;
		this.onProgress(this.#pass);
		return true;
	}

	/** Runs a candidate that is not expected to fail. Returns undefined if it cannot run. */
	observe(candidate: Candidate): Promise<RunRecord | undefined> {
		this.assertTimeLeft();
		const tidied = normalize(candidate, this.settleMs);
		return this.#rules.run?.(tidied) ?? runReduced(tidied, this.#environment);
	}

	#charge({ nodeCount, scenario }: Candidate): void {
		this.assertTimeLeft();
		this.count++;
		this.#nodeSeconds += (nodeCount * scenario.endMs) / 1000;
	}

	/** Throws if no further run may begin. */
	assertTimeLeft(): void {
		this.#environment.signal?.throwIfAborted();
		if (this.#budget.usedMs() > this.#budget.budgetMs) throw new TrialsEnded('budget');
		if (this.#nodeSeconds > (this.#rules.nodeSecondsMax ?? Number.POSITIVE_INFINITY)) throw new TrialsEnded('effort');
	}
}
