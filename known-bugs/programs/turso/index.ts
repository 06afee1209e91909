import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const turso: ReleasedProgram = {
	name: 'turso',
	campaign: storeCampaign(`python ${pathOf('turso/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `pyturso==${version}`),
	rows: [{ id: 'turso', kind: 'hunt', version: '0.8.4' }],
};
