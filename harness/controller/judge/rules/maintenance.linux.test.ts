import { describe, expect, it } from 'vitest';
import { run, type TestDefinition } from '../../../../index.ts';
import type { ActionContext, ReplicaData, ReplicaState } from '../../../model/index.ts';
import { whyNoPython } from '../../../runtimes/simulation/linux/fixtures/python.ts';
import { ask, ledger } from '../../drive/faults/fixtures/ledger.ts';

async function checkersOf(system: TestDefinition['system'], settings: Partial<TestDefinition> = {}) {
	return (await run({ system, runtime: 'sim', seed: 1, nemesis: [], time: '1s', ...settings })).verdict.checkers;
}

function failingSyncsOf(node: string): Partial<TestDefinition> {
	const fault = { kind: 'disk-write-error', nodes: [node], probability: 1 } as const;
	return {
		nemesis: { name: 'syncs', description: 'fails syncs', kinds: [fault.kind], choose: () => fault },
		time: '4s',
	};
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
			anomalies: [{ message: '360 s after the last operation, `3` is true on n1, but missing on n2.' }],
		});
	});

	it('are to review if one has stopped after a disk error, and invalid if it does not catch up after a restart', async () => {
		const afterError = async (mode: string) => {
			const system = ledger(mode, { nodeCount: 2, replicaData: { read: plain } });
			return (await checkersOf(system, failingSyncsOf('n2')))['replicas'];
		};
		expect(await afterError('stops')).toMatchObject({
			valid: 'unknown',
			toReview: [{ reason: expect.stringContaining('restarted n2') }],
		});
		expect(await afterError('stops-for-good')).toMatchObject({ anomalies: [{ type: 'diverged-replicas' }] });
	});

	it('show where two long values differ', async () => {
		const read = async ({ node }: ActionContext) => ({
			data: { all: `${'a'.repeat(500)}-${node}-${'z'.repeat(500)}` },
		});
		expect((await judge('correct', read))?.anomalies[0]?.message).toMatch(/is …a+-n1-z+… on n1, but …a+-n2-z+… on n2/);
	});

	it.each([new Map(), { key: new Set() }, { key: [new Date(0)] }])(
		'refuse data that cannot be compared: %o',
		async (data) => {
			const read = async () => ({ data: data as object as ReplicaState['data'] });
			await expect(judge('correct', read)).rejects.toThrow(/to return plain objects.*`(Map|Set|Date)`/);
		},
	);

	it('are invalid if they differ at one position or one lags for ever, and unknown if one does not answer', async () => {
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
		).toMatchObject({ anomalies: [{ type: 'diverged-replicas' }] });
		expect((await judge('correct', () => Promise.reject(new Error('busy'))))?.reason).toMatch(
			/could not be read.*busy/,
		);
	});
});

it.skipIf(whyNoPython !== undefined)(
	'a node that refuses writes from a disk error until its next start is to review',
	async () => {
		const { recovery } = await checkersOf(ledger('stops'), failingSyncsOf('n1'));
		expect(recovery).toMatchObject({
			valid: 'unknown',
			toReview: [{ behavior: 'recovery by a further restart of a node' }],
		});
	},
);

describe.skipIf(whyNoPython !== undefined)("the system's own checker", () => {
	const judge = async (checkIntegrity: (context: ActionContext) => Promise<readonly string[]>) =>
		(await checkersOf(ledger('correct', { nodeCount: 2, checkIntegrity })))['integrity'];

	it('is asked on each node, and again if it is busy', async () => {
		let calls = 0;
		const result = await judge(async ({ node }) => {
			if (calls++ < 2) throw new Error('busy');
			return node === 'n2' ? ['page 7 is torn', 'page 8 is torn'] : [];
		});
		expect(result).toMatchObject({
			valid: false,
			anomalies: [
				{ type: 'corrupt-storage', message: 'After the run, n2 reports damage: page 7 is torn (and 1 more)' },
			],
		});
	});

	it('is named if it is missing', async () => {
		expect(await judge(() => Promise.reject(new Error('fsck is not installed')))).toMatchObject({
			valid: 'unknown',
			reason: 'the integrity of n1 could not be checked: fsck is not installed',
		});
	});
});

describe.skipIf(whyNoPython !== undefined)('an action that fails after a crash', () => {
	const judge = async (worksAgainAtMs: number) => {
		const compact = async ({ now }: ActionContext) => {
			if (now() < worksAgainAtMs) throw new Error('the lock is held');
		};
		const system = ledger('correct', { actions: { compact: { run: compact } } });
		return (await checkersOf(system, { schedule: 'at 200ms crash n1 for 100ms; at 700ms compact' }))['actions'];
	};

	it('is to review if it works late', async () => {
		expect(await judge(100_000)).toMatchObject({
			toReview: [{ behavior: expect.stringMatching(/^action compact within/) }],
		});
	});

	it('is an error of the test if it never works without faults either', async () => {
		await expect(judge(Number.POSITIVE_INFINITY)).rejects.toThrow('never succeeded');
	});
});

describe.skipIf(whyNoPython !== undefined)('a backup', () => {
	const judge = async (mode: string, convert = (numbers: number[]): object => numbers) => {
		const backup = {
			run: (context: ActionContext) => ask(context, 'backup'),
			restore: async (_: ActionContext, numbers: unknown) => convert(numbers as number[]) as number[],
		};
		return (await checkersOf(ledger(mode, { actions: { backup } }), { schedule: 'at 700ms backup' }))['backups'];
	};

	it('must have what was acknowledged before it, but nothing later', async () => {
		expect(await judge('correct')).toMatchObject({ valid: true });
		expect(await judge('stale-backup')).toMatchObject({ valid: false, anomalies: [{ type: 'incomplete-backup' }] });
	});

	it('is not accused if `restore` returns other types', async () => {
		await expect(judge('correct', (numbers) => new Set(numbers))).rejects.toThrow('got a `Set`');
		await expect(judge('correct', (numbers) => numbers.map(String))).rejects.toThrow('got the string "0"');
	});

	it('is accused of a missing number although it has a string with the same digits', async () => {
		const result = await judge('correct', ([first, ...others]) => [String(first), ...others]);
		expect(result).toMatchObject({ valid: false, anomalies: [{ type: 'incomplete-backup' }] });
	});
});
