import { expect, it } from 'vitest';
import { type FaultEvent, History, type JsonValue } from '../../harness/model/index.ts';
import { inventory } from './inventory.ts';

type Step = readonly [f: string, value: JsonValue, type?: 'ok' | 'fail' | 'info'];

function check(...steps: readonly Step[]) {
	return checkWithFaults([], steps);
}

/** The time of a step is its index. */
async function checkWithFaults(faults: readonly FaultEvent[], steps: readonly Step[]) {
	const history = new History();
	for (const [process, [f, value, type = 'ok']] of steps.entries()) {
		history.append({ time: process, process, type: 'invoke', f, value: f === 'buy' ? value : null });
		history.append({ time: process, process, type, f, value });
	}
	const { valid, anomalies, toReview = [] } = await inventory.check({ history, faults }, { timeoutMs: 1_000 });
	return [valid, ...anomalies.map(({ type }) => type), ...toReview.map(({ behavior }) => behavior)];
}

it('accepts stale reads, refused purchases and those with an unknown effect', async () => {
	const steps: Step[] = [
		['buy', 3],
		['read', { stock: 5, sold: 0 }],
		['buy', 3, 'fail'],
		['buy', 2, 'info'],
	];
	expect(await check(...steps, ['final-read', { stock: 2, sold: 3 }])).toEqual([true]);
	expect(await check(...steps, ['final-read', { stock: '0', sold: '5' }])).toEqual([true]);
	expect(await check(...steps)).toEqual(['unknown']);
});

it('finds purchases beyond the stock, and those that were not counted', async () => {
	expect(await check(['buy', 3], ['buy', 3], ['read', { stock: 2, sold: 3 }])).toEqual([false, 'oversold']);
	expect(await check(['buy', 3], ['buy', 3], ['final-read', { stock: 7, sold: 3 }])).toEqual([false, 'lost-sale']);
});

it('finds a sale that no purchase explains', async () => {
	const first: Step = ['read', { stock: 10, sold: 4 }];
	const last: Step = ['final-read', { stock: 7, sold: 7 }];
	expect(await check(first, ['buy', 3, 'fail'], last)).toEqual([false, 'unexpected-sale']);
	expect(await check(first, ['buy', 2], last)).toEqual([false, 'unexpected-sale']);
	expect(await check(first, ['buy', 3, 'info'], last)).toEqual([true]);
	const reserved: Step = ['read', { stock: 2, sold: 12 }];
	expect(await check(first, ['buy', 8, 'fail'], reserved, ['buy', 3], last)).toEqual([true]);
	expect(await check(first, reserved, ['buy', 8, 'fail'], ['buy', 3], last)).toEqual([false, 'unexpected-sale']);
});

it.each([
	[{ stock: 1, sold: 3 }, 'wrong-total'],
	[{ stock: 5, sold: 3 }, 'wrong-total'],
	[{ stock: -1, sold: 6 }, 'oversold'],
])('rejects %j in the end, and leaves it to review before', async (wrong, type) => {
	const start: Step[] = [
		['read', { stock: 5, sold: 0 }],
		['buy', 3],
		['buy', 3, 'info'],
	];
	expect(await check(...start, ['final-read', wrong])).toEqual([false, type]);
	expect(await check(...start, ['read', wrong], ['final-read', { stock: 2, sold: 3 }])).toEqual([
		true,
		'reads of unfinished purchases',
	]);
});

it('leaves it to review if purchases that are in stock are refused until the end', async () => {
	const toReview = [true, 'refusals of a purchase that is in stock'];
	const last: Step = ['final-read', { stock: 2, sold: 3 }];
	expect(await check(['buy', 3], ['buy', 2, 'fail'], last)).toEqual(toReview);
	expect(await check(['buy', 3], ['buy', 3, 'fail'], last)).toEqual([true]);
	expect(await check(['buy', 2], ['buy', 2, 'fail'], ['buy', 1], last)).toEqual([true]);
});

it('tells refusals that last from those that a service has now and then', async () => {
	const declined: Step = ['buy', 1, 'fail'];
	const start: Step[] = [['buy', 1], declined, ['buy', 1], ['buy', 1]];
	const last: Step = ['final-read', { stock: 2, sold: 3 }];
	expect(await check(...start, declined, declined, last)).toEqual([true]);
	expect(await check(...start, declined, declined, declined, declined, last)).toHaveLength(2);
});

it('does not take the refusals of a recovery for usual ones', async () => {
	const declined: Step = ['buy', 1, 'fail'];
	const fault = { kind: 'pause', nodes: ['n1'] } as const;
	const faults = (['inject', 'heal'] as const).map((type) => ({ time: 0.5, type, id: 1, nemesis: 'pause', fault }));
	const start: Step[] = [['buy', 1], ['buy', 1], declined, declined, ['buy', 1]];
	const last: Step = ['final-read', { stock: 2, sold: 3 }];
	expect(await checkWithFaults(faults, [...start, last])).toEqual([true]);
	expect(await checkWithFaults(faults, [...start, declined, declined, last])).toHaveLength(2);
});

it('refuses a read without the stock', async () => {
	await expect(check(['read', { a: 1 }])).rejects.toThrow('the stock and the sales');
});
