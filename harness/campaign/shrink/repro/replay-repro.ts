import { type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import { type RunRecord, type Scenario, showsFailure, traitsOf } from '../../../model/index.ts';
import { createRuntime } from '../../../runtimes/index.ts';
import { movedTo } from '../trials/candidate.ts';
import { repeat } from '../trials/repeat.ts';
import { runsUntilShown } from '../trials/reproduction-rate.ts';
import { assertRunnable, optionsOf, type Repro, readRepro } from './repro.ts';

export interface ReplayedRepro {
	readonly repro: Repro;
	readonly run: RunRecord;
	/** The run failed in the same way. */
	readonly reproduced: boolean;
	/** The run is identical to the original, event by event: neither Faultline nor the system has changed. */
	readonly identical: boolean;
	/** Set if only a slowed-down run failed: the factor applied to the times of its operations and faults. */
	readonly stretch?: number;
}

/** Bounds for the number of runs of a repro outside the simulation, until it fails. */
const runsMin = 10;
const runsMax = 30;
/** Shrinking selects runs that failed, so its failure rate is biased upwards. */
const caution = 2;
const stretches = [2, 8] as const;

/**
 * Runs a repro. The simulation runs it once, and then slower if a fault has left an operation unanswered. Other runtimes repeat it
 * until it fails, or until the failure would have occurred with a probability of 99%.
 *
 * Throws a `UsageError` if the file is malformed, is from another version, or names unknown parts.
 */
export async function replayRepro(file: string, environment: Omit<RunEnvironment, 'runtime'>): Promise<ReplayedRepro> {
	const repro = readRepro(file, environment.versions.faultline);
	assertRunnable(file, repro, environment.registry);
	const followed = await follow(repro, environment);
	const run = { ...followed, repro: file };
	const reproduced = showsFailure(run, repro.found, 'operation');
	const identical = repro.traceHash !== null && run.verdict.traceHash === repro.traceHash;
	const slower = reproduced || !mayComeTooEarly(run) ? undefined : await failWhenStretched(repro, environment);
	if (slower === undefined) return { repro, run, reproduced, identical };
	return { repro, run: { ...slower.run, repro: file }, reproduced: true, identical, stretch: slower.stretch };
}

/** Shrinking leaves no slack. If the program has become slower, a fault may end the operation that it should follow. */
function mayComeTooEarly({ options, history, faults }: RunRecord): boolean {
	const isUnanswered = [...history.operations()].some(({ type }) => type === 'info');
	return traitsOf(options.runtime).deterministic && faults.length > 0 && isUnanswered;
}

async function failWhenStretched(
	repro: Repro,
	environment: Omit<RunEnvironment, 'runtime'>,
): Promise<{ readonly run: RunRecord; readonly stretch: number } | undefined> {
	for (const stretch of stretches) {
		const scenario = stretched(repro.options.scenario, stretch);
		const run = await follow({ ...repro, options: { ...repro.options, scenario } }, environment);
		if (showsFailure(run, repro.found, 'operation')) return { run, stretch };
	}
	return undefined;
}

/** Faults keep their lengths: a correct system may not tolerate longer ones. */
function stretched({ operations, faults, endMs, ...rest }: Scenario, factor: number): Scenario {
	return {
		...rest,
		operations: operations.map((operation) => ({ ...operation, atMs: operation.atMs * factor })),
		faults: faults.map((fault) => movedTo(fault, fault.atMs * factor)),
		endMs: endMs * factor,
	};
}

async function follow(repro: Repro, environment: Omit<RunEnvironment, 'runtime'>): Promise<RunRecord> {
	const options = optionsOf(repro);
	const withRuntime = { ...environment, runtime: createRuntime(options) };
	if (traitsOf(options.runtime).deterministic)
		return runTest(options, { ...withRuntime, checkers: [repro.found.checker] });
	const candidate = { ...options, scenario: repro.options.scenario };
	const repetitions = await repeat(candidate, withRuntime, {
		times:
			repro.share === undefined ? runsMin : Math.min(runsMax, Math.max(runsMin, caution * runsUntilShown(repro.share))),
		signature: repro.found,
		isEnough: ({ shown }) => shown > 0,
	});
	return repetitions.at(-1)!.run;
}
