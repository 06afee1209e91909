import { runIn } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** PostgreSQL 15 and etcd are those of the host. */
export const patroni: ReleasedProgram = {
	name: 'patroni',
	campaign: [pathOf('patroni/patroni.faultline.ts')],
	definition: ['patroni.faultline.ts'],
	async install(version, folder) {
		// Patroni does not run as root, so it cannot use an interpreter in root's home folder.
		await runIn(folder, '/usr/bin/python3', '-m', 'venv', '--without-pip', '.');
		const specs = [`patroni[etcd3]==${version}`, 'psycopg2-binary'];
		await runIn(folder, 'python3', '-m', 'pip', '--python', 'bin/python', 'install', '--quiet', ...specs);
	},
	rows: [
		{
			id: 'patroni-2779',
			kind: 'published',
			version: '3.0.2',
			corrected: '4.1.5',
			// Only a node that is already a primary logs this. A replica logs "promoted self to leader".
			symptoms: [/^lost-element: /m, /^log: .*acquired session lock as a leader/m, /^log: .*promoted self to leader/m],
		},
	],
};
