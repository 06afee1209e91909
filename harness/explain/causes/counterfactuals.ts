import {
	isOutage,
	isSameFailure,
	type RunRecord,
	type Signature,
	signedAnomalies,
	signedFailures,
	signedReviewItems,
} from '../../model/index.ts';
import type { DiskChange, LaterCrash } from '../../runtimes/run-change.ts';
import type { DiskRecords } from '../../runtimes/simulation/os/files/snapshot.ts';
import type { DiskCrash } from '../files/disk-log.ts';
import type { Investigation } from '../subject.ts';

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
	/** The records and errors so far. The executor's cache returns the same one for a change that was already tried. */
	readonly #results = new Set<unknown>();

	constructor(investigation: Investigation) {
		this.#investigation = investigation;
	}

	/**
	 * The crashes, which hit several nodes at once, leave these disks. Returns `others` if the anomaly is about a missed change, and
	 * the changed run misses only other changes.
	 */
	async withDisks(disks: ReadonlyMap<DiskCrash, DiskRecords>): Promise<Effect | 'others'> {
		const last = [...disks.keys()].reduce((a, b) => (a.index > b.index ? a : b));
		const changed = await this.#repeat({
			kind: 'disks',
			disks: [...disks].map(([{ index }, records]) => ({ crash: index, records })),
		});
		const effect = this.#effectIn(changed, last, last.time);
		return changed && effect === 'stays' && this.#missesOnlyOthers(changed, last) ? 'others' : effect;
	}

	async withDisk(crash: DiskCrash, records: DiskRecords): Promise<Effect> {
		const effect = await this.withDisks(new Map([[crash, records]]));
		return effect === 'others' ? 'stays' : effect;
	}

	/** The crash waits until the node has sent its next answer, and loses no unsynced writes. */
	async withLaterCrash(crash: DiskCrash): Promise<Effect> {
		const changed = await this.#repeat({ kind: 'later-crash', crash: crash.index });
		const time = changed?.postponedCrashAt;
		return time === undefined ? 'unclear' : this.#effectIn(changed, crash, time);
	}

	/** Returns undefined for a run that cannot finish, for example because a later fault no longer finds its fault point. */
	async #repeat(change: DiskChange | LaterCrash): Promise<RunRecord | undefined> {
		if (this.#results.size >= repetitionsMax) throw new Error(`${repetitionsMax} repetitions did not single one out`);
		const { repeat, signal } = this.#investigation;
		try {
			const changed = await repeat.changed(change, signal);
			this.#results.add(changed);
			return changed;
		} catch (error) {
			if (signal.aborted) throw error;
			this.#results.add(error);
			return undefined;
		}
	}

	/** Both histories are equal until the crash, so an earlier change has the same index in them. */
	#missesOnlyOthers(changed: RunRecord, crash: DiskCrash): boolean {
		const { run, anomaly } = this.#investigation;
		const change = anomaly.missed?.change;
		if (change === undefined || run.history.operation(change).invokedAt > crash.time) return false;
		return signedFailures(changed).every(({ anomaly: { missed } }) => missed !== undefined && missed.change !== change);
	}

	/**
	 * The anomaly is gone only if its checker could decide, and nothing new has taken its place. An outage is also gone if
	 * the system works after this crash, and a later one brings it down.
	 *
	 * @param time when the crash was injected in the changed run
	 */
	#effectIn(changed: RunRecord | undefined, crash: DiskCrash, time: number): Effect {
		if (changed === undefined) return 'unclear';
		const { run, signature } = this.#investigation;
		const hasRecovered = isOutage(signature.type) && !worksAfter(run, crash.time) && worksAfter(changed, time);
		const others = signaturesOf(run).filter((one) => !isSameFailure(one, signature, 'family'));
		const isHarmless = (one: Signature): boolean =>
			others.some((old) => isSameFailure(old, one, 'family')) ||
			(hasRecovered && isOutage(one.type) && crashesAfter(changed, time));
		const failing = [
			...signaturesOf(changed).filter(({ checker }) => changed.verdict.checkers[checker]!.valid === false),
			...signedReviewItems(changed).flatMap((one) =>
				one.signature.behavior === signature.behavior ? one.signature : [],
			),
		];
		if (!failing.every(isHarmless)) return failsWithOtherError(run, changed) ? 'unclear' : 'stays';
		const { [signature.checker]: own, recovery, programs } = changed.verdict.checkers;
		return [own, recovery, programs].some((result) => result?.valid === 'unknown') ? 'unclear' : 'gone';
	}
}

/** Each of two damaged files may prevent a start. The one that the program reads second is not the cause of its error. */
function failsWithOtherError(...runs: readonly [RunRecord, RunRecord]): boolean {
	const [first, second] = runs.map((run) => signaturesOf(run).find(({ error }) => error !== undefined));
	return Boolean(first?.error && second?.error) && !isSameFailure(first, second, 'error');
}

function signaturesOf(run: RunRecord): readonly Signature[] {
	return signedAnomalies(run).map(({ signature }) => signature);
}

function worksAfter({ history }: RunRecord, time: number): boolean {
	return [...history.operations()].some(({ type, invokedAt }) => type === 'ok' && invokedAt > time);
}

function crashesAfter({ faults }: RunRecord, time: number): boolean {
	return faults.some(
		(event) => event.type === 'inject' && event.fault.kind === 'crash' && event.time > Math.max(0, time),
	);
}
