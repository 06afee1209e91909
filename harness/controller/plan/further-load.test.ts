import { expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { simulation } from '../../runtimes/index.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import { runTest } from '../run-test.ts';
import { versions } from '../store/versions.ts';

it.each([{}, { pace: 'progress' }, { pace: 'long' }] as const)(
	'a further load continues the same run with %j',
	async (pace) => {
		const given = { system: 'raft', nemeses: ['crash'], timeMs: 4000, recoveryMs: 2000, ...pace };
		const options = resolveOptions(given, registry, () => '1');
		const eventsWith = async (furtherLoadMs: number) => {
			const { history } = await runTest({ options, furtherLoadMs }, { registry, runtime: simulation, versions });
			return [...history.events()];
		};
		const usual = await eventsWith(0);
		const longer = await eventsWith(5000);
		const endedAt = usual.at(-1)!.time;
		const common = usual.filter(({ time }) => time < endedAt - 1e9);
		expect(common.length).toBeGreaterThan(20);
		expect(longer.slice(0, common.length)).toEqual(common);
		expect(longer.at(-1)!.time).toBeGreaterThan(endedAt + 4e9);
	},
);
