import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { installFromDebian } from '../../packages.ts';
import type { ReleasedProgram } from '../../program.ts';

/** The tool that creates the first files is that of the host. */
export const mariadb: ReleasedProgram = {
	name: 'mariadb',
	campaign: ['mariadb'],
	definition: [],
	async install(version, folder) {
		await installFromDebian(folder, `mariadb-server-core=1:${version}-*`);
		symlinkSync('../sbin/mariadbd', join(folder, 'bin/mariadbd'));
	},
	rows: [
		{
			id: 'mariadb-38056',
			kind: 'blind',
			version: '10.11.19',
			symptoms: [
				/^log: .*(row_vers_impl_x_locked|row_undo_mod_sec_is_unsafe|btr_copy_z?blob_prefix|FIL_PAGE_TYPE=\d+ on BLOB|compressed BLOB)/m,
			],
		},
		{
			id: 'mariadb-40728',
			kind: 'blind',
			version: '10.11.19',
			// Kills alone make the recovery fail.
			symptoms: [
				/^(failed-start|no-recovery): /m,
				/^log: .*InnoDB: (Tablespace \d+ was not found at|Cannot replay rename of tablespace)/m,
				/^(?!.*\nfault: [^\n]*"(unsynced|syscall-error|disk-))/s,
			],
		},
		{
			id: 'mariadb-40756',
			kind: 'blind',
			version: '10.11.19',
			symptoms: [/^log: .*Multi-batch recovery needed/m, /^log: .*outside the bounds of the file/m],
		},
	],
};
