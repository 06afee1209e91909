/**
 * The probes for one failure of a history. A probe repeats an operation, which a working system may reject as a duplicate. So only
 * a probe that fails as the recorded operations did, or is turned away, shows that the failure lasts.
 */
import { hasNoReply, type NodeId } from '../../model/index.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import {
	type AttemptEnd,
	betweenAnswers,
	codeOf,
	isAnswered,
	isRefusedRegardlessOfData,
	isServed,
	isTurnedAway,
	kindAtNode,
	mayBeLock,
	type NewAttempt,
	type RecoveryAttempt,
	symptomOf,
} from './attempts.ts';
import type { ErrorCount } from './baseline.ts';
import type { Outage } from './outages.ts';
import type { Prober } from './prober.ts';
import type { SuspectErrors } from './suspect-errors.ts';

/** The number of failed operations that the probes repeat. */
const repeatedMax = 3;

/** What probes have learned about a failure. Times are in nanoseconds. */
export interface ProbeResult {
	/** When it was last seen. */
	readonly seenAt: number;
	/** Undefined if it has lasted as long as the wait. */
	readonly endedAt: number | undefined;
	/** False if the system may only have rejected duplicates. */
	readonly isConfirmed: boolean;
}

export interface ProbedOutage extends Outage, ProbeResult {
	/** How its last attempt or probe has failed. */
	readonly last: AttemptEnd;
	/** The probes that have not worked. */
	readonly retries: readonly NewAttempt[];
	/** Whether an answer has ended it, and not an ordinary failure. */
	readonly hasAnswer: boolean;
	/** How many rounds of probes it has got. */
	readonly rounds: number;
	/** How many of them have shown the failure. */
	readonly confirmations: number;
	/** When the first round began in which a probe worked, even if that has not ended the outage. */
	readonly workedAt?: number;
	/** The probe whose refusal has ended it, with its own node and times. */
	readonly refusal?: RecoveryAttempt | undefined;
}

export interface ProbedErrors extends SuspectErrors, ProbeResult {
	/** The probes up to the last one that has failed. */
	readonly probes: ErrorCount;
	/** The further probes that were sent right after a failed one. */
	readonly afterErrors: ErrorCount;
}

/**
 * One answer ends an outage. A broken node may still answer a request that it has served before, so that one is repeated only if the
 * failed requests prove too little: they are few, or working nodes fail alike. For a key, its answer ends only the wait.
 */
export class OutageProbes {
	result: ProbedOutage;
	readonly #symptoms: ReadonlySet<string>;
	#probes: readonly RecoveryAttempt[];
	#answersOldRequest = false;

	constructor(outage: Outage) {
		const { failed, lastServed, from } = outage;
		const last = failed.at(-1)!;
		this.#symptoms = new Set(failed.map(symptomOf));
		// The last attempts may all have had an input that the node never accepts.
		const repeated = outage.scope === 'key' || outage.mayDependOnInput ? failed.slice(1 - repeatedMax) : failed;
		this.#probes = [...(lastServed ? [lastServed] : []), ...repeated].slice(-repeatedMax);
		this.result = {
			...outage,
			last,
			retries: [],
			seenAt: Math.max(from, last.from),
			endedAt: undefined,
			isConfirmed: false,
			hasAnswer: false,
			rounds: 0,
			confirmations: 0,
		};
	}

	/** Asks all its nodes at once. Each round begins with another probe. */
	round(prober: Prober, clock: Clock, done: () => void): void {
		const beganAt = clock.now();
		const { scope, kind, nodes, lastServed, refusedEarlier = [], rounds, confirmations } = this.result;
		const probes = new Set([
			...this.#probes,
			...(lastServed ? [lastServed] : []),
			...(rounds === 0 ? refusedEarlier : []),
		]);
		const stillFailing = new Set<NodeId>();
		const retries = [...this.result.retries];
		let { isAwaited, hasAnswer, refusal } = this.result;
		let works = false;
		// The key may have recovered between two probes, so the failed requests get one more round.
		if (this.#answersOldRequest) isAwaited = false;
		let left = nodes.length;
		const ask = (node: NodeId, [probe, ...rest]: readonly RecoveryAttempt[], errors: number): void => {
			if (probe !== undefined && !works && errors < repeatedMax) {
				prober.send(probe, node, (end) => {
					if (refusedEarlier.includes(probe)) works ||= isServed(end);
					else if (!this.#isOrdinary(end)) retries.push({ ...end, kind, node });
					else if (scope === 'key' && probe === lastServed) this.#answersOldRequest = true;
					else {
						works = true;
						hasAnswer ||= isAnswered(end);
						if (mayBeLock(end)) refusal = { ...probe, ...end, node, from: beganAt, to: clock.now() };
					}
					if (this.#showsFailure(probe, end)) stillFailing.add(node);
					// A fixed number of probes may stay in step with a node that sheds every other request.
					const again = !hasNoReply(end) && prober.random.chance(1 / 2) ? [probe] : [];
					// A node that redirects one key may serve another.
					ask(node, end.outcome === 'unavailable' ? again : rest, errors + Number(end.outcome === 'error'));
				});
			} else if (--left === 0) {
				const isConfirmed = stillFailing.size === nodes.length;
				const last = retries.at(-1) ?? this.result.last;
				const news = works
					? { endedAt: clock.now(), hasAnswer, refusal }
					: { last, isAwaited, isConfirmed, ...(isConfirmed && { seenAt: beganAt, confirmations: confirmations + 1 }) };
				const worked = (works || this.#answersOldRequest) && { workedAt: this.result.workedAt ?? beganAt };
				this.result = { ...this.result, ...news, ...worked, retries, rounds: rounds + 1 };
				done();
			}
		};
		for (const node of nodes) ask(node, [...probes], 0);
		this.#probes = [...this.#probes.slice(1), ...this.#probes.slice(0, 1)];
	}

	/** A refusal is ordinary, unless the outage consists of it. A rate limit does not show that a key works again. */
	#isOrdinary(end: AttemptEnd): boolean {
		const { scope, ordinary, outlastsRefusals } = this.result;
		if (outlastsRefusals && mayBeLock(end)) return false;
		if (scope === 'key' && isRefusedRegardlessOfData(end)) return false;
		if (isAnswered(end)) return isServed(end) || !this.#symptoms.has(symptomOf(end));
		return ordinary.includes(codeOf(end)) || ordinary.includes(symptomOf(end));
	}

	/** An operation that ended in `fail` had no effect, so its repetition is no duplicate. */
	#showsFailure(probe: RecoveryAttempt, end: AttemptEnd): boolean {
		return (
			isTurnedAway(end) || this.#symptoms.has(symptomOf(end)) || (probe.type === 'fail' && end.outcome === 'error')
		);
	}
}

/** Errors that hit only some attempts have ended after the successes of their `proof`. */
export class ErrorProbes {
	readonly #errors: SuspectErrors;
	readonly #probes: RecoveryAttempt[];
	/** Earlier failed attempts. They replace the probes that have had their effect. */
	readonly #spares: RecoveryAttempt[];
	/** The probes whose last attempt has failed. */
	readonly #failed = new Set<RecoveryAttempt>();
	readonly #served = new Set<RecoveryAttempt>();
	/** The symptoms that this node has had since the healing. Each has its own probes, or is ordinary. */
	readonly #knownSymptoms: ReadonlySet<string>;
	#sent = 0;
	#count: ErrorCount = { errors: 0, attempts: 0 };
	#afterErrors: ErrorCount = { errors: 0, attempts: 0 };
	#seenAt: number;
	#endedAt: number | undefined;
	/** Whether a duplicate has failed, and was served later. */
	#isIntermittent = false;

	constructor(errors: SuspectErrors, attempts: readonly RecoveryAttempt[]) {
		this.#errors = errors;
		const stream = attempts.filter((one) => kindAtNode(one) === kindAtNode(errors.failed[0]));
		const served = stream.findLast(isServed)!;
		this.#knownSymptoms = new Set(
			betweenAnswers(stream.filter(({ from }) => from >= errors.period.from)).map(symptomOf),
		);
		this.#probes = [served, ...errors.failed.slice(-repeatedMax)];
		this.#spares = errors.failed.slice(0, -repeatedMax);
		this.#served.add(served);
		this.#seenAt = errors.failed.at(-1)!.from;
	}

	get result(): ProbedErrors {
		const last = this.#errors.failed.at(-1)!;
		const isConfirmed =
			isTurnedAway(last) || this.#isIntermittent || [...this.#failed].some((probe) => !this.#served.has(probe));
		return {
			...this.#errors,
			seenAt: isConfirmed ? this.#seenAt : last.from,
			endedAt: this.#endedAt,
			isConfirmed,
			probes: this.#count,
			afterErrors: this.#afterErrors,
		};
	}

	/** Sends probes until one fails, or the errors are shown to be over. */
	round(prober: Prober, clock: Clock, done: () => void, successes = 0): void {
		const sentAt = clock.now();
		const proof = this.#errors.proof!;
		this.#send(prober, this.#sent++, (isError) => {
			if (isError) {
				this.#seenAt = sentAt;
				this.#count = { errors: this.#count.errors + 1, attempts: this.#sent };
				this.#sendAfterError(prober, done);
			} else if (successes + 1 >= proof.successes) {
				this.#endedAt = clock.now();
				done();
			} else {
				const pause = Math.max(0, Math.ceil(sentAt + proof.nanos / proof.successes - clock.now()));
				clock.setTimer(pause, () => this.round(prober, clock, done, successes + 1));
			}
		});
	}

	/** Shows whether an error hits one request, or all requests for a while. */
	#sendAfterError(prober: Prober, done: () => void): void {
		this.#send(prober, this.#sent, (isError) => {
			const { errors, attempts } = this.#afterErrors;
			this.#afterErrors = { errors: errors + Number(isError), attempts: attempts + 1 };
			done();
		});
	}

	#send(prober: Prober, position: number, done: (isError: boolean) => void): void {
		const index = position % this.#probes.length;
		const probe = this.#probes[index]!;
		prober.send(probe, probe.node, (end) => {
			const isError = this.#hear(probe, end);
			if (index > 0 && this.#served.has(probe)) this.#probes[index] = this.#spares.pop() ?? probe;
			done(isError);
		});
	}

	/** Returns whether the probe has failed as the recorded operations did, or found the node unavailable in a new way. */
	#hear(probe: RecoveryAttempt, end: AttemptEnd): boolean {
		if (isAnswered(end)) {
			this.#isIntermittent ||= this.#served.has(probe) && this.#failed.has(probe);
			this.#failed.delete(probe);
			this.#served.add(probe);
			return false;
		}
		const symptom = symptomOf(end);
		const isError =
			symptom === this.#errors.symptom || (end.outcome === 'unavailable' && !this.#knownSymptoms.has(symptom));
		if (isError) this.#failed.add(probe);
		return isError;
	}
}
