import { describe, expect, it } from 'vitest';
import { defineSystem, run } from '../../../index.ts';
import { serviceWorkloads } from '../../../systems/index.ts';
import { createRpcClient, type Message } from '../../model/index.ts';

/** What n1 does if n2 has not stored an element within 20 s. */
type AfterTimeout = 'acknowledges' | 'fails' | 'is silent';

/** Runs a set whose elements are stored on n2. */
function runSet(afterTimeout: AfterTimeout) {
	const system = defineSystem({
		name: 'impatient-set',
		nodeCount: 2,
		createClient: (context) => createRpcClient({ ...context, home: 'n1' }),
		createNode(node) {
			const stored: number[] = [];
			const waiting = new Map<number, Message>();
			const answer = (value: number, body: { type: string; code?: number }): void => {
				const request = waiting.get(value);
				waiting.delete(value);
				if (request !== undefined) node.reply(request, { ...body, value });
			};
			const timedOut = (value: number): void => {
				if (afterTimeout === 'acknowledges') answer(value, { type: 'add_ok' });
				if (afterTimeout === 'fails') answer(value, { type: 'error', code: 0 });
			};
			return (message: Message) => {
				const { type, value } = message.body as { type: string; value: number };
				if (type === 'read') node.reply(message, { type: 'read_ok', value: [...stored] });
				if (type === 'store') node.send('n1', { type: 'stored', value });
				if (type === 'stored') {
					stored.push(value);
					answer(value, { type: 'add_ok' });
				}
				if (type === 'add') {
					waiting.set(value, message);
					node.send('n2', { type: 'store', value });
					node.setTimer(`timeout ${value}`, 20_000, () => timedOut(value));
				}
			};
		},
		workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	});
	return run({ system, time: '40s', rate: 5, concurrency: 2, schedule: 'at 1s crash n2 for 30s', seed: 1 });
}

describe('a request that times out during a fault', () => {
	it('stays open, so that a wrong acknowledgement is checked', async () => {
		expect((await runSet('acknowledges')).verdict.checkers['set-full']?.valid).toBe(false);
		expect((await runSet('fails')).verdict.valid).toBe(true);
	});

	it('ends one timeout after the healing, and is the only one of its thread', async () => {
		const { verdict, history } = await runSet('is silent');
		const events = [...history.events()];
		const beginOf = (process: number): number =>
			events.findLast((event) => event.process === process && event.type === 'invoke')!.time;
		const kept = events.filter(({ type, process, time }) => type === 'info' && time - beginOf(process) > 5e9);
		expect(verdict.valid).toBe(true);
		expect(kept.map(({ time }) => time)).toEqual([36e9, 36e9]);
	});
});
