import { runTest } from '../../../controller/run-test.ts';
import type { RunRecord } from '../../../model/index.ts';
import type { DiskObserver } from '../../../runtimes/disk-observer.ts';
import type { DiskRecords } from '../../../runtimes/simulation/os/files/snapshot.ts';
import { isSameFailure } from '../../places/trial-result.ts';
import { classifyAnomalies } from '../../shrink/trials/kind.ts';
import type { Crash } from '../files/disk-log.ts';
import type { Investigation } from '../investigation.ts';

/** What became of the anomaly in a changed run. `unclear` is neither proof nor refutation. */
export type Effect = 'gone' | 'stays' | 'unclear';

/** Each repetition costs as much as the run. */
const repetitionsMax = 16;

/**
 * Repeats a run with one crash changed. Later power failures lose nothing in these runs, so that they cannot cause the
 * same anomaly again. The methods reject after `repetitionsMax` runs.
 */
export class Counterfactuals {
	readonly #investigation: Investigation;
	#count = 0;

	constructor(investigation: Investigation) {
		this.#investigation = investigation;
	}

	/** The crashes, which struck several nodes at once, leave these disks. */
	withDisks(disks: ReadonlyMap<Crash, DiskRecords>): Promise<Effect> {
		const byIndex = new Map([...disks].map(([{ index }, records]) => [index, records]));
		const last = Math.max(...byIndex.keys());
		let count = 0;
		return this.#repeat({
			crashed({ before, after }) {
				const index = count++;
				return byIndex.get(index) ?? (index > last && before !== after ? before : undefined);
			},
		});
	}

	withDisk(crash: Crash, records: DiskRecords): Promise<Effect> {
		return this.withDisks(new Map([[crash, records]]));
	}

	/** The crash waits until the node has sent its next answer, and loses no unsynced writes. */
	async withLaterCrash({ index }: Crash): Promise<Effect> {
		let count = 0;
		let isPostponed = false;
		const effect = await this.#repeat({
			postponesCrash() {
				isPostponed ||= count === index;
				return count === index;
			},
			crashed: ({ before, after }) => (count++ >= index && before !== after ? before : undefined),
		});
		return isPostponed && count > index ? effect : 'unclear';
	}

	async #repeat(diskObserver: DiskObserver): Promise<Effect> {
		if (++this.#count > repetitionsMax) throw new Error(`${repetitionsMax} repetitions did not single out a file`);
		const { run, environment } = this.#investigation;
		try {
			return this.#effectIn(await runTest(run.options, { ...environment, diskObserver }));
		} catch (error) {
			if (environment.signal.aborted) throw error;
			return 'unclear';
		}
	}

	/** The anomaly is gone only if its checker could decide, and nothing new has taken its place. */
	#effectIn(changed: RunRecord): Effect {
		const { run, kind } = this.#investigation;
		const others = classifyAnomalies(run).filter((one) => !isSameFailure(kind.type, one.kind.type));
		const isOld = (type: string): boolean => others.some((one) => one.kind.type === type);
		const failing = Object.values(changed.verdict.checkers).filter(({ valid }) => valid === false);
		if (failing.some(({ anomalies }) => !anomalies.every(({ type }) => isOld(type)))) return 'stays';
		const { [kind.checker]: own, recovery, programs } = changed.verdict.checkers;
		return [own, recovery, programs].some((result) => result?.valid === 'unknown') ? 'unclear' : 'gone';
	}
}
