/** The control run for the errors of a run without faults: does a system that has just started fail the same operations? */
import type { RecordedRun } from '../../execute/execute.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import { hasFailed, isServed, kindAtNode, type RecoveryAttempt, symptomOf } from '../../recover/attempts.ts';
import { successesAgainst } from '../../recover/baseline.ts';
import type { ProbedErrors } from '../../recover/probe-series.ts';
import { onlyStart } from '../control-runs.ts';

export class FreshStart {
	readonly #errors: ProbedErrors;
	readonly #run: RecordedRun;
	/** The attempts of their kind at their node, from the first success to the first error. */
	readonly #clean: readonly RecoveryAttempt[];
	readonly #stream: readonly RecoveryAttempt[];

	constructor(errors: ProbedErrors, run: RecordedRun) {
		this.#errors = errors;
		this.#run = run;
		this.#stream = this.#streamIn(run);
		this.#clean = this.#stream.filter(({ invoked }) => invoked < errors.failed[0].invoked);
	}

	/** Repeats the run until the node has served this kind once, and then sends it the failed operations without a pause. */
	get spec(): RunSpec {
		const { history } = this.#run;
		const { failed } = this.#errors;
		const { invoked, from: time, process } = this.#stream[0]!;
		const start = [...history.events()].filter(({ type, index }) => type === 'invoke' && index <= invoked);
		// The first failed operation may have caused the other errors.
		const probes = [...failed.slice(Math.min(1, failed.length - 1)), ...this.#clean.slice(1)];
		const sent = Array.from({ length: this.#successes }, (_, i) => history.event(probes[i % probes.length]!.invoked));
		return onlyStart(this.#run, [...start, ...sent.map((event) => ({ ...event, time, process }))]);
	}

	hasErrorsIn(control: RecordedRun): boolean {
		return this.#streamIn(control).some((one) => hasFailed(one) && symptomOf(one) === this.#errors.symptom);
	}

	/** Whether the run itself had worked for too long to have had these errors all the time. */
	get hasWorkedAtFirst(): boolean {
		return this.#clean.length >= this.#successes;
	}

	/** The history may overstate the rate by a burst, and the probes by their duplicates. So the lower rate counts. */
	get #successes(): number {
		const { failed, probes } = this.#errors;
		// One more success keeps a rate below 1.
		const attempts = Math.max(failed.length, this.#stream.length - this.#clean.length) + 1;
		const samples = [{ errors: failed.length, attempts }, probes].filter(({ errors }) => errors > 0);
		return Math.max(...samples.map(successesAgainst));
	}

	#streamIn({ attempts }: RecordedRun): readonly RecoveryAttempt[] {
		const stream = attempts.filter((one) => kindAtNode(one) === kindAtNode(this.#errors.failed[0]));
		return stream.some(isServed) ? stream.slice(stream.findIndex(isServed)) : [];
	}
}
