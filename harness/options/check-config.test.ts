import { describe, expect, test } from 'vitest';
import { primary } from '../controller/execute/fixtures/primary-system.ts';
import { checkConfig } from './check-config.ts';

const check = (config: unknown) => () => checkConfig(config, 'my.config.ts');

describe('an unknown key is reported with the most similar key', () => {
	test.each([
		[{ seedz: '1..5' }, 'expected a key of a config, got `seedz`. Did you mean `seeds`?'],
		[
			{ 'operation-timeout': '5s' },
			'expected a key of a config, got `operation-timeout`. Did you mean `operationTimeout`?',
		],
		[{ toString: 5 }, 'expected a key of a config, got `toString`'],
		[
			{ thresholds: { unknownShareMx: 0.1 } },
			'expected a key of `thresholds`, got `unknownShareMx`. Did you mean `unknownShareMax`?',
		],
		[
			{ projects: [{ name: 'a' }, { name: 'b', sytem: 'raft' }] },
			'expected a key of `projects[1]`, got `sytem`. Did you mean `systems`?',
		],
		[
			{ projects: [{ name: 'a', budget: '5m' }] },
			'`budget` applies to the whole campaign, so it is not allowed in `projects[0]`',
		],
	])('%j', (config, message) => {
		expect(check(config)).toThrow(`my.config.ts: ${message}`);
	});
});

test('all mistakes are reported at once', () => {
	expect(check({ seedz: 1, budgt: '1m', time: 5 })).toThrow(/`seedz`.*\n.*`budgt`.*\n[\s\S]*at time/);
});

describe('a wrong value is reported with its position', () => {
	test.each([
		[{ seeds: ['1'] }, /seeds/],
		[{ systems: [] }, /expected at least one[\s\S]*systems/],
		[{ systems: [5] }, /systems\[0\]/],
		[{ systems: [{}] }, /systems\[0\]\.name/],
		[{ systems: [{ ...primary, createNode: 5 }] }, /expected a function[\s\S]*systems\[0\]\.createNode/],
		[{ nemeses: [{ name: 'x', kinds: [] }] }, /nemeses\[0\]\.choose/],
		[{ nemeses: [{ name: 'x', kinds: ['crush'], choose() {} }] }, /"crash"[\s\S]*nemeses\[0\]\.kinds\[0\]/],
		[{ time: 30 }, /expected a duration with its unit, like "60s"[\s\S]*time/],
		[{ runtimes: ['simm'] }, /runtimes\[0\]/],
		[{ thresholds: { unknownShareMax: 5 } }, /thresholds\.unknownShareMax/],
		[{ thresholds: 5 }, /thresholds/],
		[{ projects: [{ seeds: '1' }] }, /projects\[0\]\.name/],
		[{ budget: '10 min' }, /expected it to look like 500ms.*got `10 min`\s+→ at budget/],
		[{ projects: [{ name: 'a', time: '1 h' }] }, /got `1 h`\s+→ at projects\[0\]\.time/],
		[
			{ seeds: '5..1', nodes: 0, jobs: 0, rate: 'fast' },
			/^(?!.*--)(?=.*at seeds)(?=.*at nodes)(?=.*at jobs).*at rate/s,
		],
		[{ systems: [{ command: 'a', port: 80, hint: 'durable' }] }, /`hint`\. Did you mean `hints`\?\s+→ at systems\[0\]/],
		[{ allow: [{ system: 'a', behavior: 'b', behaviour: 'b' }] }, /Did you mean `behavior`\?/],
		[{ bail: 'yes' }, /bail/],
		[{ invariants: true }, /invariants/],
	])('%j', (config, message) => {
		expect(check(config)).toThrow(/my\.config\.ts is not a valid config:/);
		expect(check(config)).toThrow(message);
	});

	test('two projects with the same name are an error', () => {
		expect(check({ projects: [{ name: 'a' }, { name: 'a' }] })).toThrow('two with the name `a`');
	});

	test.each([undefined, null, [], 'raft', 5])('%j is not a config', (exported) => {
		expect(check(exported)).toThrow('Expected my.config.ts to export a config');
	});
});

test('accepts every option of a config', () => {
	const config = {
		systems: [primary, 'raft'],
		workloads: ['kv'],
		nemeses: ['swarm', ['partition', 'crash'], 'none'],
		mutants: ['none'],
		runtimes: ['sim', 'docker'],
		seeds: '1..5',
		budget: '5m',
		thresholds: { unknownShareMax: 0.1, runsMin: 5 },
		projects: [{ name: 'a', systems: ['raft'], nodes: 3 }],
		reporters: ['list', 'junit'],
		runTimeout: '5m',
	};
	expect(checkConfig(config, 'my.config.ts')).toBe(config);
});
