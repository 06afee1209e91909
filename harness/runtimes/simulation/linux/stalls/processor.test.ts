import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../../../../../library/run.ts';
import { registry } from '../../../../../registry.ts';
import { redis } from '../../../../../systems/servers/redis/index.ts';
import { changesSince, describeChanges } from '../../../../controller/store/identity/changes.ts';
import { loadTest } from '../../../../controller/store/load-run.ts';
import { describeUnsimulated } from '../../../../model/index.ts';
import { describeInSimulation } from '../../../fixtures/installed-server.ts';

describeInSimulation(redis, () => {
	it('records the CPU only if threads stall at breakpoints, and names a different one', async ({ skip }) => {
		const out = mkdtempSync(join(tmpdir(), 'faultline-processor-'));
		onTestFinished(() => rmSync(out, { recursive: true }));
		const test = {
			system: 'redis',
			runtime: 'sim',
			nodes: 1,
			nemesis: 'none',
			time: '300ms',
			recovery: '100ms',
		} as const;
		expect((await run({ ...test, seed: 1 })).processor).toBeUndefined();

		const { directory = '', verdict } = await run({ ...test, seed: 4, out });
		const note = describeUnsimulated(verdict.unsimulated) ?? '';
		skip(note.includes('debug registers'), note);
		const changes = async (): Promise<string | undefined> => {
			const { build, options } = loadTest(directory);
			return describeChanges(await changesSince(build, options, registry));
		};
		expect(await changes()).toBeUndefined();

		const file = join(directory, 'test.json');
		writeFileSync(file, readFileSync(file, 'utf8').replace('"sse2"', '"avx1024"'));
		expect(await changes()).toBe(
			'the CPU has changed (without avx1024; with sse2), so threads may stall at other instructions',
		);
	});
});
