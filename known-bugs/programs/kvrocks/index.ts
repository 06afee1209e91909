import { installFromConda } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const kvrocks: ReleasedProgram = {
	name: 'kvrocks',
	campaign: [pathOf('kvrocks/kvrocks.faultline.ts')],
	definition: ['kvrocks.faultline.ts'],
	install: (version, folder) => installFromConda(folder, `kvrocks=${version}`),
	rows: [{ id: 'kvrocks', kind: 'hunt', version: '2.14.0' }],
};
