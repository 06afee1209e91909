import { expect, test } from 'vitest';
import { defaultTestOptions, type EffectKind, type FaultPointCall, type TestOptions } from '../../model/index.ts';
import { type BatchPlan, planBatch } from './batches.ts';
import type { Recording } from './recording.ts';
import { opportunitiesOf, type RecordedCall } from './trials.ts';

const options: TestOptions = {
	...defaultTestOptions,
	system: 'store',
	workload: 'set',
	nemeses: [],
	mutant: null,
	nodeCount: 1,
	seed: '1',
};
const everyKind: readonly EffectKind[] = ['kill', 'power-failure', 'error'];

/** Appends to 12 files, 40 times each. Only the 33rd append crosses a page. The last recording also renames a file. */
function recordingOf(number: number): Recording {
	const calls: RecordedCall[] = [];
	const add = (call: FaultPointCall, target: string, occurrence: number): void => {
		const outcomes = occurrence === 33 ? (['lost', 'last-page'] as const) : (['lost'] as const);
		const details = { stack: [], outcomes, errors: [call === 'sync' ? 'EIO' : 'ENOSPC'] } as const;
		calls.push({ index: calls.length, node: 'n1', at: { phase: 'serving', call, target, occurrence }, details });
	};
	for (let occurrence = 1; occurrence <= 40; occurrence++)
		for (const target of 'abcdefghijkl') for (const call of ['write', 'sync'] as const) add(call, target, occurrence);
	if (number === 3) add('rename', 'rare', 1);
	return {
		options: { ...options, seed: String(number + 1) },
		result: { kind: 'valid' },
		startNanos: 0,
		visits: calls.length,
		calls,
		infrastructure: [],
	};
}

async function allBatches(kinds: readonly EffectKind[]): Promise<readonly BatchPlan[]> {
	const recordings = [0, 1, 2, 3].map(recordingOf);
	const batches: BatchPlan[] = [];
	for (;;) {
		const batch = await planBatch(batches.length, kinds, async (number) => recordings[number]!);
		if (batch === undefined) return batches;
		batches.push(batch);
	}
}

const namesOf = (batches: readonly BatchPlan[]): readonly string[] =>
	batches.flatMap(({ recording, trial, crashGroup }) => {
		if (trial === undefined) return [];
		const {
			call: { at },
			effect,
		} = trial;
		const whole = effect === 'kill' && crashGroup === undefined ? 'whole ' : '';
		return `${whole}${recording.options.seed} ${at.call} ${at.target} ${at.occurrence} ${effect}`;
	});

test('the batches try each effect at each fault point of any recording, and no trial twice', async () => {
	const batches = await allBatches(everyKind);
	const names = namesOf(batches);
	expect(new Set(names).size).toBe(names.length);
	expect(names).toEqual(
		expect.arrayContaining([
			'1 write a 40 kill',
			'whole 1 write a 40 kill',
			'whole 4 rename rare 1 kill',
			'1 write l 33 last-page',
			'1 sync c 33 EIO',
			'4 rename rare 1 ENOSPC',
		]),
	);
	const tried = new Set(names.map((name) => name.replace(/whole |\d+ /g, '')));
	const discovered = batches.flatMap(({ trial, recording }) =>
		trial ? [] : opportunitiesOf(recording.calls, everyKind),
	);
	expect(
		new Set(discovered.map(({ calls: [call], effect }) => `${call!.at.call} ${call!.at.target} ${effect}`)),
	).toEqual(tried);
});

test('a test without power failures gets neither them nor failed syncs', async () => {
	const effects = new Set(namesOf(await allBatches(['kill', 'error'])).map((name) => name.split(' ').at(-1)));
	expect(effects).toEqual(new Set(['kill', 'ENOSPC']));
});

test('the first batch only makes the first recording', async () => {
	const asked = new Set<number>();
	const plan = await planBatch(0, everyKind, async (number) => {
		asked.add(number);
		return recordingOf(number);
	});
	expect([[...asked], plan!.trial]).toEqual([[0], undefined]);
});

test('each kind of fault comes early, and no fault is repeated before all have been tried', async () => {
	const names = namesOf(await allBatches(everyKind));
	expect(names.slice(0, 3).map((name) => name.split(' ').at(-1))).toEqual(['last-page', 'EIO', 'kill']);
	const faults = names.map((name) => name.replace(/whole |\d+ /g, ''));
	const { size } = new Set(faults);
	expect(new Set(faults.slice(0, size)).size).toBe(size);
});

test('5,000 fault points are planned once, and only a few of their states are collected together', async () => {
	const {
		calls: [call],
		...rest
	} = recordingOf(0);
	const calls = Array.from({ length: 5_000 }, (_, index) => ({
		...call!,
		index,
		at: { ...call!.at, target: `f${index}` },
	}));
	const recording = { ...rest, calls };
	const [first, second] = await Promise.all([1, 2].map((index) => planBatch(index, everyKind, async () => recording)));
	expect(first!.crashGroup).toBe(second!.crashGroup);
	expect(first!.crashGroup).toHaveLength(256);
});

test("the trials of the user's programs come before those of their database", async () => {
	const plain = recordingOf(0);
	const calls = plain.calls.map((call) => ({ ...call, node: call.at.target === 'l' ? 'api' : 'db' }));
	const recording = { ...plain, calls, infrastructure: ['db'] };
	const nodes = [];
	for (const index of [1, 2, 3])
		nodes.push((await planBatch(index, ['kill'], async () => recording))?.trial?.call.node);
	expect(nodes).toEqual(['api', 'api', 'db']);
});
