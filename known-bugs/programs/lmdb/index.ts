import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const lmdb: ReleasedProgram = {
	name: 'lmdb',
	campaign: storeCampaign(`python ${pathOf('lmdb/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `lmdb==${version}`),
	rows: [{ id: 'lmdb', kind: 'hunt', version: '3.0.0' }],
};
