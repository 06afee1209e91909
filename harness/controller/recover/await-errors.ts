import type { Completion } from '../../model/index.ts';
import { isServed } from '../judge/answers/refusals.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { kindAtNode, noAnswer, type RecoveryAttempt, symptomOf } from './attempts.ts';
import { pauseAfter, waitsMsOf } from './await-recovery.ts';
import { repeatedMax } from './operation-outages.ts';
import type { Probing } from './prober.ts';
import { type Events, findSuspectErrors, type SuspectErrors } from './suspect-errors.ts';

/** What probes have learned about errors that were unfinished at the end of the history. Times are in nanoseconds. */
export interface ProbedErrors extends SuspectErrors {
	/** When they were last seen. */
	readonly seenAt: number;
	/** Whether they lasted as long as the wait. */
	readonly isEndless: boolean;
}

/**
 * Waits for the end of errors that affect only some nodes or some attempts. It probes in rounds, as long as a run waits for a
 * recovery.
 */
export async function awaitEndOfErrors(wait: Probing & Events): Promise<readonly ProbedErrors[]> {
	const { test, cluster, prober, attempts, patience } = wait;
	const { clock } = cluster;
	const unfinished = findSuspectErrors(test, wait).filter(({ type }) => type === 'unfinished');
	const series = unfinished.map((errors) => new ProbeSeries(errors, attempts, test));
	const healedAt = unfinished[0]?.period.from ?? 0;
	const waitMs = patience?.startWaitMs ?? test.options.recoveryLimitMs ?? waitsMsOf(test).first;
	const deadline = Math.max(healedAt, ...unfinished.map(({ failed }) => failed[0].from)) + waitMs * 1e6;
	for (let open = series; open.length > 0; open = open.filter(({ hasEnded }) => !hasEnded)) {
		const beganAt = clock.now();
		await prober.drive((finish) => {
			let left = open.length;
			for (const one of open) one.round(wait, () => --left === 0 && finish());
		});
		if (beganAt >= deadline || open.every(({ hasEnded }) => hasEnded)) break;
		const pause = Math.min(pauseAfter(clock.now() - healedAt), Math.max(0, deadline - clock.now()));
		await cluster.drive((finish) => void clock.setTimer(Math.ceil(pause), finish));
	}
	return series.map((one) => one.result());
}

/** The probes for one kind of operation at one node. */
class ProbeSeries {
	hasEnded = false;
	readonly #errors: SuspectErrors;
	readonly #test: PreparedTest;
	readonly #probes: RecoveryAttempt[];
	/** Earlier failed attempts. They replace the probes that have had their effect. */
	readonly #spares: RecoveryAttempt[];
	#sent = 0;
	#seenAt: number;
	/** The probes that have failed and were never served, those that were served, and those that were served after a failure. */
	readonly #failed = new Set<RecoveryAttempt>();
	readonly #served = new Set<RecoveryAttempt>();
	#isIntermittent = false;

	constructor(errors: SuspectErrors, attempts: readonly RecoveryAttempt[], test: PreparedTest) {
		this.#errors = errors;
		this.#test = test;
		const succeeded = attempts.findLast((one) => one.isOk && kindAtNode(one) === kindAtNode(errors.failed[0]))!;
		this.#probes = [succeeded, ...errors.failed.slice(-repeatedMax)];
		this.#spares = errors.failed.slice(0, -repeatedMax);
		this.#served.add(succeeded);
		this.#seenAt = errors.failed.at(-1)!.from;
	}

	/** Sends probes until one fails, or the errors are shown to be over. */
	round(wait: Probing, done: () => void, successes = 0): void {
		const { clock } = wait.cluster;
		const index = this.#sent++ % this.#probes.length;
		const probe = this.#probes[index]!;
		const sentAt = clock.now();
		const proof = this.#errors.proof!;
		const hear = (completion: Completion): void => {
			const isError = this.#hear(probe, completion);
			if (index > 0 && this.#served.has(probe)) this.#probes[index] = this.#spares.pop() ?? probe;
			if (isError) this.#seenAt = sentAt;
			else this.hasEnded = successes + 1 >= proof.successes;
			if (isError || this.hasEnded) done();
			else clock.setTimer(Math.ceil(proof.nanos / proof.successes), () => this.round(wait, done, successes + 1));
		};
		wait.prober.send(probe, hear, probe.node);
	}

	/** A probe repeats an operation. If it fails only after it has had its effect, the system may merely reject the duplicate. */
	result(): ProbedErrors {
		const isProven = this.#isIntermittent || [...this.#failed].some((probe) => !this.#served.has(probe));
		const isSilent = this.#errors.symptom === noAnswer;
		const seenAt = isProven || isSilent ? this.#seenAt : this.#errors.failed.at(-1)!.from;
		return { ...this.#errors, seenAt, isEndless: !this.hasEnded && (isProven || isSilent) };
	}

	/** Returns whether the probe has failed as the recorded operations did, or got no answer. */
	#hear(probe: RecoveryAttempt, completion: Completion): boolean {
		if (completion.type === 'ok' || isServed(probe.f, completion, this.#test.workload)) {
			this.#isIntermittent ||= this.#served.has(probe) && this.#failed.has(probe);
			this.#failed.delete(probe);
			this.#served.add(probe);
			return false;
		}
		const isError = [this.#errors.symptom, noAnswer].includes(symptomOf(completion.error ?? ''));
		if (isError) this.#failed.add(probe);
		return isError;
	}
}
