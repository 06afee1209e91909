import { changesSince, describeChanges } from '../../controller/identity/changes.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { type RunRecord, UsageError } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { measureTime } from '../../runtimes/shared/host/cpu-time.ts';
import { fewerClients } from './passes/clients.ts';
import { fewerFaults, fewerOperations } from './passes/events.ts';
import { fewerNodes } from './passes/nodes.ts';
import { keepProofObjects, recallRules } from './passes/objects.ts';
import { keepTheProof } from './passes/proof.ts';
import { simplerFaults } from './passes/simpler-faults.ts';
import { smallerValues } from './passes/values.ts';
import { addSettleTime, keepProofKeys, trimEnd, trimStart, trimToWindow } from './passes/window.ts';
import { reproOf } from './repro/repro.ts';
import { type Pass, search, untilFixedPoint } from './rounds.ts';
import type { ShrinkOptions, Shrunk } from './shrunk.ts';
import { type Candidate, sizeOfRun } from './trials/candidate.ts';
import { prefixClosedCheckers } from './trials/control-runs.ts';
import { extentOf } from './trials/extent.ts';
import { judgeRepeatedly } from './trials/judge-repeatedly.ts';
import { type AnomalyKind, chooseAnomaly } from './trials/kind.ts';
import { RunObjects } from './trials/objects.ts';
import { type Repetition, repeat, reproductionRateOf } from './trials/repeat.ts';
import { failuresIn, shortest, Trials } from './trials/trials.ts';

/** The fraction of the budget for the search. The rest is for measuring how often the smallest run fails. */
const searchShare = 0.7;
const confirmationsMin = 3;
const confirmationsMax = 20;

/**
 * Shrinks a run outside the simulation. A candidate is accepted if it fails twice in a few runs. At the end the
 * smallest one is repeated, and `share` counts its failures. The runs that selected it do not count, because they
 * would bias the result.
 */
export async function shrinkRepeated(
	run: RunRecord,
	{ registry, versions, runtime, signal }: RunEnvironment,
	options: ShrinkOptions,
): Promise<Shrunk> {
	const usedMs = measureTime();
	const { kind } = chooseAnomaly(run, options.anomaly);
	const objects = new RunObjects(run, registry);
	const first = objects.whole;
	const undisturbed = { registry, versions, runtime, checkers: [kind.checker] };
	const trial = { ...undisturbed, ...(signal && { signal }) };
	const trials = new Trials(first, shortest(failuresIn(run, kind)), judgeRepeatedly(kind, trial), trial, {
		budgetMs: options.budgetMs * searchShare,
		usedMs,
		nodeSecondsMax: Number.POSITIVE_INFINITY,
		triesSeeds: false,
	});
	trials.complete = (candidate) => objects.withoutOrphans(candidate);
	// Assumes the result of the control run, which would take too long here.
	trials.keepsFinalOperations = first.scenario.finalOperations.length > 0 && !prefixClosedCheckers.has(kind.checker);
	const ended = await search(() => untilFixedPoint(trials, (round) => passesOf(round, objects), options), signal);
	const smallest = { ...trials.best, timeMs: Math.max(1, Math.ceil(trials.best.scenario.endMs)) };
	const isOver = (): boolean => signal?.aborted === true || usedMs() > options.budgetMs;
	const repetitions = await confirm(smallest, kind, undisturbed, isOver);
	const shown = repetitions.findLast(({ shows }) => shows)?.run ?? trials.failure.record;
	if (shown === run) {
		throw notReproducedError(kind, repetitions, describeChanges(await changesSince(run.build, run.options, registry)));
	}
	const share = reproductionRateOf(repetitions);
	const extent = extentOf(trials.best !== first, ended);
	return {
		repro: await reproOf({ ...shown, options: smallest }, kind, extent, registry, share),
		run: shown,
		kind,
		before: sizeOfRun(first, run),
		after: sizeOfRun(smallest, shown),
		candidates: trials.count,
		// A candidate may have passed its few runs by chance.
		ended: ended === 'smallest' ? 'effort' : ended,
		extent,
		needsAllFaults: false,
		share,
		correctFails: false,
	};
}

/**
 * Repeats the run at least a few times, even without budget left: otherwise the failure rate would be unknown.
 */
function confirm(
	smallest: Candidate,
	kind: AnomalyKind,
	environment: RunEnvironment,
	isOver: () => boolean,
): Promise<readonly Repetition[]> {
	const isEnough = (runs: number): boolean => runs >= confirmationsMin && isOver();
	return repeat(smallest, environment, { times: confirmationsMax, kind, isEnough });
}

function notReproducedError(
	{ type }: AnomalyKind,
	{ length }: readonly Repetition[],
	changes: string | undefined,
): UsageError {
	return new UsageError(
		`The run did not reproduce \`${type}\` in ${countOf(length, 'repetition')} of its operations and faults. ` +
			(changes === undefined ? '' : `Since the run, ${changes}. `) +
			'Increase --budget, or use `replay --times` to see how often it fails',
	);
}

/**
 * Each step must be worth several runs in real time. So passes that shorten the runs come first, and times are not
 * rounded.
 */
function passesOf(round: number, objects: RunObjects): readonly Pass[] {
	const hasObjects = objects.whole.scenario.preparation !== undefined;
	const ofObjects: readonly Pass[] = [
		['time', trimEnd],
		['rules', (trials) => recallRules(trials, objects)],
		['operations', (trials) => keepProofObjects(trials, objects)],
	];
	const opening: readonly Pass[] = [
		['time', trimToWindow],
		['time', trimEnd],
		['time', addSettleTime],
		['time', trimStart],
		['operations', keepTheProof],
		['keys', keepProofKeys],
	];
	return [
		...(round > 0 ? [] : hasObjects ? ofObjects : opening),
		['faults', (trials) => fewerFaults(trials, 0)],
		['operations', (trials) => fewerOperations(trials, 0)],
		['nodes', (trials) => fewerNodes(trials, 0)],
		['clients', (trials) => fewerClients(trials, 0)],
		// Other values may be outside the learned rules.
		...(hasObjects ? [] : [['values', smallerValues] as const]),
		...(round === 0 ? [] : [['faults', simplerFaults] as const]),
	];
}
