import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const radicale: ReleasedProgram = {
	name: 'radicale',
	campaign: [pathOf('radicale/radicale.faultline.ts')],
	definition: ['radicale.faultline.ts'],
	install: (version, folder) => installFromPypi(folder, `radicale==${version}`),
	rows: [{ id: 'radicale', kind: 'hunt', version: '3.9.4' }],
};
