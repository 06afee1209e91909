import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import { AbortedError, type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import {
	programOf,
	programTraitsOf,
	type Registry,
	type RunRecord,
	type Signature,
	type TestOptions,
	traitsOf,
	UsageError,
} from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { type Candidate, isSmall, withOwnTime } from './candidate.ts';
import { failuresIn, type RunFailure } from './failures.ts';

/** Runs a candidate. Returns undefined if it cannot run. */
export type RunCandidate = (candidate: Candidate) => Promise<RunRecord | undefined>;

/**
 * Runs a candidate once or several times. Returns the failure if the candidate fails in the same way.
 *
 * @param assertTimeLeft throws if no further run may begin
 */
export type CandidateJudge = (candidate: Candidate, assertTimeLeft: () => void) => Promise<RunFailure | undefined>;

/** Whether a trial takes seconds instead of milliseconds: it runs in real time, or starts Linux programs. */
export function hasSlowTrials(options: TestOptions, registry: Registry): boolean {
	if (!traitsOf(options.runtime).deterministic) return true;
	const { system } = partsOf(options, registry);
	return programTraitsOf(programOf(system.mutants.find(({ name }) => name === options.mutant) ?? system))
		.isLinuxProgram;
}

const untraced = createSimulation({ keepTrace: false });
const traced = createSimulation();

/** The environment of simulated trials: they write no files, and run only the checker that found the failure. */
export function trialEnvironment(
	{ registry, versions, signal, cache }: RunEnvironment,
	{ checker }: Signature,
): RunEnvironment {
	return { registry, versions, cache, runtime: untraced, checkers: [checker], ...(signal && { signal }) };
}

/** Runs a candidate with a trace, so that the record has its story. */
export function runTraced(candidate: Candidate, environment: RunEnvironment): Promise<RunRecord> {
	return runTest(withOwnTime(candidate), { ...environment, runtime: traced });
}

/**
 * Traces small candidates, so that the result of the search is in the cache. An error of the whole run, or a wrong usage in the
 * first trial, such as a missing variable, is not a result of a reduction, and ends the search.
 */
export function runsOfPrograms(whole: Candidate, environment: RunEnvironment): RunCandidate {
	let count = 0;
	return (candidate) => {
		const isFirst = count++ === 0;
		return (isSmall(candidate) ? runTraced : runTest)(candidate, environment).catch((error) => {
			if (error instanceof AbortedError || (error instanceof UsageError && isFirst) || candidate === whole) throw error;
			return undefined;
		});
	};
}

/** Returns whether a control run that should pass fails. If so, the scenario causes the failure, not the bug. */
export type Guard = (candidate: Candidate) => Promise<boolean>;

/** Decides with one simulation. Rejects a candidate for which a guard returns true. */
export function judgeOnce(
	signature: Signature,
	environment: RunEnvironment,
	guards: readonly Guard[],
	run: RunCandidate = (candidate) => runReduced(candidate, environment),
): CandidateJudge {
	return async (candidate) => {
		const record = await run(candidate);
		const failure = record && failuresIn(record, signature)[0];
		if (failure === undefined) return undefined;
		for (const fails of guards) if (await fails(candidate)) return undefined;
		return failure;
	};
}

/** The complete run was possible, so an error is a result of the reduction: for example, the cluster is too small for its system. */
export async function runReduced(candidate: Candidate, environment: RunEnvironment): Promise<RunRecord | undefined> {
	try {
		return await runTest(candidate, environment);
	} catch (error) {
		if (error instanceof AbortedError) throw error;
		return undefined;
	}
}

/**
 * The number of failures that a candidate needs to be accepted. A single failure may be chance, and a result found by
 * chance would rarely fail again.
 */
const failuresNeeded = 2;
const runsMax = 6;

/**
 * Runs a candidate until it has failed twice, or until a second failure is unlikely: after `runsMax` runs, or earlier
 * if the best candidate so far fails nearly always.
 */
export function judgeRepeatedly(signature: Signature, environment: RunEnvironment): CandidateJudge {
	let runsOfBest = runsMax;
	return async (candidate, assertTimeLeft) => {
		const limit = Math.min(runsMax, 2 * runsOfBest - 1);
		const failures: RunFailure[] = [];
		for (let runs = 1; runs <= limit - failuresNeeded + failures.length + 1; runs++) {
			assertTimeLeft();
			const record = await runReduced(candidate, environment);
			const failure = record && failuresIn(record, signature)[0];
			if (failure === undefined) continue;
			failures.push(failure);
			if (failures.length < failuresNeeded) continue;
			runsOfBest = runs;
			return failure;
		}
		return undefined;
	};
}
