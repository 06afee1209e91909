import { expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { asyncClient, type Registry, type System, type TestOptions } from '../../model/index.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { prepareTest } from './prepare-test.ts';
import { type PartialTestOptions, resolveOptions } from './resolve-options.ts';

function prepare(given: PartialTestOptions, systems: readonly System[] = []) {
	const whole: Registry = { ...registry, systems: [...systems, ...registry.systems] };
	const options: TestOptions = resolveOptions(given, whole, () => '1');
	return prepareTest(options, whole, createRuntime(options));
}

const [raft] = registry.systems as [System];
const mine: System = { ...raft, name: 'mine' };

it('resolves every name', () => {
	const test = prepare({ system: 'raft', mutant: 'stale-reads', nemeses: ['crash'], schedule: 'at 5s cut n1 from n2' });
	expect(test).toMatchObject({
		system: { name: 'raft' },
		program: { kind: 'node', system: 'raft', mutant: 'stale-reads' },
		nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
		nemeses: [{ name: 'crash' }],
	});
	expect(test.schedule?.nemeses).toHaveLength(1);
	expect(test.checks.map(({ name }) => name)).toContain('linearizability');
});

it('refuses a system that the nodes of a runtime cannot load, before it starts them', () => {
	expect(() => prepare({ system: 'mine', runtime: 'process' }, [mine])).toThrow('to name its `module`');
	expect(prepare({ system: 'mine', runtime: 'sim' }, [mine]).system).toBe(mine);
	const withModule = { ...mine, module: import.meta.url };
	expect(prepare({ system: 'mine', runtime: 'process' }, [withModule]).program).toMatchObject({
		module: import.meta.url,
	});
});

it.each([
	[{ system: './package.json', workload: 'echo' }, 'is not executable: `chmod +x ./package.json`'],
	[{ system: 'sh x', workload: 'echo', nemeses: ['clock-step'] }, '`--runtime docker` can'],
	[{ system: 'sh x', workload: 'echo', nemeses: ['disk-full'] }, 'compiled for WASI'],
	[{ system: 'sh x', workload: 'echo', nemeses: ['crash:n5'] }, 'to be among n0 to n4, got `n5`'],
	[{ system: 'sh x', workload: 'echo', workloadOptions: { level: 'x' } }, 'option of the workload echo, got `level`'],
	[{ system: 'sh x', workload: 'txn-list-append', workloadOptions: { levle: 'x' } }, 'Did you mean `level`?'],
	[{ system: 'sh x', workload: 'txn-rw-register', workloadOptions: { level: 'serialisable' } }, '`serializable`?'],
	[{ system: 'sh x', workload: 'broadcast', workloadOptions: { topology: 'tree9' } }, 'a topology, got `tree9`'],
	[{ system: 'raft', nemeses: ['crash:n6'] }, 'to be among n1 to n5, got `n6`'],
] as readonly (readonly [PartialTestOptions, string])[])('refuses %j', (given, message) => {
	expect(() => prepare(given)).toThrow(message);
});

it('refuses before the run: services of Compose outside containers, unsupported faults, and connections to nodes without any', () => {
	expect(prepare({ system: 'rabbitmq', image: 'rabbitmq:4' }).options.runtime).toBe('docker');
	const services = { ...mine, name: 'services', program: { services: { db: 80 } } };
	Reflect.deleteProperty(services, 'createNode');
	expect(() => prepare({ system: 'services', workload: 'kv', runtime: 'process' }, [services])).toThrow(
		'its nodes run in containers',
	);
	expect(() => prepare({ system: 'redis', nemeses: ['traitor'] })).toThrow('cannot inject');
	const waiting = { ...mine, createClient: asyncClient(() => ({ invoke: () => Promise.reject(new Error()) })) };
	expect(() => prepare({ system: 'mine', workload: 'kv' }, [waiting])).toThrow('its client opens connections');
});

it('applies options of the workload', () => {
	const test = (workload: string, workloadOptions: PartialTestOptions['workloadOptions']) =>
		prepare({ system: 'sh x', workload, workloadOptions });
	const level = { level: 'snapshot-isolation' };
	expect(test('txn-list-append', level).workload.checkers[0]).toEqual({ checker: 'list-append', options: level });
	expect(test('txn-list-append', level).options.workloadOptions).toEqual(level);
	expect(test('broadcast', { topology: 'line' }).workload.setup?.(['n0', 'n1', 'n2'])).toMatchObject({
		topology: { n0: ['n1'], n1: ['n0', 'n2'], n2: ['n1'] },
	});
});
