/** The names of the phases of a run. */
import { type History, learn, lessonsIn, truncate } from '../../model/index.ts';
import { enterPhase, learningStep, setLearningStep } from '../../model/support/phases.ts';
import { countOf, formatDuration } from '../../model/support/words.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';

let starts = 0;

export function enterStart({ nodes }: PreparedTest): Disposable {
	const number = ++starts;
	const subject = nodes.length === 1 ? nodes[0] : countOf(nodes.length, 'node');
	return enterPhase({ kind: 'start', describe: () => `start ${number}, waiting for ${subject} to come up` });
}

/** The further runs of an API without a model can take minutes, and test little. So their progress has the first reason, with its remedy. */
export function enterWithoutModel({ workload }: PreparedTest, history: History): Disposable | undefined {
	if (!workload.preparation?.separate?.isNeededAfter(history)) return undefined;
	const first = lessonsIn(history.events()).find((lesson) => 'skipped' in lesson);
	const why = first === undefined ? '' : ` (${truncate(`${first.skipped}: ${first.reason}`, 300)})`;
	return enterPhase({
		describe: () => `no resource could be learned${why.replace(/\p{Cc}/gu, ' ')}, so operations are only called`,
	});
}

/** Learning is a phase of its own, so that its time is known when the other operations begin. */
export class OperationPhases implements Disposable {
	readonly #describe: () => string;
	readonly #start = starts;
	#isLearning = false;
	#isHealed = false;
	#phase: Disposable;

	constructor({ options }: PreparedTest, history: History, clock: Clock) {
		const plannedMs = options.scenario?.endMs ?? options.timeMs + options.recoveryMs;
		this.#describe = () => {
			// Learning and final operations make a run longer than planned.
			const isOnPlan = options.steps === undefined && clock.now() <= plannedMs * 1e6;
			const planned = isOnPlan ? ` of ${formatDuration(plannedMs * 1e6)}` : '';
			return `${countOf(history.length >> 1, 'operation')}, at ${formatDuration(clock.now(), 2)}${planned}`;
		};
		this.#phase = this.#enter();
	}

	/** Call it for each event of the history. */
	saw(f: string): void {
		if (this.#isLearning === (f === learn)) return;
		this.#isLearning = f === learn;
		this[Symbol.dispose]();
		this.#phase = this.#enter();
	}

	/** Call it when the last fault is healed. */
	healed(): void {
		this.#isHealed = true;
		this[Symbol.dispose]();
		this.#phase = this.#enter();
	}

	[Symbol.dispose](): void {
		this.#phase[Symbol.dispose]();
		setLearningStep(undefined);
	}

	#enter(): Disposable {
		const start = `start ${this.#start}`;
		const kind = this.#isHealed ? 'recovery' : 'operations';
		if (!this.#isLearning) return enterPhase({ kind, describe: () => `${start}, ${this.#describe()}` });
		return enterPhase({ kind: 'learning', describe: () => `${start}, learning ${learningStep() ?? 'the API'}` });
	}
}
