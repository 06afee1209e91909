import { planTests } from '../../harness/campaign/plan/plan.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import type { Mutant, System, TestOptions, Verdict } from '../../harness/model/index.ts';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { RuntimeError } from '../../harness/runtimes/runtime-error.ts';
import { registry } from '../../registry.ts';

/** A hunt ends after this number of runs, or after this CPU time. */
export const runsMax = 500;
export const cpuSecondsMax: number = Number(process.env['FAULTLINE_BENCH_CPU_SECONDS'] ?? 60);
/** The distance between the first seeds of two hunts, so that they share none. */
const seedsApart = 1000;

/** The first finding of a hunt. */
export interface Find {
	readonly checker: string;
	/** The number of runs, including the one that found it. */
	readonly runs: number;
	readonly seed: string;
	readonly cpuSeconds: number;
}

export interface HuntResult {
	/** Found by a checker of the history. */
	readonly blackBox: Find | undefined;
	/** Found by an invariant. */
	readonly whiteBox: Find | undefined;
	/** Runs that could not be executed because of the mutant. */
	readonly errors: number;
}

const runtime = createSimulation({ keepTrace: false });

interface Run {
	readonly seed: string;
	/** Undefined if the run could not be executed because of the mutant, which is not a finding. */
	readonly verdict: Verdict | undefined;
}

/** Hunts one mutant with the runs of the default campaign, or with a strategy in runs of one minute. */
export class MutantHunt {
	readonly #system: System;
	readonly #mutant: Mutant;
	readonly #strategy: string | undefined;

	constructor(system: System, mutant: Mutant, strategy?: string) {
		this.#system = system;
		this.#mutant = mutant;
		this.#strategy = strategy;
	}

	/** Continues until both detectors (history and invariants) have found it, except for one that is known to fail. */
	async from(base: number, blackBoxIsVain: boolean, whiteBoxIsVain: boolean): Promise<HuntResult> {
		const started = process.cpuUsage();
		let blackBox: Find | undefined;
		let whiteBox: Find | undefined;
		let runs = 0;
		let errors = 0;
		for await (const { seed, verdict } of this.#runs(base)) {
			runs++;
			const cpuSeconds = cpuSecondsSince(started);
			if (verdict === undefined) errors++;
			else {
				const find = { runs, seed, cpuSeconds };
				const accusers = accusersOf(verdict);
				const seesIt = accusers.find((checker) => this.#seesIt(checker));
				if (seesIt !== undefined) blackBox ??= { checker: seesIt, ...find };
				if (accusers.includes('invariants')) whiteBox ??= { checker: 'invariants', ...find };
			}
			const isDone =
				(blackBox !== undefined || blackBoxIsVain) &&
				(whiteBox !== undefined || whiteBoxIsVain || this.#system.invariants === undefined) &&
				(blackBox ?? whiteBox) !== undefined;
			if (isDone || cpuSeconds > cpuSecondsMax || runs >= runsMax) break;
		}
		return { blackBox, whiteBox, errors };
	}

	#plan(base: number): Iterable<TestOptions> {
		const first = BigInt(base * seedsApart + 1);
		const matrix = {
			systems: [this.#system.name],
			workloads: [null],
			mutants: [this.#mutant.name],
			seeds: [{ first, last: first + BigInt(runsMax - 1) }],
			...(this.#strategy === undefined
				? { nemeses: [['swarm']], isDefault: true as const, common: {} }
				: { nemeses: [null], strategy: this.#strategy, common: { timeMs: 60_000 } }),
		};
		return planTests(matrix, registry, runtime);
	}

	async *#runs(base: number): AsyncGenerator<Run> {
		const environment = { registry, runtime, versions };
		for (const options of this.#plan(base)) {
			const { seed } = options;
			try {
				yield { seed, verdict: (await runTest(options, environment)).verdict };
			} catch (error) {
				if (!(error instanceof RuntimeError && error.reason === 'program-failed')) throw error;
				yield { seed, verdict: undefined };
			}
		}
	}

	/** A cluster without progress, or with too many messages, does not prove a broken guarantee. */
	#seesIt(checker: string): boolean {
		if (checker === 'invariants') return false;
		const breaksSafety = (this.#mutant.breaks ?? 'safety') === 'safety';
		return !(breaksSafety && ['progress', 'recovery', 'cost'].includes(checker));
	}
}

function accusersOf(verdict: Verdict): readonly string[] {
	return Object.entries(verdict.checkers)
		.filter(([, { valid }]) => valid === false)
		.map(([name]) => name);
}

function cpuSecondsSince(started: NodeJS.CpuUsage): number {
	const { user, system } = process.cpuUsage(started);
	return (user + system) / 1e6;
}
