import { installFromConda } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const garage: ReleasedProgram = {
	name: 'garage',
	campaign: [pathOf('garage/garage.faultline.ts')],
	definition: ['garage.faultline.ts'],
	install: (version, folder) => installFromConda(folder, `garage=${version}`),
	rows: [{ id: 'garage', kind: 'hunt', version: '2.2.0' }],
};
