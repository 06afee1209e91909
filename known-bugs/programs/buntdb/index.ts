import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const buntdb: ReleasedProgram = {
	name: 'buntdb',
	campaign: storeCampaign('env buntdb-store'),
	definition: ['main.go'],
	install: (version, folder) =>
		buildWithGo(folder, 'buntdb-store', pathOf('buntdb/main.go'), `github.com/tidwall/buntdb@v${version}`),
	rows: [{ id: 'buntdb', kind: 'hunt', version: '1.4.0' }],
};
