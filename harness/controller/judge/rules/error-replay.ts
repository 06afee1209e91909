/**
 * The control run for probes that keep failing. They repeat the requests that have failed, so their errors may belong to these inputs.
 * If the clients send such inputs only at first, a plain run without faults looks as if it had a warm-up.
 */
import type { RecordedRun } from '../../execute/execute.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import { kindAtNode } from '../../recover/attempts.ts';
import { isMoreFrequent, rateOf, significance } from '../../recover/baseline.ts';
import type { ProbedErrors } from '../../recover/probe-series.ts';
import { onlyStartWithObjects } from '../control-runs.ts';

/** Replays the history without faults, and then repeats its failed requests as often as the probes did. */
export class ErrorReplay {
	readonly spec: RunSpec;
	readonly #probesAt: number;

	constructor(all: readonly ProbedErrors[], run: RecordedRun) {
		const { history } = run;
		const { time } = history.event(history.length - 1);
		const invocations = [...history.events()].filter(({ type }) => type === 'invoke');
		const repetitions = all.flatMap(({ failed, probes }) =>
			Array.from({ length: probes.attempts }, (_, i) => ({
				...history.event(failed[i % failed.length]!.invoked),
				time,
			})),
		);
		this.#probesAt = time;
		this.spec = onlyStartWithObjects(run, [...invocations, ...repetitions]);
	}

	/** Whether the repeated requests fail about as often as they did after the faults. */
	failsAlike({ failed, symptom, probes }: ProbedErrors, control: RecordedRun): boolean {
		const answers = control.attempts.filter(
			(one) => one.from >= this.#probesAt && kindAtNode(one) === kindAtNode(failed[0]),
		);
		const rate = rateOf(symptom, answers);
		return rate.errors > 0 && !isMoreFrequent(probes, rate, significance);
	}
}
