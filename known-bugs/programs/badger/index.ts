import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const badger: ReleasedProgram = {
	name: 'badger',
	campaign: storeCampaign('env badger-store'),
	definition: ['main.go'],
	install: (version, folder) =>
		buildWithGo(folder, 'badger-store', pathOf('badger/main.go'), `github.com/dgraph-io/badger/v4@v${version}`),
	rows: [{ id: 'badger', kind: 'hunt', version: '4.9.6' }],
};
