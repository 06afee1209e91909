import { join } from 'node:path';
import { installFromConda, runIn } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const withoutDiskErrors = /^(?!.*\nfault: [^\n]*"syscall-error)/s;

export const sqlite: ReleasedProgram = {
	name: 'sqlite',
	campaign: [pathOf('sqlite/sqlite.faultline.ts')],
	definition: ['server.c', 'sqlite.faultline.ts'],
	async install(version, folder) {
		await installFromConda(folder, `sqlite=${version}`);
		const library = ['-Iconda/include', '-Lconda/lib', `-Wl,-rpath,${join(folder, 'conda/lib')}`, '-lsqlite3'];
		await runIn(folder, 'cc', '-g', '-o', 'bin/sqlite-set', pathOf('sqlite/server.c'), ...library);
	},
	rows: [
		{
			id: 'sqlite-wal-reset',
			kind: 'published',
			version: '3.51.2',
			corrected: '3.53.4',
			symptoms: [/^lost[\w-]*: |^log: .*malformed/m, withoutDiskErrors],
		},
	],
};
