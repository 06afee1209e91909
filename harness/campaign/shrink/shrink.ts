import { RunCache } from '../../controller/execute/run-cache.ts';
import { littlePatience, type Patience } from '../../controller/plan/steps/step.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { changesSince, describeChanges } from '../../controller/store/identity/changes.ts';
import {
	type Registry,
	type RunRecord,
	reviewItemsOf,
	type Signature,
	traitsOf,
	UsageError,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { measureSimulation, measureTime, type Stopwatch } from '../../runtimes/shared/host/cpu-time.ts';
import { Deadline, TrialsEnded } from '../../runtimes/shared/host/deadline.ts';
import { forFastTrials, forLinuxPrograms, forRealTime, type Method, type ShrinkSubject } from './methods.ts';
import { type Repro, reproOf } from './repro/repro.ts';
import { type Candidate, outcomesOf, type Size, sizeOf, sizeOfRun, withOwnTime } from './trials/candidate.ts';
import { type EndReason, type Extent, extentOf } from './trials/extent.ts';
import { chooseFailure, failuresIn, type RunFailure, shortest } from './trials/failures.ts';
import { hasSlowTrials, runTraced, trialEnvironment } from './trials/judges.ts';
import { RunObjects } from './trials/objects.ts';
import { repeat, reproductionRateOf } from './trials/repeat.ts';
import type { ReproductionRate } from './trials/reproduction-rate.ts';
import { Trials } from './trials/trials.ts';

export interface ShrinkSearchOptions {
	/**
	 * After this time the smallest candidate so far is the result. In the simulation it counts CPU time, so that the
	 * result does not depend on host load. Other runtimes count wall-clock time.
	 */
	readonly budgetMs: number;
	/** The type of the anomaly or the name of the behavior to keep, if the run shows several; default: the first one. */
	readonly anomaly?: string | undefined;
	/** The result of an earlier search for this failure, if the run is its replay. */
	readonly earlier?: Repro | undefined;
	/** Called after each pass. */
	onProgress?(progress: ShrinkProgress): void;
}

export interface ShrinkProgress {
	readonly pass: string;
	readonly size: Size;
	readonly candidates: number;
}

export interface Shrunk {
	readonly repro: Repro;
	/** The run of the repro. */
	readonly run: RunRecord;
	readonly before: Size;
	readonly after: Size;
	/** The number of candidates tried. */
	readonly candidates: number;
	readonly ended: EndReason;
	readonly extent: Extent;
	/** The run was tried without each of its faults, and did not fail. Never set outside the simulation. */
	readonly needsAllFaults: boolean;
	/** Outside the simulation: how often the smallest run failed when it was repeated. */
	readonly share?: ReproductionRate;
	/** Mutants only: the correct program fails in the same run, so the checker or the workload may be wrong. */
	readonly correctFails: boolean;
}

/** The default time budget. */
export function defaultBudget({ options }: RunRecord, registry: Registry): string {
	return hasSlowTrials(options, registry) ? '5m' : '60s';
}

/**
 * Finds the smallest run that fails in the same way: fewest faults, operations, clients and nodes, in the shortest
 * time. The simulation runs each candidate once, and its result is deterministic unless the budget ends the search. The
 * other runtimes run a candidate several times, because each run may have a different result.
 *
 * Throws a `UsageError` for a run that did not fail, or that does not fail again.
 */
export async function shrink(
	original: RunRecord,
	environment: RunEnvironment,
	options: ShrinkSearchOptions,
): Promise<Shrunk> {
	const task = taskOf(original, environment, options);
	// Only the result gets the whole wait.
	for (const patience of new Set([patienceOf(task), undefined])) {
		const search = await searchSmallest(task, patience);
		const proof = await prove(task, search);
		if (failuresIn(proof.run, task.signature).length > 0) return resultOf(task, search, proof);
		if (search.trials.best === task.objects.whole) break;
	}
	throw await notReproducedError(task);
}

/** The wait for a node that never starts costs a dozen starts, and that for missing work minutes of virtual time. */
function patienceOf({ method, signature }: Task): Patience | undefined {
	if (method !== forLinuxPrograms) return undefined;
	if (signature.type === 'failed-start') return littlePatience;
	// A behavior to review may be the length of a wait.
	return signature.behavior === undefined ? { workWaitMs: 60_000 } : undefined;
}

interface Task {
	readonly original: RunRecord;
	readonly signature: Signature;
	readonly objects: RunObjects;
	/** For trials. */
	readonly environment: RunEnvironment;
	readonly signal: AbortSignal | undefined;
	readonly options: ShrinkSearchOptions;
	readonly method: (subject: ShrinkSubject) => Method;
	readonly isSimulated: boolean;
	/** Measures what counts against the budget. */
	readonly usedMs: Stopwatch;
}

function taskOf(run: RunRecord, given: RunEnvironment, options: ShrinkSearchOptions): Task {
	const { registry, versions, runtime, signal } = given;
	const isSimulated = traitsOf(run.options.runtime).deterministic;
	const usedMs = isSimulated ? measureSimulation() : measureTime();
	const signature = chooseFailure(run, options.anomaly);
	const original = withoutOtherBehaviors(run, signature);
	const method = !isSimulated
		? forRealTime
		: hasSlowTrials(original.options, registry)
			? forLinuxPrograms
			: forFastTrials;
	const objects = new RunObjects(original, registry);
	const simulated = trialEnvironment(
		{ registry, versions, runtime, cache: new RunCache(), ...(signal && { signal }) },
		signature,
	);
	const environment = isSimulated ? simulated : { ...simulated, runtime };
	return { original, signature, objects, environment, signal, options, method, isSimulated, usedMs };
}

/** Allows the other behaviors to review, so that the story of the result is about this one. */
function withoutOtherBehaviors(run: RunRecord, { behavior }: Signature): RunRecord {
	const open = reviewItemsOf(run.verdict).map((item) => item.behavior);
	if (behavior === undefined || !open.includes(behavior) || open.length === 1) return run;
	const allow = [...(run.options.allow ?? []), ...open.filter((other) => other !== behavior)];
	return { ...run, options: { ...run.options, allow } };
}

/** A search that has ended. */
interface Search {
	readonly trials: Trials;
	readonly ended: EndReason;
	readonly correctFails: boolean;
}

const roundsMax = 4;
/** Outside the simulation, the fraction of the budget for the search. The rest measures how often the result fails. */
const searchShare = 0.7;

async function searchSmallest(task: Task, patience: Patience | undefined): Promise<Search> {
	const { signature, objects, options, isSimulated, usedMs } = task;
	const failure = await firstFailure(task);
	const budgetMs = options.budgetMs * (isSimulated ? 1 : searchShare);
	// A run in real time is too expensive to be thrown away.
	using deadline = new Deadline(isSimulated ? budgetMs : Number.POSITIVE_INFINITY, usedMs, task.signal);
	const environment = { ...task.environment, signal: deadline.signal, patience };
	const method = task.method({ signature, objects, environment, expectFailures: (run) => expectFailures(task, run) });
	const trials = new Trials(objects, failure, method, environment, { budgetMs, usedMs });
	trials.onProgress = (pass) => options.onProgress?.({ pass, size: sizeOf(trials.best), candidates: trials.count });
	const ended = await reduce(trials, method).catch((error): EndReason => {
		if (error instanceof TrialsEnded) return error.reason;
		if (!deadline.signal.aborted) throw error;
		return deadline.signal.reason instanceof TrialsEnded ? deadline.signal.reason.reason : 'interrupted';
	});
	return { trials, ended, correctFails: method.mutant?.correctFails === true };
}

/** Repeats the passes until a round changes nothing, or until the limit of rounds. */
async function reduce(trials: Trials, method: Method): Promise<EndReason> {
	await method.open(trials);
	for (let round = 0; round < roundsMax; round++) {
		const before = JSON.stringify(trials.best);
		await trials.apply(method.passesOf(round, trials));
		if (JSON.stringify(trials.best) === before) return 'smallest';
	}
	return 'effort';
}

/** A fast run is repeated whatever the budget, and with a trace: it is the result if there is no time for a smaller one. */
async function firstFailure(task: Task): Promise<RunFailure> {
	const { original, signature, objects, method, environment } = task;
	if (method !== forFastTrials) return shortest(failuresIn(original, signature));
	const [first] = await expectFailures(task, await runTraced(objects.whole, environment));
	return first!;
}

async function expectFailures(task: Task, repetition: RunRecord | undefined): Promise<readonly RunFailure[]> {
	const failures = repetition === undefined ? [] : failuresIn(repetition, task.signature);
	if (failures.length === 0) throw await notReproducedError(task);
	return failures;
}

/** The run of the smallest candidate. */
type Proof = Pick<Shrunk, 'run' | 'share'>;

/** Repeats the smallest candidate. After an interruption its trial is the proof, if it has had one. */
async function prove(task: Task, search: Search): Promise<Proof> {
	const { best, failure } = search.trials;
	try {
		return task.isSimulated ? { run: await runTraced(best, task.environment) } : await runRepeatedly(task, search);
	} catch (error) {
		if (task.signal?.aborted !== true || failure.record === task.original) throw error;
		return { run: failure.record };
	}
}

const repetitionsMin = 3;
const repetitionsMax = 20;

/**
 * Measures how often the smallest run fails, a few times even without budget left. The runs that selected it do not
 * count, because they would bias the result.
 */
async function runRepeatedly(task: Task, { trials }: Search): Promise<Proof> {
	const { original, signature, options, usedMs } = task;
	const isEnough = ({ runs }: ReproductionRate): boolean => runs >= repetitionsMin && usedMs() > options.budgetMs;
	const repetitions = await repeat(withOwnTime(trials.best), task.environment, {
		times: repetitionsMax,
		signature,
		isEnough,
	});
	const run = repetitions.findLast(({ shows }) => shows)?.run ?? trials.failure.record;
	if (run === original) task.signal?.throwIfAborted();
	if (run === original) throw await notReproducedError(task, repetitions.length);
	return { run, share: reproductionRateOf(repetitions) };
}

async function resultOf(task: Task, { trials, ended, correctFails }: Search, { run, share }: Proof): Promise<Shrunk> {
	const { original, signature, objects, environment, isSimulated } = task;
	const options = withOwnTime(trials.best);
	const extent = extentOf(trials.best !== objects.whole, ended, task.options.earlier);
	// Outside the simulation, a candidate may have passed its few runs by chance.
	const minimal = !isSimulated ? 'effort' : isBare(options, run, signature) ? 'smallest' : 'irreducible';
	// A run that learns needs its idle crashes only as evidence.
	const hasLearned = options.scenario.preparation?.some(({ value }) => value === null) === true;
	return {
		repro: await reproOf({ ...run, options }, signature, extent, environment.registry, share),
		run,
		before: sizeOfRun(objects.whole, original),
		after: sizeOfRun(options, run),
		candidates: trials.count,
		ended: ended === 'smallest' ? minimal : ended,
		extent,
		needsAllFaults: isSimulated && ended === 'smallest' && !hasLearned,
		...(share && { share }),
		correctFails,
	};
}

/** The length of the proof of a lost write, a stale read or a race between two changes. */
const proofMax = 3;

/**
 * Whether a run has nothing but a short proof, the creation of its object, and one cause: a fault or a racing operation. Any other run
 * may have a smaller form that no removal of a single event leads to.
 */
function isBare(candidate: Candidate, record: RunRecord, signature: Signature): boolean {
	const [proof = []] = failuresIn(record, signature).map(({ anomaly }) => anomaly.operations);
	const all = outcomesOf(candidate, record);
	const outcomes = all.filter((one) => one !== all.find(({ planned }) => planned.creates !== undefined));
	const others = outcomes.filter(({ invoked }) => !proof.includes(invoked)).length + candidate.scenario.faults.length;
	return others <= 1 && outcomes.length <= proofMax;
}

/** @param repetitions their number, outside the simulation */
async function notReproducedError(
	{ original, signature: { type }, environment }: Task,
	repetitions?: number,
): Promise<UsageError> {
	const changes = describeChanges(await changesSince(original.build, original.options, environment.registry));
	if (repetitions === undefined)
		return new UsageError(
			`The run does not reproduce \`${type}\` when its operations and faults are repeated individually. ` +
				(changes === undefined
					? 'If `replay` reproduces it, it needs the timing of the whole run. Otherwise, Faultline or the system has changed'
					: `Since the run, ${changes}`),
		);
	return new UsageError(
		`The run did not reproduce \`${type}\` in ${countOf(repetitions, 'repetition')} of its operations and faults. ` +
			(changes === undefined ? '' : `Since the run, ${changes}. `) +
			'Increase --budget, or use `replay --times` to see how often it fails',
	);
}
