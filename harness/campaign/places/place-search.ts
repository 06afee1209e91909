import { groupOf, type PlaceReport, type PlannedRun, placesMix, placeTestOf, type Shard } from '../../model/index.ts';
import type { PlaceTest } from './place-tests.ts';

/** The slices of one test in one shard. Their reports may arrive in any order, and are evaluated in the order of their indexes. */
export class PlaceSearch {
	readonly test: PlaceTest;
	readonly name: string;
	/** The number of slices that were handed out. */
	begun = 0;
	/** Whether there are no more trials, or a slice could not finish. */
	isExhausted = false;
	readonly #shard: Shard;
	/** By index. */
	readonly #arrived = new Map<number, PlaceReport | undefined>();
	#evaluated = 0;
	readonly #groups = new Set<string>();

	constructor(test: PlaceTest, shard: Shard | null) {
		this.test = test;
		this.name = placeTestOf(test);
		this.#shard = shard ?? { index: 1, of: 1 };
	}

	owns(report: PlaceReport): boolean {
		return placeTestOf(report) === this.name;
	}

	nextSlice(): PlannedRun {
		const { options, project, kinds, mode } = this.test;
		return {
			options,
			project,
			mix: placesMix,
			slice: {
				index: this.#indexOf(this.begun++),
				kinds,
				mode,
				...(this.#shard.of > 1 && { isInShard: true as const }),
			},
		};
	}

	/**
	 * Returns a run for each failure that no earlier slice has.
	 *
	 * @param report undefined if the slice could not finish
	 */
	ended(index: number, report: PlaceReport | undefined): readonly PlannedRun[] {
		this.#arrived.set(index, report);
		this.isExhausted ||= report?.isLast ?? true;
		const runs: PlannedRun[] = [];
		for (; this.#arrived.has(this.#indexOf(this.#evaluated)); this.#evaluated++) {
			for (const failure of this.#arrived.get(this.#indexOf(this.#evaluated))?.failures ?? []) {
				if (this.#groups.has(groupOf(failure))) continue;
				this.#groups.add(groupOf(failure));
				const { options, fault, traceHash, toReview } = failure;
				runs.push({
					options,
					project: this.test.project,
					mix: placesMix,
					...(fault && { fault }),
					...(traceHash && { repeats: { result: toReview === undefined ? 'invalid' : 'unknown', traceHash } }),
				});
			}
		}
		return runs;
	}

	#indexOf(position: number): number {
		return position * this.#shard.of + this.#shard.index - 1;
	}
}
