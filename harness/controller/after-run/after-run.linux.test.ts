import { describe, expect, it } from 'vitest';
import { run, type TestDefinition } from '../../../index.ts';
import type { ActionContext, ReplicaData } from '../../model/index.ts';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { ask, ledger } from '../faults/fixtures/ledger.ts';

async function checkersOf(system: TestDefinition['system'], settings: Partial<TestDefinition> = {}) {
	return (await run({ system, runtime: 'sim', seed: 1, nemesis: [], time: '1s', ...settings })).verdict.checkers;
}

describe.skipIf(whyNoPython !== undefined)('replicas', () => {
	const dataOf = async (context: ActionContext) =>
		Object.fromEntries((await ask(context, 'read')).map((number) => [number, true]));
	const judge = async (mode: string, read: ReplicaData['read']) =>
		(await checkersOf(ledger(mode, { nodeCount: 2, replicaData: { read } })))['replicas'];
	const plain = async (context: ActionContext) => ({ data: await dataOf(context) });

	it('are valid if they agree, and invalid if they never do', async () => {
		expect(await judge('correct', plain)).toMatchObject({ valid: true });
		expect(await judge('skips-replica', plain)).toMatchObject({
			anomalies: [{ message: '60 s after the last operation, `3` is true on n1, but missing on n2.' }],
		});
	});

	it('are invalid if they differ at one position, and unknown if one lags or does not answer', async () => {
		const at = (positionOf: (node: string) => string) => async (context: ActionContext) => ({
			...(await plain(context)),
			position: positionOf(context.node),
		});
		expect(
			(
				await judge(
					'skips-replica',
					at(() => '7'),
				)
			)?.anomalies[0]?.message,
		).toMatch(/^At position 7 of the log/);
		expect(
			await judge(
				'skips-replica',
				at((node) => node),
			),
		).toMatchObject({ valid: 'unknown' });
		expect((await judge('correct', () => Promise.reject(new Error('busy'))))?.reason).toMatch(
			/could not be read.*busy/,
		);
	});
});

describe.skipIf(whyNoPython !== undefined)('a backup', () => {
	const judge = async (mode: string) => {
		const backup = {
			run: (context: ActionContext) => ask(context, 'backup'),
			restore: async (_: ActionContext, numbers: unknown) => numbers as number[],
		};
		return (await checkersOf(ledger(mode, { actions: { backup } }), { schedule: 'at 700ms backup' }))['backups'];
	};

	it('must have what was acknowledged before it, but nothing later', async () => {
		expect(await judge('correct')).toMatchObject({ valid: true });
		expect(await judge('stale-backup')).toMatchObject({ valid: false, anomalies: [{ type: 'incomplete-backup' }] });
	});
});
