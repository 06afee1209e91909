import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const redb: ReleasedProgram = {
	name: 'redb',
	campaign: storeCampaign('env redb-store'),
	definition: ['main.rs'],
	install: (version, folder) => buildWithCargo(folder, 'redb-store', pathOf('redb/main.rs'), `redb@=${version}`),
	rows: [
		{
			id: 'redb-grow',
			kind: 'published',
			version: '4.1.0',
			corrected: '4.2.0',
			// Version 4.1.0 panics. Later versions report the same state as an error.
			symptoms: [/raw_file_len\(\)\? >= header\.layout\(\)\.len\(\)|File truncated below stored layout/],
		},
	],
};
