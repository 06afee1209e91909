import crypto from 'node:crypto';
import timers from 'node:timers';
import { setTimeout as sleep, setInterval as ticks } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzip, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { inVirtualTime } from './fixtures/in-virtual-time.ts';

const day = 86_400_000;
const nothing = () => () => {};

async function clientOf<Result>(client: () => Promise<Result>): Promise<Result> {
	return (await inVirtualTime(nothing, client)).result;
}

it.each([
	['setTimeout', () => new Promise((resolve) => setTimeout(resolve, day))],
	['node:timers', () => new Promise((resolve) => timers.setTimeout(resolve, day))],
	['timers/promises', () => sleep(day)],
	['promisify', () => promisify(setTimeout)(day)],
	['AbortSignal.timeout', () => sleep(2 * day, null, { signal: AbortSignal.timeout(day) }).catch(() => {})],
	[
		'setInterval',
		() =>
			new Promise<void>((resolve) => {
				let count = 0;
				const timer = setInterval(() => {
					if (++count < 24) return;
					clearInterval(timer);
					resolve();
				}, day / 24);
			}),
	],
	[
		'an iterator',
		async () => {
			let count = 0;
			for await (const _ of ticks(day / 24)) if (++count === 24) return;
		},
	],
])('lets a day pass at once: %s', async (_name, wait) => {
	const passed = await clientOf(async () => {
		const date = new Date();
		const monotonic = performance.now();
		const nanos = process.hrtime.bigint();
		await wait();
		return [Date.now() - date.getTime(), performance.now() - monotonic, Number(process.hrtime.bigint() - nanos) / 1e6];
	});
	for (const ms of passed) expect(Math.abs(ms - day)).toBeLessThan(1);
});

it('has the timers of Node.js', async () => {
	const calls = await clientOf(async () => {
		const calls: string[] = [];
		const cancelled = setTimeout(() => calls.push('cancelled'), 1);
		clearTimeout(Number(cancelled));
		const postponed = setTimeout((text: string) => calls.push(text), 10, 'postponed').unref();
		await sleep(5);
		postponed.refresh();
		setTimeout(() => calls.push('later'), 9);
		setImmediate(() => calls.push('immediate'));
		process.nextTick(() => calls.push('tick'));
		queueMicrotask(() => calls.push('microtask'));
		clearImmediate(setImmediate(() => calls.push('cancelled')));
		await sleep(20);
		return calls;
	});
	expect(calls).toEqual(['microtask', 'tick', 'immediate', 'later', 'postponed']);
});

it('waits for other threads while no time passes', async () => {
	const { result, millis } = await inVirtualTime(nothing, async () => {
		const timer = sleep(1).then(() => 'the timer was first');
		const digest = crypto.subtle.digest('SHA-256', Buffer.from('x'));
		const key = promisify(crypto.pbkdf2)('secret', 'salt', 1000, 32, 'sha256');
		const unpacked = promisify(gunzip)(gzipSync('text'));
		const work = Promise.all([digest, key, unpacked]).then(([, , text]) => String(text));
		return Promise.race([timer, work]);
	});
	expect(result).toBe('text');
	expect(millis).toBe(0);
});

it('draws random values from the seed', async () => {
	const draw = async () => [
		Math.random(),
		crypto.randomBytes(8).toString('hex'),
		crypto.randomUUID(),
		crypto.randomInt(1000),
		[...globalThis.crypto.getRandomValues(new Uint32Array(2))],
		await promisify(crypto.randomBytes)(8),
	];
	expect(await clientOf(draw)).toEqual(await clientOf(draw));
});

it('leaves all other code alone, and then puts everything back', async () => {
	const before = [setTimeout, Date, fetch, Math.random, performance.now, timers.setTimeout];
	let elapsed = 0;
	const other = new Promise<void>((resolve) => {
		const start = Date.now();
		setTimeout(() => {
			elapsed = Date.now() - start;
			resolve();
		}, 20);
	});
	await clientOf(() => sleep(day));
	await other;
	expect(elapsed).toBeLessThan(day);
	expect([setTimeout, Date, fetch, Math.random, performance.now, timers.setTimeout]).toEqual(before);
});

it.each([
	['a loop', async () => new Promise((resolve) => setTimeout(() => resolve(loop()), 1))],
	[
		'a chain of promises',
		async () => {
			await sleep(1);
			for (;;) await null;
		},
	],
])('ends a client that is in an endless loop: %s', async (_name, client) => {
	await expect(inVirtualTime(nothing, client, { eventTimeoutMs: 100 })).rejects.toThrow('endless loop');
	expect(await clientOf(async () => 'the next run works')).toBe('the next run works');
});

it('reports an exception that nothing catches', async () => {
	const failing = clientOf(async () => {
		process.nextTick(() => {
			throw new Error('a bug');
		});
		await sleep(day);
	});
	await expect(failing).rejects.toThrow('a bug');
	expect(await clientOf(async () => 'the next run works')).toBe('the next run works');
});

function loop(): void {
	for (;;);
}
