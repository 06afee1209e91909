/** A node that has failed its final read is not compared with the others, so the read is repeated while the node may still recover. */
import { isFinalRead } from '../../model/index.ts';
import { expectedRecoveryMsOf, workDeadlineMsOf } from '../drive/deadline.ts';
import { attemptsIn, hasFailed } from './attempts.ts';
import { eventually, type RecoveringRun } from './recovering-run.ts';

/**
 * Repeats the final operations until no final read fails, or the expected recovery time is over. A longer outage is a finding of
 * its own.
 */
export async function awaitFinalReads(run: RecoveringRun, repeatFinalOperations: () => Promise<void>): Promise<void> {
	if (!hasFailedFinalRead(run)) return;
	await eventually(run, {
		what: 'the final reads to succeed',
		deadlineMs: workDeadlineMsOf(run, expectedRecoveryMsOf(run)),
		look: async () => {
			await repeatFinalOperations();
			return hasFailedFinalRead(run) ? 1 : 0;
		},
	});
}

/** A node that redirects the read leaves it to another one. */
function hasFailedFinalRead({ history, test }: RecoveringRun): boolean {
	if (!history.columns.functions.some(isFinalRead)) return false;
	const reads = attemptsIn(history, test).filter(({ f }) => isFinalRead(f));
	const lastOfThread = new Map(reads.map((read) => [read.process % test.options.concurrency, read]));
	return [...lastOfThread.values()].some((read) => hasFailed(read) && read.outcome !== 'redirected');
}
