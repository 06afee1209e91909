import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { contactsOf, type RunRecord, type Signature } from '../../model/index.ts';
import { hasStalls } from './guesses/guesses.ts';
import { confirmAlone } from './passes/alone.ts';
import { simplerDelays } from './passes/delays.ts';
import { fewerFaults, fewerOperations, tryFaultSubsets } from './passes/events.ts';
import { guessFromProof } from './passes/guess.ts';
import { fewerNodes } from './passes/nodes.ts';
import { keepProofObjects, keepProofWindow, keepSuspects, keepTheProof, recallRules } from './passes/objects.ts';
import { keepLastFault } from './passes/obvious.ts';
import { fewerClients, simplerOperations, smallerValues } from './passes/operations.ts';
import { milderFaults, simplerFaults } from './passes/simpler-faults.ts';
import { rounderTimes } from './passes/times.ts';
import { addSettleTime, keepProofKeys, trimEnd, trimStart, trimToWindow } from './passes/window.ts';
import { eventCountOf, isSmall } from './trials/candidate.ts';
import {
	failsWithoutFaults,
	MutantGuard,
	missingOperationsGuard,
	needsEveryOperation,
	needsFinalOperations,
	prefixClosedCheckers,
} from './trials/control-runs.ts';
import { type RunFailure, shortest } from './trials/failures.ts';
import { type Guard, judgeOnce, judgeRepeatedly, runsOfPrograms } from './trials/judges.ts';
import type { RunObjects } from './trials/objects.ts';
import type { Pass, TrialRules, Trials } from './trials/trials.ts';

/** The failure to shrink. */
export interface ShrinkSubject {
	readonly signature: Signature;
	readonly objects: RunObjects;
	/** For trials. In the simulation its signal aborts when the budget ends. */
	readonly environment: RunEnvironment;
	/** Returns the failures in a repetition of the whole run. Rejects if there is none. */
	expectFailures(repetition: RunRecord | undefined): Promise<readonly RunFailure[]>;
}

/** How to shrink one kind of run. The kinds differ in what a trial costs, and in whether its result depends on chance. */
export interface Method extends TrialRules {
	/** The steps before the first round. */
	open(trials: Trials): Promise<void>;
	passesOf(round: number, trials: Trials): readonly Pass[];
	readonly mutant?: MutantGuard;
}

/** For nodes that run in this process. A trial takes milliseconds, so it tries every pass, and many seeds. */
export function forFastTrials({ signature, objects, environment }: ShrinkSubject): Method {
	const { whole } = objects;
	const mutant = new MutantGuard(whole, environment);
	const guards: Guard[] = [mutant.rejects];
	return {
		judge: judgeOnce(signature, environment, guards),
		// About a minute of CPU time.
		nodeSecondsMax: 60_000,
		seedStep: 1,
		mutant,
		async open(trials) {
			trials.assertTimeLeft();
			await mutant.checkWholeRun();
			if (await needsEveryOperation(whole, environment)) guards.push((one) => failsWithoutFaults(one, environment));
			trials.keepsFinalOperations = await needsFinalOperations(whole, signature, environment);
			await trials.apply([lastFaultAlone(objects)]);
		},
		passesOf: fastPasses,
	};
}

/** The first passes shorten the run, which makes the later ones faster. The fewer events are left, the more seeds are tried. */
function fastPasses(round: number): readonly Pass[] {
	const seedCount = round === 0 ? 2 : 6 * round;
	const first: readonly Pass[] = [
		['time', addSettleTime],
		['keys', keepProofKeys],
		['time', trimStart],
	];
	const later: readonly Pass[] = [['operations', (trials) => simplerOperations(trials, seedCount)]];
	return [
		['time', trimEnd],
		...(round === 0 ? first : later),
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

/** The number of guesses: the likely ones, all before the whole run is reduced, and after each reduction that leaves many events. */
const guessesMax = { likely: 12, first: 40, later: 80 } as const;
/** The events of a typical cause: a creation, two changes or a change and a fault, and a read, with one to spare. */
const fewEvents = 5;

/**
 * For Linux programs in the simulation. Each trial starts the programs, and the whole run may take a minute. So the search
 * begins with small runs that it builds from the proof, and repeats the whole run only if none of them fails.
 */
export function forLinuxPrograms({ signature, objects, environment, expectFailures }: ShrinkSubject): Method {
	const { whole } = objects;
	const { workload, program, nodes } = prepareTest(whole, environment.registry, environment.runtime);
	const needsOperations =
		!prefixClosedCheckers.has(signature.checker) &&
		workload.checkers.some(({ checker }) => checker === signature.checker);
	const run = runsOfPrograms(whole, environment);
	const mutant = new MutantGuard(whole, environment);
	const isGuarded = needsOperations && whole.scenario.faults.length > 0;
	const guards = [mutant.rejects, ...(isGuarded ? [missingOperationsGuard(whole, run, environment)] : [])];
	const contactCount = contactsOf(program, nodes).length;
	const guess = (limit: number): Pass => [
		'proof',
		(trials) => guessFromProof(trials, { objects, contactCount, guessesMax: limit }),
	];
	return {
		judge: judgeOnce(signature, environment, guards, run),
		run,
		seedStep: hasStalls(whole.seed) ? 4 : 1,
		mutant,
		async open(trials) {
			trials.keepsFinalOperations = needsOperations && whole.scenario.finalOperations.length > 0;
			await trials.apply([lastFaultAlone(objects)]);
			if (trials.best === whole) await trials.apply([guess(isSmall(whole) ? fewEvents : guessesMax.likely)]);
			if (trials.best !== whole) return;
			await trials.apply([['faults', (one) => confirmAlone(one, objects)]]);
			const confirmed = trials.best;
			const window: Pass = ['operations', (one) => keepProofWindow(one, objects)];
			for (const pass of isSmall(whole) ? [] : [window, guess(guessesMax.first)]) {
				await trials.apply([pass]);
				if (trials.best !== confirmed) return;
			}
			if (confirmed === whole) trials.failure = shortest(await expectFailures(await run(whole)));
			await trials.apply(cutsOfWholeRun(objects));
		},
		passesOf(round, { best }) {
			// The final operations count as one read.
			const isStuck =
				round > 0 && eventCountOf(best) - Math.max(0, best.scenario.finalOperations.length - 1) > fewEvents;
			const seedCount = isStuck ? 2 : 0;
			return [
				...(isStuck ? [guess(guessesMax.later)] : []),
				['faults', (trials) => fewerFaults(trials, seedCount)],
				['operations', (trials) => fewerOperations(trials, seedCount, eventCountOf(trials.best) <= fewEvents)],
				['faults', milderFaults],
				['nodes', (trials) => fewerNodes(trials, 0)],
			];
		},
	};
}

function lastFaultAlone(objects: RunObjects): Pass {
	return ['faults', (trials) => keepLastFault(trials, objects)];
}

/** Each step removes much at once, and makes the later trials faster. */
function cutsOfWholeRun(objects: RunObjects): readonly Pass[] {
	const { preparation, operations } = objects.whole.scenario;
	// If the servers never came up, the run has no operations and no times to reduce.
	if (operations.length === 0) return [];
	return [
		['time', trimEnd],
		['time', addSettleTime],
		['rules', (trials) => recallRules(trials, objects)],
		['faults', (trials) => keepSuspects(trials, objects)],
		['operations', (trials) => keepProofObjects(trials, objects)],
		...(preparation === undefined ? [['time', trimStart] as const] : []),
	];
}

/** For runs outside the simulation. A candidate is accepted if it fails twice in a few runs. */
export function forRealTime({ signature, objects, environment }: ShrinkSubject): Method {
	return {
		judge: judgeRepeatedly(signature, environment),
		async open(trials) {
			// Assumes the result of the control run, which would take too long here.
			trials.keepsFinalOperations =
				objects.whole.scenario.finalOperations.length > 0 && !prefixClosedCheckers.has(signature.checker);
			await trials.apply([lastFaultAlone(objects)]);
		},
		passesOf: (round) => realTimePasses(round, objects),
	};
}

/**
 * Each step must be worth several runs in real time. So passes that shorten the runs come first, and times are not
 * rounded.
 */
function realTimePasses(round: number, objects: RunObjects): readonly Pass[] {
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
