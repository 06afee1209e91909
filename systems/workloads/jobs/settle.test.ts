import { expect, it } from 'vitest';
import { Eventually } from '../../../harness/controller/drive/eventually.ts';
import type { ClientContext } from '../../../harness/model/index.ts';
import { readSettled } from './settle.ts';

/** Reads the effects of the acknowledged jobs 1 and 2 and of job 3, which are functions of the time. */
async function settle(chargesAt: (ms: number) => unknown, mailsAt?: (ms: number) => unknown) {
	let time = 0;
	const sleep = async (ms: number) => {
		time += ms;
	};
	const eventually: ClientContext['eventually'] = async ({ look, limitMs = 0 }, done) => {
		const wait = new Eventually(limitMs, time * 1e6);
		for (let pause: number | undefined = 0; pause !== undefined;) {
			await sleep(Math.ceil(pause / 1e6));
			pause = wait.afterLook(await new Promise(look), time * 1e6, time * 1e6);
		}
		done();
	};
	const context = { sleep, eventually } as Partial<ClientContext> as ClientContext;
	const times = { settleMs: 90_000, quietMs: 3_000 };
	const readers = { charge: async () => chargesAt(time), ...(mailsAt && { mail: async () => mailsAt(time) }) };
	const result = await readSettled(context, readers, { submitted: ['1', '2', '3'], acknowledged: ['1', '2'] }, times);
	return { result, time };
}

const once = ['charge'];

it('ends soon after all jobs are done, but sees a second effect that follows closely', async () => {
	expect(await settle(() => [1, 2])).toEqual({ result: { settled: true, effects: { 1: once, 2: once } }, time: 3_000 });
	const { result } = await settle((ms) => (ms < 2_500 ? [1, 2] : [1, 2, 2]));
	expect(result).toMatchObject({ effects: { 2: ['charge', 'charge'] } });
});

it('waits for an acknowledged job that has not begun', async () => {
	expect((await settle((ms) => (ms < 60_000 ? [1] : [1, 2]))).result).toMatchObject({ effects: { 2: once } });
	expect(await settle(() => [1])).toEqual({ result: { settled: true, effects: { 1: once } }, time: 90_000 });
});

it('counts each effect as progress, and not only a finished job', async () => {
	const charges = (ms: number) => [1, 2, 3].slice(0, ms / 60_000);
	const { result } = await settle(charges, (ms) => (ms < 240_000 ? [] : [1, 2, 3]));
	expect(result).toMatchObject({ effects: { 1: ['charge', 'mail'], 3: ['charge', 'mail'] } });
	expect((await settle(charges, () => [])).result).toMatchObject({ settled: true, effects: { 1: once } });
});

it('does not count the time in which reads fail', async () => {
	expect((await settle((ms) => (ms < 80_000 ? { error: 'down' } : [1]))).time).toBeGreaterThanOrEqual(170_000);
	await expect(settle(() => ({ error: 'down' }))).rejects.toThrow('to return a list of ids');
});

it('keeps a duplicate although the later reads fail', async () => {
	const { result } = await settle((ms) => (ms === 0 ? [1, 1] : { error: 'down' }));
	expect(result).toMatchObject({ settled: false, effects: { 1: ['charge', 'charge'] } });
});
