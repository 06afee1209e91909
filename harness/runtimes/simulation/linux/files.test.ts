import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { exec, run } from '../../../../index.ts';
import { serverWith } from '../../../controller/recover/fixtures/systems.ts';
import { pathOf, python, whyNoPython } from './fixtures/python.ts';
import { runPrograms } from './fixtures/run-programs.ts';

const isRoot = process.getuid?.() === 0;

/** On the host, these results depend on the user and the file system. The expected ones are those of root on ext4. */
describe.skipIf(whyNoPython !== undefined)('files in the simulation', () => {
	it('behave as on ext4, and the result names what is refused', async () => {
		const { stdout, stderr, unsimulated } = await exec([python, pathOf('file_limits.py')]);
		expect(`${stdout}${stderr}`.split('\n')).toEqual([
			'O_DIRECT EINVAL EINVAL 512 EINVAL',
			'written by root 0o6777',
			'written by a user 0o777',
			'exchange EINVAL',
			'mount EPERM',
			'io_uring_setup ENOSYS',
			'',
		]);
		expect(unsimulated).toEqual([
			{ call: 'io_uring_setup', result: 'ENOSYS', programs: ['python3'] },
			{ call: 'mount', result: 'EPERM', programs: ['python3'] },
			{ call: 'renameat2 RENAME_EXCHANGE', result: 'EINVAL', programs: ['python3'] },
		]);
	});

	it.skipIf(!isRoot).each(['sync', 'true'])(
		'let root rename a directory of the host, which has one name after `%s` and a power failure',
		async (sync) => {
			const folder = pathOf('net-contract');
			const first = `touch /var/started ${folder}/new; sync; ${python} -c 'import os; os.rename("${folder}", "${folder}-moved")'; ${sync}`;
			const script = `if [ -e /var/started ]; then ls -d ${folder}*/*; else ${first}; fi; echo done; exec sleep 1000`;
			const { lines } = await runPrograms({
				commands: [['sh', '-c', script]],
				fault: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' },
			});
			const name = sync === 'sync' ? 'net-contract-moved' : 'net-contract';
			expect(lines.flatMap((line) => line.split('/fixtures/')[1] ?? [])).toEqual(
				[...readdirSync(folder), 'new'].sort().map((file) => `${name}/${file}`),
			);
		},
	);
});

it.skipIf(whyNoPython !== undefined)('the verdict names a refused syscall, and stays valid', async () => {
	const command = () => ['sh', '-c', `unshare -n true; exec ${python} -m http.server 8080`];
	const { verdict } = await run({
		system: serverWith('probing', { program: { command }, path: '/' }),
		runtime: 'sim',
		seed: 1,
	});
	expect(verdict.valid).toBe(true);
	expect(verdict.unsimulated).toContainEqual({ call: 'unshare', result: 'EPERM', programs: ['unshare'] });
});
