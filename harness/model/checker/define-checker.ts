import type { Checker, CheckerInput, CheckerParameters, CheckerResult, Judge } from './verdict.ts';

/** The fields that a checker must define. */
export interface CheckerDefinition extends Pick<Checker, 'name' | 'description' | 'needs'> {
	/**
	 * Checks the options before the run. Returns the function that checks the history after the run. Throws a
	 * `UsageError` for an unknown or invalid option.
	 */
	prepare(options: CheckerParameters): Judge;
}

/**
 * Creates a checker from its definition. Its `check` method checks the options and the history, and measures the
 * time.
 */
export function defineChecker(definition: CheckerDefinition): Checker {
	return {
		...definition,
		check: async (input, { timeoutMs, ...options }) => timed(definition.prepare(options), input, timeoutMs),
	};
}

/** The result, with the time that the check took. */
export async function timed(judge: Judge, input: CheckerInput, timeoutMs: number): Promise<CheckerResult> {
	const startedAt = performance.now();
	const judgement = await judge(input, timeoutMs);
	return { ...judgement, millis: performance.now() - startedAt };
}
