import { quickRun } from '../../controller/places/quick-run.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import { type PlaceEffect, type PlaceFault, statementOf, type TestOptions } from '../../model/index.ts';
import type { RecordedCall, Recording } from './recording.ts';
import { resultOfError, resultOfRun, resultOfSuspicion, type TrialResult } from './trial-result.ts';

/** Repeats a recording with faults at places. Each run is executed once. */
export class WholeRuns {
	readonly recording: Recording;
	readonly #results = new Map<string, TrialResult>();

	constructor(recording: Recording) {
		this.recording = recording;
	}

	optionsOf(faults: readonly PlaceFault[]): TestOptions {
		return { ...this.recording.options, schedule: faults.map(statementOf).join('; ') };
	}

	/** The result of a `quickRun`. `invalid` is only a suspicion. */
	quick(faults: readonly PlaceFault[], environment: RunEnvironment): Promise<TrialResult> {
		return this.#once('quick', faults, environment, async (options) => {
			const test = prepareTest(options, environment.registry, environment.runtime);
			return resultOfSuspicion(await quickRun(test, this.recording.startNanos, environment));
		});
	}

	/** The verdict of an ordinary run. */
	verdict(faults: readonly PlaceFault[], environment: RunEnvironment): Promise<TrialResult> {
		return this.#once('verdict', faults, environment, (options) => runTest(options, environment).then(resultOfRun));
	}

	async #once(
		name: string,
		faults: readonly PlaceFault[],
		environment: RunEnvironment,
		run: (options: TestOptions) => Promise<TrialResult>,
	): Promise<TrialResult> {
		const options = this.optionsOf(faults);
		const key = `${name} ${options.schedule}`;
		const result = this.#results.get(key) ?? (await run(options).catch((error) => resultOfError(error, environment)));
		this.#results.set(key, result);
		return result;
	}
}

export function faultAt({ node, at }: RecordedCall, effect: PlaceEffect): PlaceFault {
	return { node, at, effect };
}
