import { installFromPypi } from '../../packages.ts';
import { lostChange, pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const zodb: ReleasedProgram = {
	name: 'zodb',
	campaign: storeCampaign(`python ${pathOf('zodb/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `ZODB==${version}`),
	rows: [{ id: 'zodb-pack', kind: 'new', version: '6.4', symptoms: [/reaches "\w+ \w+ db\.fs/, lostChange] }],
};
