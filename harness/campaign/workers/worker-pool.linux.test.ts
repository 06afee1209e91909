import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { createWorkerPool } from './worker-pool.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-pool-'));
afterAll(() => rmSync(folder, { recursive: true }));

const source = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);
const worker = `
	await import(${source('../../../tools/scripts/load-sources/register.mjs')});
	const { linkThread } = await import(${source('run-limit.ts')});
	const { allocate, loadLibC } = await import(${source('../../runtimes/shared/linux-abi/libc.ts')});
	export default () => {};
	export function spin({ thread, spinning }) {
		linkThread(thread);
		loadLibC();
		Atomics.store(spinning, 0, 1);
		for (;;) allocate(8);
	}
`;

// Without the termination lock, this aborts the test's process.
it.skipIf(whyNoLinuxSimulation() !== undefined)('terminates a thread that is calling into native code', async () => {
	const file = join(folder, 'spin.mjs');
	writeFileSync(file, worker);
	const pool = createWorkerPool(file, 1, 60_000);
	for (let attempt = 0; attempt < 20; attempt++) {
		const controller = new AbortController();
		const spinning = new Uint8Array(new SharedArrayBuffer(1));
		const call = pool.call('spin', { spinning }, controller.signal);
		await expect.poll(() => Atomics.load(spinning, 0), { interval: 5 }).toBe(1);
		controller.abort();
		await expect(call).rejects.toMatchObject({ name: 'AbortError' });
	}
	await pool.close();
});
