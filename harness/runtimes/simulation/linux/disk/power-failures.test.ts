import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { run } from '../../../../../index.ts';
import { describeFault } from '../../../../explain/describe-fault.ts';
import { fromFunction, limit, repeat } from '../../../../generator/index.ts';
import { asyncClient, defineSystem } from '../../../../model/index.ts';
import { python, whyNoPython } from '../fixtures/python.ts';
import { runPrograms } from '../fixtures/run-programs.ts';

const pathOf = (script: string): string => fileURLToPath(new URL(`fixtures/${script}`, import.meta.url));

const twoCopies = (mode: string) =>
	defineSystem({
		name: 'two-copies',
		nodeCount: 1,
		program: { port: 8080, dataFolder: '/data', command: () => [python, '-IS', pathOf('two_copies.py'), mode] },
		createClient: asyncClient(({ home, http }) => ({
			async invoke({ f, value }) {
				const { text } = await http(home, f === 'add' ? 'POST' : 'GET', `/${value ?? ''}`);
				return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
			},
		})),
		operations: () => fromFunction((_, index) => ({ f: 'add', value: index })),
		finalOperations: () => limit(2, repeat({ f: 'read', value: null })),
		check: [{ checker: 'set-full' }],
		hasLeader: false,
		defaults: { timeMs: 3_000, recoveryMs: 1_000, rate: 30, concurrency: 2, operationTimeoutMs: 200 },
	});

describe.skipIf(whyNoPython !== undefined)('a power failure of a Linux program', () => {
	const test = { runtime: 'sim', seed: 1, schedule: 'every 250ms crash-torn n1 for 10ms' } as const;

	it('finds a server that relies on the order of pages, and names the file systems', async () => {
		// About one power failure in six loses only the middle page.
		const { verdict, faults } = await run({ ...test, system: twoCopies('order') });
		expect(verdict.checkers['set-full']?.anomalies[0]?.type).toBe('lost-element');
		expect(faults[0]?.fileSystems?.['n1']).toEqual(expect.arrayContaining(['ext4', 'xfs']));
		expect(describeFault(faults[0]!, ['n1'])).toContain('a part of its unsynced writes (possible on ext4');
	});

	it('does not accuse its correct form, even if pages tear', async () => {
		const disk = { fileSystem: 'xfs', sectorSize: '512' } as const;
		const { verdict, faults, options } = await run({ ...test, ...disk, system: twoCopies('checksum') });
		expect(verdict.valid).toBe(true);
		expect(options).toMatchObject(disk);
		// Only a torn page rules out btrfs here.
		expect(faults.map(({ fileSystems }) => fileSystems?.['n1'])).toContainEqual(['ext4', 'xfs']);
	});

	it.each([
		['/data', 'file'],
		['/proc', 'lost'],
	])('after `syncfs` of %s leaves: %s', async (folder, left) => {
		const first = `echo file >new; sync -f ${folder}`;
		const script = `if [ -e started ]; then cat new 2>/dev/null || echo lost; else touch started; sync; ${first}; fi; echo done; exec sleep 1000`;
		const fault = { kind: 'crash', nodes: ['n1'], unsynced: 'lost' } as const;
		const { lines } = await runPrograms({ commands: [['sh', '-c', script]], dataFolder: '/data', fault });
		expect(lines).toEqual([left]);
	});

	it('keeps a sparse file of 5 GB, and a store to a mapping once the kernel has written it back', async () => {
		const { lines } = await runPrograms({
			commands: [[python, '-uIS', pathOf('sparse.py')]],
			dataFolder: '/data',
			fault: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' },
		});
		expect(lines).toEqual(["5368709132 ['0123........', '..23456789..', '01234567....']", 'new old']);
	});
});

it.each([
	[{ system: 'raft', fileSystem: 'xfs' }, '`--file-system xfs` only for a Linux program'],
	[{ system: 'redis', runtime: 'process', sectorSize: '512' }, '`--sector-size 512` only with the runtime `sim`'],
	[{ system: 'redis', runtime: 'sim', fileSystem: 'btrfs', sectorSize: '512' }, 'no `--sector-size`'],
] as const)('rejects %o', async (test, message) => {
	await expect(run(test)).rejects.toThrow(message);
});
