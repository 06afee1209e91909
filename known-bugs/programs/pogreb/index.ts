import { buildWithGo } from '../../packages.ts';
import { lostChange, pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const pogreb: ReleasedProgram = {
	name: 'pogreb',
	campaign: storeCampaign('env pogreb'),
	definition: ['main.go'],
	install: (version, folder) =>
		buildWithGo(folder, 'pogreb', pathOf('pogreb/main.go'), `github.com/akrylysov/pogreb@v${version}`),
	rows: [{ id: 'pogreb-close', kind: 'new', version: '0.10.2', symptoms: [/reaches "shutdown /, lostChange] }],
};
