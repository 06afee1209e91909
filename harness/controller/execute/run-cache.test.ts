import { expect, it } from 'vitest';
import { simulation } from '../../runtimes/index.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { AbortedError, type RunEnvironment, runTest } from '../run-test.ts';
import { registry } from './fixtures/primary-system.ts';
import { RunCache } from './run-cache.ts';

/** The recovery is long enough to need no control run. */
const options = resolveOptions({ system: 'primary', timeMs: 500, recoveryMs: 10_000 }, registry, () => '1');

function counting(): { environment: RunEnvironment; deployed(): number } {
	let count = 0;
	const deploy: typeof simulation.deploy = (deployment) => {
		count++;
		return simulation.deploy(deployment);
	};
	const versions = { faultline: '0.0.0', node: '0' };
	return {
		environment: { registry, runtime: { ...simulation, deploy }, versions, cache: new RunCache() },
		deployed: () => count,
	};
}

it('equal specs are executed once, also if the run ends with an error', async () => {
	const { environment, deployed } = counting();
	const { seed, ...rest } = options;
	expect(await runTest({ seed, ...rest }, environment)).toBe(await runTest({ options }, environment));
	const aimless = { ...options, nemeses: ['aimless'] };
	for (const _ of [1, 2]) await expect(runTest(aimless, environment)).rejects.toThrow('found no target');
	expect(deployed()).toBe(2);
});

it('another spec, other checkers, less patience and an observer each need a run', async () => {
	const { environment, deployed } = counting();
	await runTest(options, environment);
	await runTest({ options, without: ['crash'] }, environment);
	await runTest(options, { ...environment, checkers: [] });
	await runTest(options, { ...environment, patience: { failedStarts: 1 } });
	await runTest(options, { ...environment, onDeployed() {} });
	expect(deployed()).toBe(5);
});

it('a cancelled run is not kept', async () => {
	const { environment } = counting();
	const cancel = new AbortController();
	const cancelled = runTest(options, { ...environment, signal: cancel.signal });
	cancel.abort(new Error('any reason'));
	await expect(cancelled).rejects.toBeInstanceOf(AbortedError);
	expect((await runTest(options, environment)).verdict.valid).toBe(true);
});

it('the least recently used results are dropped', async () => {
	const cache = new RunCache();
	const executed: string[] = [];
	const context = { identities: [], settings: {}, signal: undefined };
	for (const seed of ['1', '2', '1', '3', '1', '2'])
		await cache.once(
			{ options: { ...options, seed } },
			context,
			async () => executed.push(seed),
			() => 90_000,
		);
	expect(executed).toEqual(['1', '2', '3', '2']);
});
