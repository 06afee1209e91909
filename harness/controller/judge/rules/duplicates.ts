/** A probe repeats an operation. If that operation has had its effect, a working system may fail the probe as a duplicate. */
import type { RecordedRun } from '../../execute/execute.ts';
import {
	type AttemptEnd,
	hasFailed,
	isAnswered,
	isTurnedAway,
	type RecoveryAttempt,
	symptomOf,
} from '../../recover/attempts.ts';
import type { RunFinding } from '../finding.ts';
import { freshStartWith, sinceFirstServed } from './fresh-start.ts';

/** A failure that only probes have shown to last. */
export interface ProbedFailure {
	/** Its last attempt in the history. */
	readonly latest: RecoveryAttempt;
	/** How its last probe has ended. */
	readonly last: AttemptEnd;
}

export const mayBeDuplicates =
	"Without faults, a repeated operation fails in this way too, so the probes prove nothing. Return `outcome: 'refused'` for a duplicate from the client, or pass a longer --recovery";

/** Returns `doubtful` if a fresh start fails a duplicate as each of the probes has failed, and otherwise `accused`. */
export function unlessDuplicatesFail(
	[failure, ...others]: readonly ProbedFailure[],
	accused: readonly RunFinding[],
	doubtful: readonly RunFinding[],
	run: RecordedRun,
): readonly RunFinding[] {
	if (failure === undefined) return doubtful;
	const { latest, last } = failure;
	const [served] = sinceFirstServed(latest, run);
	const hadNoEffect = latest.type === 'fail' && last.type === 'fail';
	if (served === undefined || hadNoEffect || isTurnedAway(last)) return accused;
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		const [duplicate, next] = control instanceof Error ? [] : sinceFirstServed(latest, control).slice(-2);
		const failsAlike = duplicate !== undefined && hasFailed(duplicate) && symptomOf(duplicate) === symptomOf(last);
		return failsAlike && next !== undefined && isAnswered(next)
			? unlessDuplicatesFail(others, accused, doubtful, run)
			: accused;
	};
	return [{ checker: 'recovery', level: 'open', control: freshStartWith([served, latest], latest, run), conclude }];
}
