import type { RecordedRun } from '../../execute/execute.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import { hasFailed, isServed, kindAtNode, type RecoveryAttempt, symptomOf } from '../../recover/attempts.ts';
import { type ErrorCount, isMoreFrequent, successesAgainst } from '../../recover/baseline.ts';
import type { ProbedErrors } from '../../recover/probe-series.ts';
import { onlyStart } from '../control-runs.ts';

/** Comparing two rates needs more probes than seeing one error, but no more than the run had. */
const probesFactor = 3;

/** Repeats the run until the node of `like` has served its kind once, and then sends it the probes without a pause. */
export function freshStartWith(probes: readonly RecoveryAttempt[], like: RecoveryAttempt, run: RecordedRun): RunSpec {
	const { history } = run;
	const { invoked, from: time, process } = sinceFirstServed(like, run)[0]!;
	const start = [...history.events()].filter(({ type, index }) => type === 'invoke' && index <= invoked);
	return onlyStart(run, [...start, ...probes.map((probe) => ({ ...history.event(probe.invoked), time, process }))]);
}

/** The attempts with the same kind and node, from the first success on. */
export function sinceFirstServed(like: RecoveryAttempt, { attempts }: RecordedRun): readonly RecoveryAttempt[] {
	const stream = attempts.filter((one) => kindAtNode(one) === kindAtNode(like));
	return stream.some(isServed) ? stream.slice(stream.findIndex(isServed)) : [];
}

/** Compares errors that hit only some attempts with a fresh start. */
export class FreshStart {
	readonly #errors: ProbedErrors;
	readonly #run: RecordedRun;
	/** The answers before the first error. A request that always fails would make any fresh start look alike. */
	readonly #clean: readonly RecoveryAttempt[];
	readonly rate: ErrorCount;

	constructor(errors: ProbedErrors, run: RecordedRun) {
		const {
			failed: [first],
			probes,
		} = errors;
		const latest = errors.latest!;
		this.#errors = errors;
		this.#run = run;
		this.#clean = sinceFirstServed(first, run).filter((one) => one.invoked < first.invoked && !hasFailed(one));
		// The history may overstate the rate by a burst, and the probes by their duplicates. So the lower rate counts.
		this.rate = probes.errors > 0 && successesAgainst(probes) > successesAgainst(latest) ? probes : latest;
	}

	get spec(): RunSpec {
		const { failed } = this.#errors;
		// The first failed operation may have caused the other errors.
		const distinct = [...failed.slice(Math.min(1, failed.length - 1)), ...this.#clean.slice(1)];
		const needed = successesAgainst(this.rate);
		const length = Math.max(needed, Math.min(probesFactor * needed, this.#run.attempts.length));
		return freshStartWith(
			Array.from({ length }, (_, i) => distinct[i % distinct.length]!),
			failed[0],
			this.#run,
		);
	}

	/** Whether the control run has them as soon and as often as their rate predicts. */
	hasErrorsIn(control: RecordedRun): boolean {
		const { failed, symptom } = this.#errors;
		const flags = sinceFirstServed(failed[0], control)
			.slice(1)
			.map((one) => hasFailed(one) && symptomOf(one) === symptom);
		const count = { errors: flags.filter(Boolean).length, attempts: flags.length };
		return flags.slice(0, successesAgainst(this.rate)).includes(true) && !isMoreFrequent(this.rate, count);
	}
}
