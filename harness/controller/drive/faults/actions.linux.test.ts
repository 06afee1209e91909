import { describe, expect, it } from 'vitest';
import { run, type TestDefinition } from '../../../../index.ts';
import { isAimed } from '../../../model/index.ts';
import { whyNoPython } from '../../../runtimes/simulation/linux/fixtures/python.ts';
import { recordScenario } from '../../plan/scenario/record-scenario.ts';
import { ledger } from './fixtures/ledger.ts';

const test = (system: TestDefinition['system'], settings: Partial<TestDefinition>) =>
	run({ system, runtime: 'sim', seed: 1, nemesis: [], ...settings });

describe.skipIf(whyNoPython !== undefined)('an action', () => {
	it('is recorded like a fault, and repeats with its seed', async () => {
		const settings = { schedule: 'every 600ms compact n1' };
		const first = await test(ledger('correct'), settings);
		expect(first.verdict.valid).toBe(true);
		expect(first.faults.map(({ type }) => type).join()).toBe('inject,heal,inject,heal,inject,heal');
		expect(recordScenario(first).faults[0]).toMatchObject({
			atMs: 600,
			fault: { kind: 'action', name: 'compact', nodes: ['n1'] },
		});
		expect((await test(ledger('correct'), settings)).verdict.traceHash).toBe(first.verdict.traceHash);
	});

	it('reaches a bug that no other fault does', async () => {
		expect((await test(ledger('compaction-drops'), { nemesis: ['action'] })).verdict.valid).toBe(false);
		expect((await test(ledger('compaction-drops'), { nemesis: ['pause'] })).verdict.valid).toBe(true);
	});

	it('has its file operations among the fault points of a run with steps', async () => {
		const { verdict, faults } = await test(ledger('correct'), {
			steps: 5,
			schedule: 'when n1 reaches "serving write new": kill',
		});
		expect(verdict.valid).toBe(true);
		expect(faults).toContainEqual(
			expect.objectContaining({ fault: expect.objectContaining({ at: expect.anything() }) }),
		);
	});

	it('is interrupted at its fault points, although it blocks all clients', async () => {
		const settings = { nemesis: ['fault-point-kill', 'compact'], pace: 'progress', time: '1s', rate: 100 } as const;
		for (const seed of [1, 2]) {
			const { verdict, faults } = await test(ledger('correct'), { ...settings, seed });
			expect(verdict.valid).toBe(true);
			expect(faults.map(({ fault }) => isAimed(fault) && fault.at.target)).toContain('new');
			expect((await test(ledger('compacts-in-place'), { ...settings, seed })).verdict.valid).toBe(false);
		}
	});

	it('may fail while its node is down', async () => {
		const { verdict, faults } = await test(ledger('correct'), {
			schedule: 'at 1s crash n1 for 500ms; at 1200ms compact',
		});
		expect(verdict.valid).toBe(true);
		expect(faults.find(({ type, fault }) => type === 'heal' && fault.kind === 'action')?.error).toBeDefined();
	});

	it('is an error if it always throws or hangs', async () => {
		const system = ledger('correct', {
			actions: { throws: () => Promise.reject(new Error('no such table')), hangs: ({ sleep }) => sleep(1e6) },
		});
		await expect(test(system, { nemesis: ['throws'] })).rejects.toThrow(/`throws` never succeeded.*no such table/);
		await expect(test(system, { nemesis: ['hangs'] })).rejects.toThrow(/`hangs` never succeeded.*within 10000 ms/);
	});

	it('is retried on the other nodes if its own always refuses it', async () => {
		const asked: string[] = [];
		const picky = async ({ node }: { readonly node: string }) => {
			if (asked.push(node) && node === 'n1') throw new Error('not on this node');
		};
		const { verdict } = await test(ledger('correct', { actions: { picky } }), { nodes: 2, schedule: 'at 1s picky n1' });
		expect([verdict.valid, asked]).toEqual([true, ['n1', 'n1', 'n2']]);
	});

	it('must exist, have a name of its own, and name a role that exists', async () => {
		const work = async () => {};
		await expect(test(ledger('correct'), { nemesis: ['compakt'] })).rejects.toThrow(/`compakt`.*`compact`/s);
		await expect(test(ledger('correct'), { schedule: 'at 1s compakt' })).rejects.toThrow(/`compakt`.*`compact`/s);
		await expect(test(ledger('correct', { actions: { crash: work } }), {})).rejects.toThrow(/a nemesis has this one/);
		const stranger = ledger('correct', { actions: { vacuum: { role: 'db', run: work } } });
		await expect(test(stranger, {})).rejects.toThrow(/`role` of the action `vacuum`.*got `db`/);
	});
});
