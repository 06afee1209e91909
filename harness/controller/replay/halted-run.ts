import type { RunRecord, TestOptions } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { assertDeterministic, type DeterministicCluster } from '../../runtimes/simulation/deterministic-cluster.ts';
import { AbortedError, type RecordedEvents, type RunEnvironment, runTest } from '../run-test.ts';

/** A run that is halted. */
export interface Halt extends RecordedEvents {
	/** Nanoseconds since the start of the run. Everything until then has happened, and nothing later. */
	readonly time: number;
	readonly cluster: DeterministicCluster;
}

/** A simulation that halts at given times. Finish it with `end` or `abort`. */
export class HaltedRun {
	readonly #record: Promise<RunRecord>;
	readonly #ending = new AbortController();
	readonly #signal: AbortSignal;
	#target = 0;
	#arrived: (halt: Halt) => void = () => {};
	#goOn: () => void = () => {};

	constructor(options: TestOptions, environment: RunEnvironment) {
		const { signal } = environment;
		this.#signal = signal === undefined ? this.#ending.signal : AbortSignal.any([signal, this.#ending.signal]);
		this.#signal.addEventListener('abort', () => this.#goOn(), { once: true });
		this.#record = runTest(options, {
			...environment,
			signal: this.#signal,
			onDeployed: (cluster, recording) => this.#haltIn(cluster, recording),
		});
	}

	/**
	 * Runs until this time, in nanoseconds. Resolves with undefined if the run ends or fails earlier; `end` then gives
	 * the result.
	 */
	until(time: number): Promise<Halt | undefined> {
		this.#target = time;
		const arrival = new Promise<Halt>((resolve) => {
			this.#arrived = resolve;
		});
		this.#goOn();
		const ended = (): undefined => undefined;
		return Promise.race([arrival, this.#record.then(ended, ended)]);
	}

	/** Runs to the end. */
	end(): Promise<RunRecord> {
		this.#target = Number.POSITIVE_INFINITY;
		this.#goOn();
		return this.#record;
	}

	/** Ends the run now, and removes its nodes. */
	async abort(): Promise<void> {
		this.#ending.abort(new AbortedError('Interrupted'));
		await this.#record.catch((error) => {
			if (!this.#signal.aborted) throw error;
		});
	}

	/** On an overloaded host, a run may restart and deploy again. */
	#haltIn(cluster: Cluster, recording: RecordedEvents): void {
		assertDeterministic(cluster);
		const halt = (): void => {
			cluster.haltAfter(this.#target, async () => {
				await new Promise<void>((resolve) => {
					this.#goOn = resolve;
					const { history, faults } = recording;
					this.#arrived({ time: this.#target, cluster, history, faults });
				});
				this.#goOn = () => {};
				halt();
			});
		};
		halt();
	}
}
