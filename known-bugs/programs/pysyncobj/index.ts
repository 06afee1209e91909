import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const pysyncobj: ReleasedProgram = {
	name: 'pysyncobj',
	campaign: [pathOf('pysyncobj/pysyncobj.faultline.ts')],
	definition: ['pysyncobj.faultline.ts', 'server.py', '../endpoints.py', '../endpoints.ts'],
	install: (version, folder) => installFromPypi(folder, `pysyncobj==${version}`),
	rows: [{ id: 'pysyncobj', kind: 'hunt', version: '0.3.17' }],
};
