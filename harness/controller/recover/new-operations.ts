/**
 * A probe repeats an operation, so it may be a duplicate. A working system may fail it, as one does that stores its responses by
 * idempotency key, and a broken one may answer it. So the workload goes on where probes alone would decide. Its new operations are
 * not part of the history.
 */
import { limit, staggerMs, timeLimitMs } from '../../generator/index.ts';
import { hasNoReply, isFinalRead, type NodeId } from '../../model/index.ts';
import { routerOf } from '../../wire/route.ts';
import { expectedRecoveryMsOf } from '../drive/deadline.ts';
import type { ContinueWorkload } from '../drive/drive-test.ts';
import { endingAt } from '../plan/pace/pace.ts';
import { type AttemptEnd, endOf, isServed, kindOf, type NewAttempt, type RecoveryAttempt } from './attempts.ts';
import type { RecoveryFacts } from './await-recovery.ts';
import type { ProbedErrors, ProbedOutage } from './probe-series.ts';
import { Prober } from './prober.ts';
import { type RecoveringRun, sleep } from './recovering-run.ts';
import { redirectStatusesIn, withRedirect } from './shards.ts';

/** Each node of a failure gets at least this many new operations of its kind. They show an error that hits one in ten with 99%. */
const sampleMin = 50;

export type ProbedFailure = ProbedOutage | ProbedErrors;

/** The new operations begin when the recovery is due. */
export async function testDuplicates(
	run: RecoveringRun,
	recovery: RecoveryFacts,
	attempts: readonly RecoveryAttempt[],
	continueWorkload: ContinueWorkload,
): Promise<Pick<RecoveryFacts, 'newAttempts' | 'repeatedSuccesses'>> {
	const { cluster } = run;
	const endless = shownOnlyByProbes(recovery);
	const failures = [...endedByDuplicates(recovery), ...endless];
	if (failures.length === 0) return {};
	const dueAt = recovery.from + expectedRecoveryMsOf(run) * 1e6;
	if (cluster.clock.now() < dueAt) await sleep(cluster, Math.ceil(dueAt - cluster.clock.now()));
	const newAttempts = await sendNewOperations(failures, run, attempts, continueWorkload);
	const untested = endless.filter((failure) => sampleOf(failure, newAttempts).length === 0);
	return { newAttempts, repeatedSuccesses: await repeatSuccesses(untested, run, attempts) };
}

/** The operations go on at most as long as those of the history, or for the recovery time if the history is shorter. */
async function sendNewOperations(
	failures: readonly ProbedFailure[],
	{ test, history }: RecoveringRun,
	attempts: readonly RecoveryAttempt[],
	continueWorkload: ContinueWorkload,
): Promise<readonly NewAttempt[]> {
	const missing = failures.flatMap((failure) =>
		nodesOf(failure).map((node) => ({ node, kind: failure.kind, count: sampleSizeOf(failure) })),
	);
	const { rate, recoveryMs } = test.options;
	const durationMs = Math.max(recoveryMs, Math.ceil(attempts.at(-1)!.from / 1e6));
	const countMax = Math.max(Math.ceil((rate * recoveryMs) / 1000), attempts.length);
	const router = routerOf(history);
	const redirects = redirectStatusesIn(attempts);
	const sent: NewAttempt[] = [];
	await continueWorkload({
		limit(operations) {
			const paced = staggerMs(1000 / rate, limit(countMax, operations));
			const doneAt = (now: number) => (missing.every(({ count }) => count <= 0) ? now : undefined);
			return timeLimitMs(durationMs, endingAt(doneAt, paced));
		},
		onCompletion(event, node) {
			const kind = kindOf(event, router);
			sent.push({ ...withRedirect(endOf(event, test.workload), redirects), kind, node });
			for (const one of missing) if (one.kind === kind && one.node === node) one.count--;
		},
	});
	return sent;
}

/** A system that only repeats its stored responses serves these again. It stores none for a final read. */
async function repeatSuccesses(
	failures: readonly ProbedFailure[],
	{ test, cluster, history }: RecoveringRun,
	attempts: readonly RecoveryAttempt[],
): Promise<readonly NewAttempt[]> {
	const served = attempts.filter((one) => isServed(one) && !isFinalRead(one.f));
	const probes = failures.flatMap((failure) => sampleOf(failure, served).slice(-sampleSizeOf(failure)));
	const prober = new Prober(test, cluster, history, attempts);
	const repeated: NewAttempt[] = [];
	for (const probe of probes) {
		await prober.drive((finish) =>
			prober.send(probe, probe.node, (end) => {
				repeated.push({ ...end, kind: probe.kind, node: probe.node });
				finish();
			}),
		);
	}
	return repeated;
}

/** The failures that probes have ended, although the repeated operations may have had their effect before. */
export function endedByDuplicates(recovery: RecoveryFacts): readonly ProbedFailure[] {
	if (!recovery.hasRecovered) return [];
	return failuresOfNodes(recovery).filter(
		({ failed, endedAt }) => endedAt !== undefined && failed.at(-1)!.type === 'info',
	);
}

/** The endless failures whose probes got a reply. With a limit of the user, the history itself lasts until the deadline. */
export function shownOnlyByProbes(recovery: RecoveryFacts): readonly ProbedFailure[] {
	if (recovery.limitMs !== undefined || recovery.notStarted.size > 0) return [];
	return failuresOfNodes(recovery).filter(
		(failure) =>
			failure.endedAt === undefined &&
			failure.isConfirmed &&
			(!isOutage(failure) || failure.isAwaited) &&
			!hasNoReply(lastEndOf(failure)),
	);
}

/** The operations of its kind at its nodes. */
export function sampleOf<Attempt extends NewAttempt>(
	failure: ProbedFailure,
	sent: readonly Attempt[] = [],
): readonly Attempt[] {
	const nodes = nodesOf(failure);
	return sent.filter(({ kind, node }) => kind === failure.kind && nodes.includes(node));
}

export function isOutage(failure: ProbedFailure): failure is ProbedOutage {
	return 'nodes' in failure;
}

/** How it has failed last. */
export function lastEndOf(failure: ProbedFailure): AttemptEnd {
	return isOutage(failure) ? failure.last : failure.failed.at(-1)!;
}

export function nodesOf(failure: ProbedFailure): readonly NodeId[] {
	return isOutage(failure) ? failure.nodes : [failure.failed[0].node];
}

/** A workload may never return to a key. */
function failuresOfNodes({ outages, errors }: RecoveryFacts): readonly ProbedFailure[] {
	return [...outages.filter(({ scope }) => scope !== 'key'), ...errors];
}

function sampleSizeOf(failure: ProbedFailure): number {
	return isOutage(failure) ? sampleMin : Math.max(sampleMin, failure.proof!.successes);
}
