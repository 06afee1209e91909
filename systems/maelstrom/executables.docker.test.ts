import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { replayRepro } from '../../harness/campaign/shrink/repro/replay-repro.ts';
import { formatRepro } from '../../harness/campaign/shrink/repro/repro.ts';
import { shrink } from '../../harness/campaign/shrink/shrink.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import type { Scenario } from '../../harness/model/index.ts';
import { ensureBaseImage } from '../../harness/runtimes/docker/base-image.ts';
import { tar } from '../../harness/runtimes/docker/tar.ts';
import { describeWithEngine, engine } from '../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../harness/runtimes/fixtures/expect-verdict.ts';
import { createRuntime } from '../../harness/runtimes/index.ts';
import { run, type TestDefinition } from '../../library/run.ts';
import type { TestRun } from '../../library/test-run.ts';
import { registry } from '../../registry.ts';

const programs = fileURLToPath(new URL('testing/executables/', import.meta.url));
/** An image that Faultline did not make: unlike the default one, it has the `env` of the first line of scripts. */
const image = `faultline-test-env:${process.pid}`;
const folder = mkdtempSync(join(tmpdir(), 'faultline-executables-'));

async function buildImage(): Promise<void> {
	const dockerfile = `FROM ${await ensureBaseImage(engine)}\nCOPY env /usr/bin/env\n`;
	const context = await tar([
		{ path: 'Dockerfile', content: Buffer.from(dockerfile), mode: 0o644 },
		{ path: 'env', content: readFileSync('/usr/bin/env'), mode: 0o755 },
	]);
	const progress = await engine.buildImage(Readable.from([context]), { t: image });
	await new Promise<void>((resolve, reject) => {
		engine.modem.followProgress(progress, (error) => (error ? reject(error) : resolve()));
	});
}

function test(program: string, faults: Partial<TestDefinition>): Promise<TestRun> {
	const options = { runtime: 'docker', image, workload: 'txn-rw-register', nodes: 3, seed: 1 } as const;
	return run({ system: `${programs}${program}`, ...options, ...faults });
}

const clients = 4;
/** In each round, all clients read and write one new key at the same time. */
const concurrentUpdates: Scenario = {
	operations: Array.from({ length: 10 * clients }, (_, index) => {
		const key = Math.floor(index / clients);
		const steps = [
			['r', key, null],
			['w', key, index + 1],
		];
		return { atMs: 200 * key, client: index % clients, f: 'txn', value: steps };
	}),
	finalOperations: [],
	faults: [],
	endMs: 0,
};

describeWithEngine('executables in an image of the user', () => {
	beforeAll(buildImage, 120_000);
	afterAll(async () => {
		rmSync(folder, { recursive: true });
		await engine.getImage(image).remove();
	});

	it('use services, and are valid', async () => {
		expectSurvived(await test('txn-rw-register.mjs', { nemesis: 'partition', time: '5s' }));
	});

	it('have bugs that are shrunk, and repeated without a seed', async () => {
		const load = { nemesis: 'none', nodes: 1, time: '200ms', recovery: '0s', concurrency: clients };
		const { options } = await test('txn-rw-register.mjs buggy', load);
		const environment = { registry, runtime: createRuntime(options), versions };
		const found = await runTest({ ...options, scenario: concurrentUpdates }, environment);
		expectFound(found.verdict, 'rw-register');
		const { repro, share, before, after } = await shrink(found, environment, {
			budgetMs: 40_000,
			anomaly: 'lost-update',
		});
		expect(after.operations).toBeLessThan(before.operations);
		expect(share?.shown).toBeGreaterThan(0);
		const file = join(folder, 'repro.json');
		writeFileSync(file, formatRepro(repro));
		const replayed = await replayRepro(file, { registry, versions });
		expect(replayed).toMatchObject({ reproduced: true, run: { options: { runtime: 'docker', image } } });
	});
});
