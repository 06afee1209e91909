import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import type { RunRecord } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { measureProcess } from '../../runtimes/shared/host/cpu-time.ts';
import { fewerClients } from './passes/clients.ts';
import { simplerDelays } from './passes/delays.ts';
import { fewerFaults, fewerOperations, tryFaultSubsets } from './passes/events.ts';
import { fewerNodes } from './passes/nodes.ts';
import { simplerFaults } from './passes/simpler-faults.ts';
import { simplerOperations } from './passes/simpler-operations.ts';
import { rounderTimes } from './passes/times.ts';
import { smallerValues } from './passes/values.ts';
import { addSettleTime, keepProofKeys, trimEnd, trimStart } from './passes/window.ts';
import { notRepeatedError, optionsOfBest, resultOf } from './result.ts';
import { type Pass, search, untilFixedPoint } from './rounds.ts';
import type { ShrinkOptions, Shrunk } from './shrunk.ts';
import { failsWithoutFaults, needsEveryOperation, needsFinalOperations } from './trials/control-runs.ts';
import { Deadline } from './trials/deadline.ts';
import { chooseAnomaly } from './trials/kind.ts';
import { candidateOf } from './trials/repeat.ts';
import { correctProgramFails, type Guard, judgeOnce, runAndJudge, Trials, trialEnvironment } from './trials/trials.ts';

/** About a minute of CPU time. */
const nodeSecondsMax = 60_000;

/**
 * Finds the smallest run that fails in the same way: fewest faults, operations, clients and nodes, in the shortest
 * time, with equal message delays. The result is deterministic, unless the budget ends the search.
 *
 * Throws a `UsageError` for a run that did not fail, or that does not fail again.
 */
export async function shrinkSimulation(
	run: RunRecord,
	environment: RunEnvironment,
	options: ShrinkOptions,
): Promise<Shrunk> {
	const usedMs = measureProcess();
	const { kind } = chooseAnomaly(run, options.anomaly);
	const first = candidateOf(run);
	const { signal, ...undisturbed } = trialEnvironment(environment, kind);
	// This run has a trace, because it is the result if there is no time for a smaller one.
	const traced = { ...undisturbed, runtime: createSimulation() };
	const failure = await runAndJudge(first, kind, { ...traced, ...(signal && { signal }) });
	if (failure === undefined) throw await notRepeatedError(run, kind, environment.registry);
	const { budgetMs } = options;
	using deadline = new Deadline(budgetMs, usedMs, signal);
	const trial = { ...undisturbed, signal: deadline.signal };
	const guards: Guard[] = [];
	const limits = { budgetMs, usedMs, nodeSecondsMax, triesSeeds: true };
	const trials = new Trials(first, failure, judgeOnce(kind, trial, guards), trial, limits);
	let correctFails = false;
	const ended = await search(async () => {
		trials.assertTimeLeft();
		correctFails = await correctProgramFails(first, trial);
		if (!correctFails) guards.push((candidate) => correctProgramFails(candidate, trial));
		if (await needsEveryOperation(first, trial)) guards.push((candidate) => failsWithoutFaults(candidate, trial));
		trials.keepsFinalOperations = await needsFinalOperations(first, kind, trial);
		return untilFixedPoint(trials, passesOf, options);
	}, deadline.signal);
	const record = trials.best === first ? failure.record : await runTest(optionsOfBest(trials), traced);
	return resultOf({ original: run, first, kind, trials, ended, correctFails }, record, environment.registry);
}

/** The first passes shorten the run, which makes the later ones faster. */
function passesOf(round: number): readonly Pass[] {
	const opening: readonly Pass[] = [
		['time', trimEnd],
		['time', addSettleTime],
		['keys', keepProofKeys],
		['time', trimStart],
	];
	return [...(round === 0 ? opening : []), ...reductionsOf(round)];
}

/** The fewer events are left, the more seeds are tried. */
function reductionsOf(round: number): readonly Pass[] {
	const seedCount = round === 0 ? 2 : 6 * round;
	const again: readonly Pass[] = [
		['time', trimEnd],
		['operations', (trials) => simplerOperations(trials, seedCount)],
	];
	return [
		...(round === 0 ? [] : again),
		['operations', (trials) => fewerOperations(trials, seedCount)],
		['faults', (trials) => fewerFaults(trials, seedCount)],
		...(round === 0 ? [] : [['faults', tryFaultSubsets] as const]),
		['nodes', (trials) => fewerNodes(trials, 4 * seedCount)],
		['delays', (trials) => simplerDelays(trials, 2 * seedCount)],
		['clients', (trials) => fewerClients(trials, seedCount)],
		['faults', simplerFaults],
		['time', (trials) => rounderTimes(trials, seedCount)],
		['values', smallerValues],
	];
}
