import { chosenBehaviours, chosenSeeds, countResults } from './behaviours.ts';
import {
	type BehaviourOutcome,
	behaviours,
	type CorrectBehaviour,
	defaultFaults,
	type FalseAlarmTrial,
	runBehaviour,
} from './false-alarms/run-behaviour.ts';
import type { Measurement } from './measurement.ts';

const nemeses = process.env['FAULTLINE_BENCH_NEMESES'];
const time = process.env['FAULTLINE_BENCH_TIME'];

type Run = FalseAlarmTrial & BehaviourOutcome;

/** Correct services, tested without code. Fails unless each run is valid, at once or after its acceptances, and tests an operation. */
export async function* bench(): AsyncGenerator<Measurement> {
	const chosen = chosenBehaviours(await behaviours());
	const all: Run[] = [];
	for (const behaviour of chosen) {
		const runs: Run[] = [];
		for (const trial of trialsOf(behaviour)) runs.push({ ...trial, ...(await runBehaviour(trial)) });
		all.push(...runs);
		yield { ...counts(`false-alarms/${behaviour.name}`, runs), ...details(runs) };
	}
	const toReview = new Set(all.filter(({ result }) => result === 'to review').map(({ behaviour }) => behaviour));
	yield { ...counts('false-alarms/all', all), behaviours: chosen.length, behavioursToReview: toReview.size };
	if (all.some(({ failure }) => failure !== undefined)) process.exitCode = 1;
}

/** By default, seeds take turns with the default faults. A behaviour's own schedule is added to each seed. */
function trialsOf(behaviour: CorrectBehaviour): FalseAlarmTrial[] {
	const own = behaviour.schedule === undefined ? [] : [{ schedule: behaviour.schedule }];
	return chosenSeeds('1..10').flatMap((seed) => {
		const inTurn = defaultFaults.at((seed - 1) % defaultFaults.length) ?? 'none';
		const usual = (nemeses === 'all' ? defaultFaults : [nemeses ?? inTurn]).map((nemesis) => ({ nemesis }));
		return [...usual, ...own].map((faults) => ({ behaviour, seed, faults, time }));
	});
}

function counts(bench: string, runs: readonly Run[]): Measurement {
	const results = countResults(runs);
	const untested = runs.filter(({ result, tested }) => result !== 'error' && tested === 0).length;
	return { bench, value: results.invalid, unit: 'accused', ...results, untested };
}

/** The operations of the run that tested the fewest, and each run that fails the benchmark. */
function details(runs: readonly Run[]) {
	const [least] = runs.filter(({ result }) => result !== 'error').sort((a, b) => a.tested - b.tested);
	return {
		tested: least?.tested ?? 0,
		operations: least?.operations ?? 0,
		acceptances: [...new Set(runs.flatMap(({ toReview }) => toReview))],
		failures: runs.flatMap(({ seed, faults, failure }) =>
			failure === undefined ? [] : `seed ${seed}, ${Object.values(faults).join()}: ${failure}`,
		),
	};
}
