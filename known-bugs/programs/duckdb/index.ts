import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const duckdb: ReleasedProgram = {
	name: 'duckdb',
	campaign: storeCampaign(`python ${pathOf('duckdb/store.py')}`),
	definition: ['store.py', 'serve.py'],
	install: (version, folder) => installFromPypi(folder, `duckdb==${version}`),
	rows: [
		{
			id: 'duckdb-wal-default',
			kind: 'published',
			version: '1.5.2',
			corrected: '2.0.0',
			symptoms: [/^failed-start: /m, /Failure while replaying WAL.*no default database set/],
		},
		{ id: 'duckdb-checkpoint', kind: 'new', version: '2.0.1', symptoms: [/computed checksum/] },
	],
};
