import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** PostgreSQL is that of the host. */
export const oban: ReleasedProgram = {
	name: 'oban',
	campaign: [pathOf('oban/oban.faultline.ts')],
	definition: ['oban.faultline.ts', 'app.py', '../endpoints.py', '../rows.ts'],
	install: (version, folder) => installFromPypi(folder, `oban==${version}`),
	rows: [{ id: 'oban', kind: 'hunt', version: '0.7.0' }],
};
