import { type CheckerInput, type CheckerResult, timed, UnknownFormError } from '../../model/index.ts';
import { throwIfInterrupted, unlessInterrupted } from '../../model/support/interruption.ts';
import type { PreparedCheck } from '../prepare/prepare-checks.ts';

/** The results of a verdict, by the name of their checker. */
export type Results = Readonly<Record<string, CheckerResult>>;

/**
 * Runs one checker after the other on a history, each with the timeout. Returns the results by checker name. A checker
 * that needs data which the runtime does not have is skipped.
 */
export async function check(
	input: CheckerInput,
	checks: readonly PreparedCheck[],
	timeoutMs: number,
): Promise<Record<string, CheckerResult>> {
	const results: Record<string, CheckerResult> = {};
	for (const { name, needs, judge } of checks) {
		throwIfInterrupted();
		if (needs !== undefined && input[needs] === undefined) continue;
		results[name] = await unlessInterrupted(timed(judge, input, timeoutMs)).catch(unknownIfUnreadable);
	}
	return results;
}

/** An answer that the model cannot read proves nothing. The run is kept, so that its history can be checked with a map. */
function unknownIfUnreadable(error: unknown): CheckerResult {
	if (!(error instanceof UnknownFormError)) throw error;
	const reason = `${error.problem}. Return the expected form from the client, or check this history with \`faultline check --map\``;
	return { valid: 'unknown', anomalies: [], millis: 0, reason };
}
