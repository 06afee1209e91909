import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { afterAll, describe, expect, it } from 'vitest';
import { hasNodeVersions, nodeOfVersion, nodeVersions } from '../../runtimes/fixtures/node-versions.ts';
import { withRequire } from '../../runtimes/shared/host/user-code.ts';

/** Prints the seed, the trace hash and a hash of the history, for Raft with a swarm of faults. */
const program = `
	import { createHash } from 'node:crypto';
	import { registry } from '../../../registry.ts';
	import { simulation } from '../../runtimes/index.ts';
	import { resolveOptions } from '../prepare/resolve-options.ts';
	import { runTest } from '../run-test.ts';
	import { drawSwarm } from '../prepare/exploration/swarm.ts';

	for (const seed of ['1', '2', '3', '4', '5', '18446744073709551615']) {
		const swarm = drawSwarm(registry.systems.find(({ name }) => name === 'raft'), registry, simulation, seed);
		const options = resolveOptions({ system: 'raft', ...swarm, seed, timeMs: 10_000, recoveryMs: 2_000 }, registry, () => seed);
		const { verdict, history } = await runTest(options, { registry, runtime: simulation, versions: { faultline: '', node: '' } });
		const events = [...history.events()].map((event) => JSON.stringify(event)).join();
		console.log(seed, verdict.traceHash, createHash('sha256').update(events).digest('hex'), history.length);
	}
`;

// Packages that are not bundled must be found from there.
const caches = resolve('node_modules/.cache');
mkdirSync(caches, { recursive: true });
const folder = mkdtempSync(join(caches, 'faultline-node-versions-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'print-hashes.mjs');

async function bundleProgram(): Promise<void> {
	await build({
		stdin: { contents: program, resolveDir: import.meta.dirname, loader: 'ts' },
		bundle: true,
		platform: 'node',
		format: 'esm',
		target: 'node20',
		outfile: file,
		external: ['dockerode', 'execa', 'esbuild'],
		banner: { js: withRequire },
	});
}

describe.skipIf(!(await hasNodeVersions()))('the same seed', () => {
	it('gives the same trace hash and history, in two runs and on each version of Node', async () => {
		await bundleProgram();
		const first = await execa(process.execPath, [file]);
		expect(first.stdout.split('\n')).toHaveLength(6);
		for (const version of nodeVersions) {
			const { stdout } = await execa(await nodeOfVersion(version), [file]);
			expect(stdout, `Node ${version}`).toBe(first.stdout);
		}
	});
});
