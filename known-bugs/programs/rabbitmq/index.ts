import { installFromConda } from '../../packages.ts';
import { outage, type ReleasedProgram } from '../../program.ts';

export const rabbitmq: ReleasedProgram = {
	name: 'rabbitmq',
	campaign: ['rabbitmq', '--runtime', 'sim'],
	definition: [],
	install: (version, folder) => installFromConda(folder, `rabbitmq-server=${version}`),
	rows: [
		{
			id: 'rabbitmq-18114',
			kind: 'blind',
			version: '4.2.5',
			symptoms: [outage, /Cannot query members in store(?!.*Found the following metadata store members)/s],
		},
	],
};
