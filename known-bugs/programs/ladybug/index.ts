import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const ladybug: ReleasedProgram = {
	name: 'ladybug',
	campaign: storeCampaign(`python ${pathOf('ladybug/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `ladybug==${version}`),
	rows: [{ id: 'ladybug', kind: 'hunt', version: '0.22.0' }],
};
