import { expect, it } from 'vitest';
import { History, type JsonValue } from '../../harness/model/index.ts';
import { inventory } from './inventory.ts';

type Step = readonly [f: string, value: JsonValue, type?: 'ok' | 'fail' | 'info'];

async function check(...steps: readonly Step[]) {
	const history = new History();
	for (const [process, [f, value, type = 'ok']] of steps.entries()) {
		history.append({ time: process, process, type: 'invoke', f, value: f === 'buy' ? value : null });
		history.append({ time: process, process, type, f, value });
	}
	const { valid, anomalies } = await inventory.check({ history, faults: [] }, { timeoutMs: 1_000 });
	return [valid, ...anomalies.map(({ type }) => type)];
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

it('refuses a read without the stock', async () => {
	await expect(check(['read', { a: 1 }])).rejects.toThrow('the stock and the sales');
});
