import { installFromConda } from '../../packages.ts';
import { outage, type ReleasedProgram } from '../../program.ts';

export const mongodb: ReleasedProgram = {
	name: 'mongodb',
	campaign: ['mongodb', '--runtime', 'sim'],
	definition: [],
	install: (version, folder) => installFromConda(folder, `mongodb=${version}`),
	rows: [
		{
			id: 'mongodb-125921',
			kind: 'blind',
			version: '8.3.7',
			symptoms: [outage, /^log: .*Failed sharding DDL coordinator.*collMod/m, /timeseries|system\.buckets/],
		},
		{
			id: 'mongodb-134533',
			kind: 'blind',
			version: '8.3.7',
			symptoms: [/^log: .*Going to start draining shard/m, /^log: .*Running movePrimary operation/m],
		},
		{
			id: 'mongodb-87919',
			kind: 'blind',
			version: '8.0.23',
			symptoms: [
				/^log: .*'startupRecoveryForRestore' is set and recovering from an unstable checkpoint/m,
				/^log: .*(unexpected timestamp usage|out-of-order timestamp update)/m,
			],
		},
	],
};
