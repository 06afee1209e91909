import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterFault } from '../../../model/index.ts';
import { pathOf, python, whyNoPython } from '../linux/fixtures/python.ts';
import { type ProgramRun, runPrograms } from '../linux/fixtures/run-programs.ts';
import type { SetupResult } from './run-setup.ts';
import { storedSetup } from './stored-setup.ts';

let folder: string;
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), 'faultline-setup-'));
	vi.stubEnv('TMPDIR', folder);
});
afterEach(() => {
	vi.unstubAllEnvs();
	rmSync(folder, { recursive: true });
});

it('a setup runs again only if a file has changed that it had used', async () => {
	const file = join(folder, 'initdb');
	writeFileSync(file, 'old');
	const make = vi.fn(async (): Promise<SetupResult> => ({ records: { names: [] }, owners: [], usedFiles: [file] }));
	const get = (...args: readonly string[]): Promise<SetupResult> =>
		storedSetup({ args, env: {}, folder: '/', seed: '0' }, make);
	const first = await get('initdb');
	expect(await get('initdb')).toEqual(first);
	expect(make).toHaveBeenCalledTimes(1);
	await get('initdb', '--other');
	expect(make).toHaveBeenCalledTimes(2);
	writeFileSync(file, 'newer');
	await get('initdb');
	expect(make).toHaveBeenCalledTimes(3);
});

describe.skipIf(whyNoPython !== undefined)('the files of a setup', () => {
	const command = (what: string): readonly string[] => [python, '-u', pathOf('setup.py'), what];
	const run = (seed: string, fault?: Partial<ClusterFault>): Promise<ProgramRun> =>
		runPrograms({
			commands: [command('show')],
			setup: command('make'),
			dataFolder: '/data',
			seed,
			...(fault && { fault: { kind: 'crash', nodes: ['n1'], ...fault } as ClusterFault }),
		});

	it('are the same for each seed, and in the run that makes them', async () => {
		const first = await run('1');
		expect(first.lines).toHaveLength(2);
		expect(first.lines[0]).toMatch(/^link 0o100640 999 100000 /);
		expect(await run('1')).toEqual(first);
		const contents = ({ lines }: ProgramRun): readonly (readonly string[])[] =>
			lines.map((line) => line.split(' ').slice(-3));
		expect(contents(await run('2'))).toEqual(contents(first));
	});

	it('have other random numbers on each node, also when they are cached, unless the nodes are clones', async () => {
		const setup = ['sh', '-c', 'od -An -N16 -tx1 /dev/urandom >id; cat /proc/sys/kernel/random/uuid >>id'];
		const show = ['sh', '-c', 'cat id; echo done; sleep 9999'];
		const idOfNode = async (count: number, options = {}): Promise<readonly string[]> =>
			(await runPrograms({ commands: Array(count).fill(show), setup, dataFolder: '/data', ...options })).lines;
		const ids = [await idOfNode(1), await idOfNode(2), await idOfNode(3)];
		expect(new Set(ids.flat()).size).toBe(6);
		expect(await idOfNode(2, { seed: '8' })).toEqual(ids[1]);
		expect(await idOfNode(3, { clonesSetup: true })).toEqual(ids[0]);
	});

	it('survive a power failure, which may undo their changes', async () => {
		const names = async (fault: Partial<ClusterFault>): Promise<readonly (string | undefined)[]> =>
			(await run('1', fault)).lines.map((line) => line.split(' ')[0]);
		expect(await names({})).toEqual(['link', 'moved']);
		expect(await names({ unsynced: 'lost' })).toEqual(['link', 'old/moved']);
	});

	it('may come from a server that the setup starts and asks', async () => {
		const script = [
			'import socket',
			"server = socket.create_server(('127.0.0.1', 5432))",
			"socket.create_connection(('localhost', 5432)).sendall(b'CREATE TABLE\\n')",
			"open('/data/tables', 'wb').write(server.accept()[0].recv(100))",
		].join('\n');
		const setup = [python, '-c', script];
		const { lines } = await runPrograms({
			commands: [['sh', '-c', 'cat tables; echo done; sleep 9999']],
			setup,
			dataFolder: '/data',
		});
		expect(lines).toEqual(['CREATE TABLE']);
	});

	it('are missing if it fails, which ends the run with its log', async () => {
		const setup = ['sh', '-c', 'echo no space; exit 3'];
		await expect(runPrograms({ commands: [command('show')], setup })).rejects.toThrow(/exited with code 3.*no space/s);
	});
});
