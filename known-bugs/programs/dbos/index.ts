import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const dbos: ReleasedProgram = {
	name: 'dbos',
	campaign: [pathOf('dbos/dbos.faultline.ts')],
	definition: ['dbos.faultline.ts', 'server.py', '../endpoints.py', '../endpoints.ts'],
	install: (version, folder) => installFromPypi(folder, `dbos==${version}`),
	rows: [{ id: 'dbos', kind: 'hunt', version: '3.9.0' }],
};
