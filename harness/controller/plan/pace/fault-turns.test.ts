import { expect, it } from 'vitest';
import { crashOne } from '../../../../nemeses/crash.ts';
import { faultPointKill } from '../../../../nemeses/fault-point.ts';
import { pauseOne } from '../../../../nemeses/pause.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { FaultTurns, type FaultWorth } from './fault-turns.ts';
import { ClientProgress } from './progress.ts';
import { RunSize } from './run-size.ts';

const scale = { span: 1e9, patience: 250e6, beat: 20e6, burst: 10, burstGap: 1e6, meanGap: 5e6 };

/** The share of the waits for a call that take such a fault after this many successes. */
function acceptedShare(worth: FaultWorth, successes: number): number {
	const answers = Array.from({ length: 200 }, (_, seed) => {
		const random = createRandom(String(seed), 'turns');
		const progress = new ClientProgress(() => 'n1');
		const turns = new FaultTurns(
			[faultPointKill],
			{ from: 0, until: 1e9, fromShare: 0 },
			scale,
			progress,
			random,
			() => undefined,
		);
		const context = { time: 0, processes: [], freeProcesses: [], concurrency: 1, random };
		for (const type of ['invoke', 'ok'] as const)
			turns.update(context, { time: 0, process: 'nemesis', type, f: 'inject', value: faultPointKill.name });
		for (let i = 0; i < successes; i++) progress.onEvent({ time: 0, process: 0, type: 'ok', f: 'write', value: i });
		return turns.accepts(worth);
	});
	return answers.filter(Boolean).length / answers.length;
}

it('takes an untried fault at once, and mostly lets a tried one wait for a burst', () => {
	expect(acceptedShare('untried', 0)).toBe(1);
	expect(acceptedShare('tried', 9)).toBeLessThan(0.4);
	expect(acceptedShare('tried', 10)).toBe(1);
});

it("leaves most turns to the user's programs, and some to their database", () => {
	expect(acceptedShare('infrastructure', 100)).toBeLessThan(0.4);
	expect(acceptedShare('infrastructure', 0)).toBeGreaterThan(0.1);
});

/** The nemeses that come first in some seed, if the start has taken 1,000 units of work. */
function firstNemeses(workSinceStart: number): ReadonlySet<unknown> {
	const nemeses = [crashOne, pauseOne];
	const firsts = Array.from({ length: 20 }, (_, seed) => {
		let work = 1000;
		const size = new RunSize(10_000, 1, { work: () => work, lacksFault: () => false });
		size.begin();
		work += workSinceStart;
		const random = createRandom(String(seed), 'turns');
		const period = { from: 0, until: 10e9, fromShare: 0 };
		const turns = new FaultTurns(nemeses, period, scale, new ClientProgress(() => 'n1'), random, () => size);
		const next = turns.next({ time: 1e9, processes: ['nemesis'], freeProcesses: ['nemesis'], concurrency: 1, random });
		return next.type === 'operation' ? next.operation.invocation.value : undefined;
	});
	return new Set(firsts);
}

it('lets a restart wait until the run has done as much work as a start', () => {
	expect(firstNemeses(999)).toEqual(new Set(['pause-one']));
	expect(firstNemeses(1000)).toEqual(new Set(['crash-one', 'pause-one']));
});
