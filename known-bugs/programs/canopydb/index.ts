import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const canopydb: ReleasedProgram = {
	name: 'canopydb',
	campaign: storeCampaign('env canopydb-store'),
	definition: ['main.rs'],
	install: (version, folder) =>
		buildWithCargo(folder, 'canopydb-store', pathOf('canopydb/main.rs'), `canopydb@=${version}`),
	rows: [{ id: 'canopydb', kind: 'hunt', version: '0.2.5' }],
};
