import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const persy: ReleasedProgram = {
	name: 'persy',
	campaign: storeCampaign('env persy-store'),
	definition: ['main.rs'],
	install: (version, folder) => buildWithCargo(folder, 'persy-store', pathOf('persy/main.rs'), `persy@=${version}`),
	rows: [{ id: 'persy', kind: 'hunt', version: '1.8.1' }],
};
