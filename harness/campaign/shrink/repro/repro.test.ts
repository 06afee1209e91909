import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { versions } from '../../../controller/store/versions.ts';
import { type Scenario, UsageError } from '../../../model/index.ts';
import { type CartBug, cartWith } from '../fixtures/cart.ts';
import { replayRepro } from './replay-repro.ts';
import { formatRepro, type Repro, readRepro } from './repro.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-repro-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A single node that loses acknowledged data in one crash. */
const repro: Repro = {
	repro: 1,
	faultline: versions.faultline,
	found: { checker: 'linearizability', type: 'nonlinearizable', f: 'read' },
	story: ['   0.200 s  n1 becomes leader of term 1'],
	options: {
		system: 'raft',
		workload: 'kv',
		mutant: 'stale-reads',
		nodeCount: 1,
		concurrency: 1,
		rate: 100,
		recoveryMs: 10_000,
		operationTimeoutMs: 5000,
		seed: '2',
		delays: { kind: 'constant', ms: 1 },
		scenario: {
			operations: [
				{ atMs: 500, client: 0, f: 'write', key: 'x', value: 1 },
				{ atMs: 511, client: 0, f: 'read', key: 'x', value: null },
			],
			finalOperations: [],
			faults: [{ atMs: 510, untilMs: 511, fault: { kind: 'crash', nodes: ['n1'] } }],
			endMs: 512,
		},
	},
	traceHash: '0123456789abcdef',
};

function fileOf(content: unknown): string {
	const file = join(folder, 'repro.json');
	writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
	return file;
}

const crashOf = (node: string) => [{ atMs: 510, untilMs: 511, fault: { kind: 'crash', nodes: [node] } }];

const refusal = (content: unknown): string => {
	try {
		readRepro(fileOf(content), versions.faultline);
		return 'accepted';
	} catch (error) {
		return `${(error as Error).name}: ${(error as Error).message}`;
	}
};

describe('repro.json', () => {
	it('can be written and read again, and has one event per line', () => {
		const text = formatRepro(repro);
		expect(readRepro(fileOf(text), versions.faultline)).toEqual(repro);
		expect(text.split('\n').filter((line) => line.includes('"atMs"'))).toHaveLength(3);
		const bare = {
			...repro,
			story: [],
			options: { ...repro.options, scenario: { ...repro.options.scenario, faults: [] } },
		};
		expect(JSON.parse(formatRepro(bare))).toEqual(bare);
	});

	it('keeps every field of the scenario', () => {
		const scenario: Required<Scenario> = { ...repro.options.scenario, preparation: [], giveUpMs: 200 };
		const text = formatRepro({ ...repro, options: { ...repro.options, scenario } });
		expect(readRepro(fileOf(text), versions.faultline).options.scenario).toEqual(scenario);
	});

	it.each([
		[{ kind: 'crash', nodes: [] }, 'nodes'],
		[{ kind: 'crash', nodes: ['n1'], unsynced: 'kept' }, 'unsynced'],
		[{ kind: 'delay', nodes: ['n1'] }, 'links'],
		[{ kind: 'loss', links: [{ from: 'n1', to: 'n1' }], probability: 2 }, 'probability'],
		[{ kind: 'disk-slow', nodes: ['n1'], delay: { kind: 'constant' } }, 'delay.ms'],
		[{ kind: 'clock-skew', nodes: ['n1'], offsetsMs: [1, 2] }, 'offsetsMs'],
		[{ kind: 'earthquake', nodes: ['n1'] }, 'kind'],
	])('reports the error in the fault %j', (fault, faultPoint) => {
		const faults = [{ atMs: 1, fault }];
		const options = { ...repro.options, scenario: { ...repro.options.scenario, faults } };
		expect(refusal({ ...repro, options })).toMatch(
			new RegExp(`damaged:[\\s\\S]*at options.scenario.faults\\[0\\].fault.${faultPoint}`),
		);
	});

	it('refuses a finding whose evidence is not a list of events', () => {
		const seen = { at: '2026-01-01T00:00:00Z', seed: '2' };
		const options = { ...repro.options, runtime: 'sim', nemeses: [] };
		const counts = { rate: { shown: 1, runs: 1 }, cleanRuns: 0, counted: '' };
		const finding = {
			id: 'raft',
			state: 'new',
			shape: [],
			first: seen,
			last: seen,
			...counts,
			test: { mix: 'none', options },
		};
		const withEvidence = (event: unknown) => refusal({ ...repro, finding: { ...finding, evidence: [event] } });
		expect(withEvidence({ time: 0, process: 0, type: 'invoke', f: 'read', key: 'x', value: null })).toBe('accepted');
		expect(withEvidence(null)).toMatch(/damaged:[\s\S]*at finding.evidence\[0\]/);
	});

	it('names the services of a Compose project', () => {
		const faults = [
			{ atMs: 1, fault: { kind: 'cut', links: [{ from: 'api-1', to: 'order_db.v2' }] }, leader: 'api-1' },
			{ atMs: 2, fault: { kind: 'crash', nodes: ['order_db.v2'] } },
		];
		const scenario = { ...repro.options.scenario, faults };
		const options = { ...repro.options, nodeCount: 2, nodeNames: ['api-1', 'order_db.v2'], scenario };
		expect(refusal({ ...repro, options })).toBe('accepted');
		expect(refusal({ ...repro, options: { ...options, nodeNames: ['api-1', 'db'] } })).toMatch(
			/expected faults of the nodes api-1, db, got a fault of order_db.v2/,
		);
	});

	it('keeps the options of a server, and refuses the older format that has them in the command', () => {
		const withSystem = (choice: object) => ({ ...repro, options: { ...repro.options, ...choice } });
		const system = './shop --port 80 --client client.ts';
		const current = withSystem({ system, server: { port: 81, openapi: 'served', hints: `a.b = "it's, 1"` } });
		expect(readRepro(fileOf(formatRepro(current)), versions.faultline)).toEqual(current);
		expect(refusal(withSystem({ system, server: null }))).toBe('accepted');
		expect(refusal(withSystem({ system }))).toContain('older format');
		expect(refusal(withSystem({ system: './shop --openapi served' }))).toContain('older format');
		expect(refusal(withSystem({ system, server: { port: '80', client: 'c' } }))).toContain('options.server');
	});

	it('reports the error in another file, with a remedy', () => {
		const { options } = repro;
		expect(refusal('{')).toMatch(/UsageError: .*repro.json is not JSON/);
		expect(refusal({ valid: true })).toMatch(/a file from `faultline shrink`/);
		expect(refusal({ ...repro, repro: 2, faultline: '9.9.9' })).toMatch(/has format 2, .* \(9.9.9\)/);
		expect(refusal({ ...repro, faultline: '0.0.1' })).toMatch(/npx faultline@0.0.1 replay .*, or find and shrink/);
		expect(refusal({ ...repro, options: { ...options, seed: 'x' } })).toMatch(/damaged:[\s\S]*seed/);
		expect(refusal({ ...repro, options: { ...options, nodes: 3 } })).toMatch(/damaged:[\s\S]*"nodes"/);
		expect(refusal({ ...repro, options: { ...options, concurrency: 0 } })).toMatch(/damaged:[\s\S]*concurrency/);
		const operations = [{ ...options.scenario.operations[0], client: 4 }];
		expect(refusal({ ...repro, options: { ...options, scenario: { ...options.scenario, operations } } })).toMatch(
			/expected clients from 0 to 0, got client 4/,
		);
		expect(
			refusal({ ...repro, options: { ...options, scenario: { ...options.scenario, faults: crashOf('n2') } } }),
		).toMatch(/expected faults of the nodes n1, got a fault of n2/);
		expect(() => readRepro(join(folder, 'none.json'), versions.faultline)).toThrow(/Cannot read/);
	});
});

describe('replaying a repro', () => {
	const environment = { registry, versions };

	it('reproduces the failure, and reports whether the run is identical', async () => {
		const other = await replayRepro(fileOf(repro), environment);
		expect(other).toMatchObject({ reproduced: true, identical: false });
		const { traceHash } = other.run.verdict;
		expect(other.run.story?.steps.at(-1)?.text).toMatch(
			/client 0 reads x = null from n1, although 1 was written before/,
		);
		const again = await replayRepro(fileOf({ ...repro, traceHash }), environment);
		expect(again).toMatchObject({ reproduced: true, identical: true });
	});

	it.each([
		[{ options: { ...repro.options, system: 'rafft' } }, 'Expected a system, got `rafft`. Did you mean `raft`?'],
		[{ options: { ...repro.options, mutant: 'gone' } }, 'Expected a mutant of raft, got `gone`'],
		[{ options: { ...repro.options, seed: '99999999999999999999' } }, 'Expected a seed to be a whole number from 0 to'],
		[{ found: { ...repro.found, checker: 'bank' } }, 'expected a checker of kv of raft: linearizability, '],
	])(
		'rejects a repro that names an unknown part, because it would pass without a check: %j',
		async (changes, message) => {
			const file = fileOf({ ...repro, ...changes });
			await expect(replayRepro(file, environment)).rejects.toThrow(`${file} cannot be replayed here: ${message}`);
		},
	);

	it('refuses an operation that the system does not have', async () => {
		const operations = [{ atMs: 500, client: 0, f: 'wrte', key: 'x', value: 1 }];
		const file = fileOf({
			...repro,
			options: { ...repro.options, scenario: { ...repro.options.scenario, operations } },
		});
		await expect(replayRepro(file, environment)).rejects.toThrow(
			new UsageError('Expected an operation of the system, got `wrte`. Did you mean `write`?'),
		);
	});

	it('does not reproduce with the correct system', async () => {
		const fixed = { ...repro, options: { ...repro.options, mutant: null } };
		const { reproduced, run } = await replayRepro(fileOf(fixed), environment);
		expect(reproduced).toBe(false);
		expect(run.verdict.valid).toBe(true);
	});
});

describe('a repro whose power failure now comes before the acknowledgement', () => {
	const scenario = {
		operations: [{ atMs: 0, client: 0, f: 'add', value: 1 }],
		finalOperations: [{ atMs: 0, client: 0, f: 'read', value: null }],
		faults: [{ atMs: 107, untilMs: 108, fault: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' } }],
		endMs: 108,
	};
	const replayWith = (bug: CartBug) => {
		const system = cartWith(bug);
		const options = { ...repro.options, system: system.name, workload: system.defaultWorkload, mutant: null, scenario };
		const file = fileOf({ ...repro, found: { checker: 'set-full', type: 'lost-element', f: null }, options });
		return replayRepro(file, { registry: { ...registry, systems: [system] }, versions });
	};

	it('still fails if the program does not sync', async () => {
		expect(await replayWith('unsynced')).toMatchObject({ reproduced: true, stretch: 2 });
	});

	it('passes if it does', async () => {
		expect(await replayWith('race')).toMatchObject({ reproduced: false });
	});
});
