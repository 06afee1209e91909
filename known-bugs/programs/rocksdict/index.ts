import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const rocksdict: ReleasedProgram = {
	name: 'rocksdict',
	campaign: storeCampaign(`python ${pathOf('rocksdict/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `rocksdict==${version}`),
	rows: [{ id: 'rocksdict-open', kind: 'new', version: '0.3.29', symptoms: [/does not match existing comparator/] }],
};
