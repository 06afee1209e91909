/**
 * The order of the trials of a test. A batch is one recording or one trial, so that other searches never wait long for their turn.
 *
 * 1. What has not been tried comes first: each fault at each fault point, in the first recording and then where the others add one.
 * 2. Many bugs need a certain history as well as a fault point, so faults are repeated at other calls and in other recordings.
 * 3. Each kill gets a whole run, because it leaves more than a disk state has: files in /tmp, FIFOs, timestamps.
 *
 * `TrialRounds` chooses and orders the trials of a round.
 */
import type { EffectKind } from '../../model/index.ts';
import type { Recording } from './recording.ts';
import { type Round, TrialRounds } from './rounds.ts';
import { isCrash, type Trial } from './trials.ts';

/** What a batch does. */
export interface BatchPlan {
	readonly recording: Recording;
	/** Absent if the batch only makes the recording. */
	readonly trial?: Trial;
	/** Set if the trial needs only the recovery from its disk state: the trials whose states are collected with it. */
	readonly crashGroup?: readonly Trial[];
}

const recordings = [0, 1, 2, 3];
const rounds: readonly Round[] = [
	...recordings.map((recording): Round => ({ recording, faults: 'untried', calls: 'best' })),
	{ recording: 1, faults: 'basic', calls: 'best' },
	{ recording: 0, faults: 'basic', calls: 5 },
	{ recording: 2, faults: 'not-at-reads', calls: 'first' },
	...recordings.map((recording): Round => ({ recording, faults: 'whole-kills', calls: 'best' })),
];

/** This many disk states are in memory together. One repetition of the recording collects them. */
const crashGroupSize = 256;

/** By the first recording and the kinds of faults. */
const plans = new WeakMap<Recording, Map<string, Plan>>();

/**
 * Returns undefined if earlier batches have all trials.
 *
 * @param recordingOf returns the recording with this number, from 0. Later ones are only requested for later batches
 */
export async function planBatch(
	index: number,
	kinds: readonly EffectKind[],
	recordingOf: (number: number) => Promise<Recording>,
): Promise<BatchPlan | undefined> {
	const first = await recordingOf(0);
	const known = plans.get(first) ?? new Map<string, Plan>();
	const plan = known.get(kinds.join()) ?? new Plan(kinds);
	plans.set(first, known.set(kinds.join(), plan));
	let left = index;
	for (const round of rounds) {
		const recording = await recordingOf(round.recording);
		const batches = plan.batchesOf(round, recording);
		if (left < batches.length) return { recording, ...batches[left] };
		left -= batches.length;
	}
	return undefined;
}

type Batches = readonly Omit<BatchPlan, 'recording'>[];

class Plan {
	readonly #rounds: TrialRounds;
	readonly #batches = new Map<Round, Batches>();

	constructor(kinds: readonly EffectKind[]) {
		this.#rounds = new TrialRounds(kinds);
	}

	/** Ask for the rounds in their order. */
	batchesOf(round: Round, recording: Recording): Batches {
		if (!this.#batches.has(round)) {
			const { result, options, calls, infrastructure } = recording;
			// In a cluster, each trial has had a whole run.
			const isDone = round.faults === 'whole-kills' && options.nodeCount > 1;
			const trials = result.kind === 'undecided' || isDone ? [] : this.#rounds.trialsOf(round, calls, infrastructure);
			// A disk state does not show what a program does after an error, or what its peers do.
			const hasStates = round.faults !== 'whole-kills' && options.nodeCount === 1;
			const crashGroups = crashGroupsOf(hasStates ? trials.filter(({ effect }) => isCrash(effect)) : []);
			const batches = trials.map((trial) => ({
				trial,
				...(crashGroups.has(trial) && { crashGroup: crashGroups.get(trial)! }),
			}));
			this.#batches.set(round, round.faults === 'untried' ? [{}, ...batches] : batches);
		}
		return this.#batches.get(round)!;
	}
}

function crashGroupsOf(trials: readonly Trial[]): ReadonlyMap<Trial, readonly Trial[]> {
	const crashGroups = new Map<Trial, readonly Trial[]>();
	for (let start = 0; start < trials.length; start += crashGroupSize) {
		const crashGroup = trials.slice(start, start + crashGroupSize);
		for (const trial of crashGroup) crashGroups.set(trial, crashGroup);
	}
	return crashGroups;
}
