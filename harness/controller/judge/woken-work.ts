import { behaviorName, type ReviewItem } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { finalChecksName, retriesMs, unfinishedAfterSilence } from '../recover/final-checks.ts';
import type { Results } from './check.ts';
import type { JudgeEnvironment } from './judge-environment.ts';
import { repeat } from './promised-faults.ts';

/**
 * Work that a quiet run finished only after its silence needed more time, or was woken by a final operation or by the check itself.
 * A control run decides: it stays silent for as long as the work took, and then as long as a check is retried, because a request may
 * also have cut a back-off short. The final operations may be meant to finish the
 * work, so this is to review.
 */
export async function findWokenWork(
	results: Results,
	{ spec }: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const result = results[finalChecksName];
	const { names, waitedMs } = unfinishedAfterSilence(result);
	if (result?.valid !== true || names.length === 0 || spec.furtherSilenceMs !== undefined) return results;
	const furtherSilenceMs = waitedMs + retriesMs;
	const control = await repeat({ ...spec, furtherSilenceMs }, environment);
	const woken = unfinishedAfterSilence(control[finalChecksName]).names.filter((name) => names.includes(name));
	if (woken.length === 0) return results;
	const toReview = [...(result.toReview ?? []), ...woken.map((name) => itemOf(name, waitedMs, furtherSilenceMs))];
	return { ...results, [finalChecksName]: { ...result, toReview } };
}

function itemOf(name: string, waitedMs: number, furtherSilenceMs: number): ReviewItem {
	const message =
		`The final check \`${name}\` passed only after a new request: within ${formatSeconds(waitedMs * 1e6)} of it. ` +
		`In a run that stayed without requests for ${formatSeconds(furtherSilenceMs * 1e6)} more, it still failed.`;
	return {
		behavior: behaviorName(`work needs a request: ${name}`),
		anomaly: {
			type: 'work-needs-request',
			message,
			meaning: 'Accepted background work waits until another request wakes its worker.',
			operations: [],
			details: { check: name },
		},
		reason: 'The final operations or the check itself may be meant to finish the work',
		count: 1,
	};
}
