import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const procrastinate: ReleasedProgram = {
	name: 'procrastinate',
	campaign: [pathOf('procrastinate/procrastinate.faultline.ts')],
	definition: ['procrastinate.faultline.ts', 'app.py', '../endpoints.py', '../rows.ts'],
	install: (version, folder) => installFromPypi(folder, `procrastinate==${version}`, 'psycopg[binary]'),
	rows: [{ id: 'procrastinate', kind: 'hunt', version: '3.10.0' }],
};
