import { join } from 'node:path';
import { programsMs } from '../../harness/runtimes/shared/host/cpu-time.ts';
import { chosenBehaviours, chosenSeeds, countResults, type Judged } from './behaviours.ts';
import type { Measurement } from './measurement.ts';
import { behaviours, type MissedFailureTrial, mistakeOf, runBehaviour } from './missed-failures/run-behaviour.ts';

const folder = process.env['FAULTLINE_BENCH_OUT'];

type Run = MissedFailureTrial & Judged;

/** Broken services that try to pass. Fails unless each gets its verdict for the right reason, and its correct form is valid. */
export async function* bench(): AsyncGenerator<Measurement> {
	const chosen = chosenBehaviours(await behaviours());
	const all: Run[] = [];
	for (const behaviour of chosen) {
		const runs: Run[] = [];
		const before = cpuSeconds();
		for (const seed of chosenSeeds('1'))
			for (const isFixed of [false, true]) {
				const out = folder && join(folder, `${behaviour.name}-${isFixed ? 'fixed' : 'broken'}-${seed}`);
				const trial = { behaviour, isFixed, seed, out };
				runs.push({ ...trial, ...(await runBehaviour(trial)) });
			}
		all.push(...runs);
		yield {
			...counts(`missed-failures/${behaviour.name}`, runs),
			expected: behaviour.verdict,
			cpuSeconds: Number((cpuSeconds() - before).toFixed(1)),
			failures: failuresOf(runs),
		};
	}
	const failures = failuresOf(all).length;
	yield { ...counts('missed-failures/all', all), behaviours: chosen.length, failures };
	if (failures > 0) process.exitCode = 1;
}

function counts(bench: string, runs: readonly Run[]): Measurement {
	const results = countResults(runs.filter(({ isFixed }) => !isFixed));
	const fixedValid = runs.filter(({ isFixed, result }) => isFixed && result === 'valid').length;
	return { bench, value: results.valid, unit: 'missed', ...results, fixedValid };
}

function failuresOf(runs: readonly Run[]): string[] {
	return runs.flatMap((run) => {
		const mistake = mistakeOf(run, run);
		return mistake === undefined ? [] : `seed ${run.seed}, ${run.isFixed ? 'fixed' : 'broken'}: ${mistake}`;
	});
}

/** The CPU time of this process and of the programs that it has simulated. */
function cpuSeconds(): number {
	const { user, system } = process.cpuUsage();
	return (user + system) / 1e6 + programsMs() / 1000;
}
