import { type Halt, HaltedRun } from '../../../controller/replay/halted-run.ts';
import { withFault } from '../../../controller/replay/with-fault.ts';
import type { RunEnvironment } from '../../../controller/run-test.ts';
import { type RunRecord, type TestOptions, UsageError } from '../../../model/index.ts';
import { defaultOut } from '../../arguments/newest.ts';
import { formatExactSeconds } from './format-state.ts';

/** A simulation that the user moves through, in both directions. */
export class ReplaySession {
	readonly #environment: RunEnvironment;
	#options: TestOptions;
	#run: HaltedRun;
	#halt: Halt | undefined;
	/** Whether the user has injected a fault, so that the run diverges from the recorded one. */
	isAnother = false;

	constructor(options: TestOptions, environment: RunEnvironment) {
		this.#options = options;
		this.#environment = environment;
		this.#run = new HaltedRun(options, environment);
	}

	get options(): TestOptions {
		return this.#options;
	}

	get halt(): Halt {
		if (this.#halt === undefined) throw new Error('The run is not paused');
		return this.#halt;
	}

	/** Seeks to a time in nanoseconds. If the run ends earlier, throws a `UsageError` and keeps the current position. */
	async goTo(time: number): Promise<void> {
		const before = this.#halt?.time;
		if (before !== undefined && time < before) await this.#beginAgain();
		this.#halt = await this.#run.until(time);
		if (this.#halt !== undefined) return;
		const { history } = await this.#run.end();
		const end = history.length === 0 ? 0 : history.event(history.length - 1).time;
		if (before !== undefined) {
			await this.#beginAgain();
			this.#halt = await this.#run.until(before);
		}
		throw new UsageError(
			`Expected a time within the run, which ends after ${formatExactSeconds(end)}, got ${formatExactSeconds(time)}`,
		);
	}

	/** Replays the run up to the current time with one more fault. Throws a `UsageError` for an invalid action. */
	async inject(action: string): Promise<void> {
		const { time } = this.halt;
		this.#options = withFault(this.#options, this.halt, action, this.#environment);
		this.isAnother = true;
		await this.#beginAgain();
		await this.goTo(time);
	}

	/**
	 * Continues to the end of the run. A shrunk run with an extra fault cannot be expressed as a command line, so it is stored
	 * in `out`.
	 */
	async end(out: string = defaultOut): Promise<RunRecord> {
		if (this.isAnother && this.#options.scenario !== undefined) {
			await this.#beginAgain({ ...this.#environment, out });
		}
		this.#halt = undefined;
		return this.#run.end();
	}

	/** Removes everything that belongs to the run. */
	async close(): Promise<void> {
		await this.#run.abort();
	}

	async #beginAgain(environment: RunEnvironment = this.#environment): Promise<void> {
		await this.#run.abort();
		this.#halt = undefined;
		this.#run = new HaltedRun(this.#options, environment);
	}
}
