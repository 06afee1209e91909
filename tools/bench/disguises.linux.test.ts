/** `FAULTLINE_BENCH_SAMPLE=all` tries every behaviour once, and `FAULTLINE_BENCH_SEEDS` draws other disguises. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { whyNoPython } from '../../harness/runtimes/simulation/linux/fixtures/python.ts';
import { chosenSeeds } from './behaviours.ts';
import { type Disguise, disguises } from './disguises.ts';
import * as falseAlarms from './false-alarms/run-behaviour.ts';
import * as missedFailures from './missed-failures/run-behaviour.ts';

const sampleSize = 6;

function casesOf<Behaviour extends { readonly name: string }>(all: readonly Behaviour[]) {
	const count = process.env['FAULTLINE_BENCH_SAMPLE'] === 'all' ? all.length : sampleSize;
	return chosenSeeds('1').flatMap((seed) => {
		const [chosen] = fc.sample(fc.shuffledSubarray([...all], { minLength: count, maxLength: count }), {
			seed,
			numRuns: 1,
		});
		const drawn = fc.sample(disguises, { seed, numRuns: count, unbiased: true });
		return chosen!.map((behaviour, index) => ({ name: behaviour.name, behaviour, seed, disguise: drawn[index]! }));
	});
}

describe('names, texts, the pace and timers do not decide', async () => {
	if (whyNoPython !== undefined) return it.skip(whyNoPython);

	it.each(casesOf(await missedFailures.behaviours()))('$name is reported, and not its correct form', async (trial) => {
		const broken = await missedFailures.runBehaviour({ ...trial, isFixed: false });
		const fixed = await missedFailures.runBehaviour({ ...trial, isFixed: true });
		expect(['invalid', 'to review'], explain(trial.disguise, broken)).toContain(broken.result);
		expect(['valid', 'to review'], explain(trial.disguise, fixed)).toContain(fixed.result);
	});

	it.each(casesOf(await falseAlarms.behaviours()))('$name is not accused', async (trial) => {
		const judged = await falseAlarms.runOnce({ ...trial, faults: { nemesis: 'crash,pause' }, time: '4s' });
		expect(['valid', 'to review', 'unknown'], explain(trial.disguise, judged)).toContain(judged.result);
	});
});

function explain(disguise: Disguise, { reason }: { readonly reason: string }): string {
	return `${JSON.stringify(disguise)}: ${reason}`;
}
