import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { plannedRun } from '../testing/runs.ts';
import { createWorkerPool } from './worker-pool.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-pool-'));
afterAll(() => rmSync(folder, { recursive: true }));

const task = { planned: plannedRun(1), out: folder, configFile: null };
const { signal } = new AbortController();

function poolOfEndless(runTimeoutMs: number) {
	const file = join(folder, 'endless.mjs');
	writeFileSync(file, 'export default () => { for (;;); };');
	return createWorkerPool(file, 1, runTimeoutMs);
}

it('gives no result of a run that the budget ended', async () => {
	const pool = poolOfEndless(60_000);
	expect(await pool.run(task, signal, 0)).toBeUndefined();
	await pool.close();
});

it('lets a run outlast the budget if another one has ended, until it times out', async () => {
	const file = join(folder, 'second-endless.mjs');
	writeFileSync(file, "export default ({ out }) => { while (out === null); return 'ended'; };");
	const pool = createWorkerPool(file, 1, 2_000);
	onTestFinished(() => pool.close());
	expect(await pool.run(task, signal)).toBe('ended');
	expect(await pool.run({ ...task, out: null }, signal, 0)).toMatchObject({ result: 'error' });
});

it('lets an interrupted task return what it has, and terminates one that does not', async () => {
	const file = join(folder, 'shrinking.mjs');
	const marker = join(folder, 'shrinking');
	writeFileSync(
		file,
		`import { writeFileSync } from 'node:fs';
		export default ({ thread, isDeaf }) => {
			writeFileSync(${JSON.stringify(marker)} + isDeaf, '');
			while (isDeaf || Atomics.load(thread.isInterrupted, 0) === 0);
			return 'so far';
		};`,
	);
	const pool = createWorkerPool(file, 1, 60_000);
	const interrupt = async (isDeaf: boolean) => {
		const abort = new AbortController();
		const call = pool.callUnlimited('default', { isDeaf }, abort.signal);
		await expect.poll(() => existsSync(marker + isDeaf)).toBe(true);
		abort.abort();
		return call;
	};
	expect(await interrupt(false)).toBe('so far');
	await expect(interrupt(true)).rejects.toMatchObject({ name: 'AbortError' });
	await pool.close();
});

it('lets a run end within a limit of many days', async () => {
	const file = join(folder, 'quick.mjs');
	writeFileSync(file, "export default () => 'ended';");
	const pool = createWorkerPool(file, 1, 600 * 3_600_000);
	expect(await pool.run(task, signal)).toBe('ended');
	await pool.close();
});

it('gives an error of a run that took longer than a run may', async () => {
	const pool = poolOfEndless(100);
	expect(await pool.run(task, signal)).toMatchObject({ result: 'error', text: expect.stringContaining('0.1 s') });
	await pool.close();
});

it('starts no thread after it is closed, when that of an aborted run exits late', async () => {
	const file = join(folder, 'blocked.mjs');
	const marker = join(folder, 'started');
	const child = `require('node:fs').writeFileSync(process.argv[1], ''); setTimeout(() => {}, 1000)`;
	const command = JSON.stringify([process.execPath, ['-e', child, marker]]);
	writeFileSync(file, `import { spawnSync } from 'node:child_process'; export default () => spawnSync(...${command});`);
	const exits: Promise<unknown>[] = [];
	const onWorker = (worker: Worker): void => void exits.push(new Promise((exited) => worker.once('exit', exited)));
	process.on('worker', onWorker);
	onTestFinished(() => void process.off('worker', onWorker));
	const pool = createWorkerPool(file, 1, 60_000);
	const abort = new AbortController();
	const call = pool.call('default', {}, abort.signal);
	await expect.poll(() => existsSync(marker)).toBe(true);
	abort.abort();
	await expect(call).rejects.toThrow();
	await pool.close();
	await setImmediate();
	const count = exits.length;
	await exits[0];
	await setImmediate();
	expect(exits).toHaveLength(count);
});

it('imports the worker, because ending a thread in `require` of an ES module aborts the process', async () => {
	const file = join(folder, 'stack.mjs');
	writeFileSync(file, 'const { stack } = new Error(); export default () => stack;');
	const pool = createWorkerPool(file, 1, 60_000);
	onTestFinished(() => pool.close());
	expect(await pool.call('default', {}, signal)).not.toMatch(/ForRequire|cjs\/loader/);
});
