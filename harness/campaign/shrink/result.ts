import { changesSince, describeChanges } from '../../controller/identity/changes.ts';
import { type Registry, type RunRecord, UsageError } from '../../model/index.ts';
import { reproOf } from './repro/repro.ts';
import type { Shrunk } from './shrunk.ts';
import { type Candidate, sizeOfRun } from './trials/candidate.ts';
import { type EndReason, extentOf } from './trials/extent.ts';
import type { AnomalyKind } from './trials/kind.ts';
import { outcomesOf } from './trials/outcomes.ts';
import { failuresIn, type Trials } from './trials/trials.ts';

/** A search in the simulation that has ended. */
export interface EndedSearch {
	readonly original: RunRecord;
	readonly first: Candidate;
	readonly kind: AnomalyKind;
	readonly trials: Trials;
	readonly ended: EndReason;
	readonly correctFails: boolean;
}

/** The options of the smallest run. */
export function optionsOfBest({ best }: Trials): Candidate {
	return { ...best, timeMs: Math.max(1, Math.ceil(best.scenario.endMs)) };
}

/** @param record the run of the best candidate, with its story */
export async function resultOf(search: EndedSearch, record: RunRecord, registry: Registry): Promise<Shrunk> {
	const { original, first, kind, trials, ended, correctFails } = search;
	const options = optionsOfBest(trials);
	const run = { ...record, options };
	const extent = extentOf(trials.best !== first, ended);
	const hasLearned = options.scenario.preparation?.some(({ value }) => value === null) === true;
	return {
		repro: await reproOf(run, kind, extent, registry),
		run,
		kind,
		before: sizeOfRun(first, original),
		after: sizeOfRun(options, run),
		candidates: trials.count,
		ended: ended === 'smallest' && !isBare(options, run, kind) ? 'irreducible' : ended,
		extent,
		// A run that learns needs its idle crashes only as evidence.
		needsAllFaults: ended === 'smallest' && !hasLearned,
		correctFails,
	};
}

/** The length of the proof of a lost write, a stale read or a race between two changes. */
const proofMax = 3;

/**
 * Whether a run has nothing but a short proof, the creation of its object, and one cause: a fault or a racing operation. Any other run
 * may have a smaller form that no removal of a single event leads to.
 */
function isBare(candidate: Candidate, record: RunRecord, kind: AnomalyKind): boolean {
	const [proof = []] = failuresIn(record, kind).map(({ anomaly }) => anomaly.operations);
	const all = outcomesOf(candidate, record);
	const outcomes = all.filter((one) => one !== all.find(({ planned }) => planned.creates !== undefined));
	const others = outcomes.filter(({ invoked }) => !proof.includes(invoked)).length + candidate.scenario.faults.length;
	return others <= 1 && outcomes.length <= proofMax;
}

export async function notRepeatedError(run: RunRecord, { type }: AnomalyKind, registry: Registry): Promise<UsageError> {
	const changes = describeChanges(await changesSince(run.build, run.options, registry));
	return new UsageError(
		`The run does not reproduce \`${type}\` when its operations and faults are repeated individually. ` +
			(changes === undefined
				? 'Was it recorded with another version of Faultline, or of the system?'
				: `Since the run, ${changes}`),
	);
}
