import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const fjall: ReleasedProgram = {
	name: 'fjall',
	campaign: storeCampaign('env fjall-store'),
	definition: ['main.rs'],
	install: (version, folder) => buildWithCargo(folder, 'fjall-store', pathOf('fjall/main.rs'), `fjall@=${version}`),
	rows: [{ id: 'fjall', kind: 'hunt', version: '3.1.13' }],
};
