import { AbortedError, type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import { type RunRecord, UsageError } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { type Candidate, eventCountOf, keyOf } from './candidate.ts';
import type { Run } from './trials.ts';

const smallMax = 20;

/** A small run is likely to be the result of the search. */
export function isSmall(candidate: Candidate): boolean {
	return eventCountOf(candidate) <= smallMax;
}

/**
 * Runs each small candidate only once, and with a trace, so that it need not be repeated for its story. An error of the whole
 * run, or a wrong usage in the first trial, such as a missing variable, is not a result of a reduction, and ends the search.
 */
export function cachedRuns(first: Candidate, environment: RunEnvironment): Run {
	const records = new Map<string, RunRecord | undefined>();
	const traced = { ...environment, runtime: createSimulation() };
	const attempt = (candidate: Candidate): Promise<RunRecord | undefined> =>
		runTest(candidate, isSmall(candidate) ? traced : environment).catch((error) => {
			const isWrongUsage = error instanceof UsageError && records.size === 0;
			if (error instanceof AbortedError || isWrongUsage || candidate === first) throw error;
			return undefined;
		});
	return async (candidate) => {
		if (!isSmall(candidate)) return attempt(candidate);
		const key = keyOf(candidate);
		if (!records.has(key)) records.set(key, await attempt(candidate));
		return records.get(key);
	};
}
