import { installFromConda } from '../../packages.ts';
import type { ReleasedProgram } from '../../program.ts';

const notSerializable = /^(G2-item(-realtime)?|write-skew): /m;
const damagedData = /^(lost-write|stale-value|corrupt-value|unreadable-key): /m;

export const postgresql: ReleasedProgram = {
	name: 'postgresql',
	campaign: ['postgresql'],
	definition: [],
	install: (version, folder) => installFromConda(folder, `postgresql=${version}`),
	rows: [
		{ id: 'postgresql-g2', kind: 'published', version: '12.3', corrected: '13.23', symptoms: [notSerializable] },
		// No other violation of serializability is known in this version. Only Debian has a corrected one, and replaces it with each update.
		{ id: 'postgresql-empty-index', kind: 'published', version: '15.18', symptoms: [notSerializable] },
		{
			id: 'postgresql-2pc-replay',
			kind: 'published',
			version: '15.3',
			corrected: '15.4',
			symptoms: [/^log: .*recovering prepared transaction/m, /^log: .*FATAL: +lock .* is already held/m],
		},
		{
			id: 'postgresql-createdb',
			kind: 'published',
			version: '15.5',
			corrected: '15.6',
			symptoms: [/^log: .*FATAL: .*("base\/\d+" is not a valid data directory|base\/\d+\/pg_filenode\.map)/m],
		},
		{
			id: 'postgresql-twophase-file',
			kind: 'new',
			version: '15.5',
			symptoms: [/^log: .*FATAL: +incorrect size of file "pg_twophase\//m],
		},
		{
			id: 'postgresql-fsync',
			kind: 'published',
			version: '10.6',
			corrected: '11.3',
			symptoms: [/^log: .*ERROR: +could not fsync file "base\//m, damagedData],
		},
		{
			id: 'postgresql-gin-vacuum',
			kind: 'blind',
			version: '15.18',
			symptoms: [/\bgin\b/i, /^(unexpected-element|corrupt-value|corrupt-storage): |^log: .*could not read block/m],
		},
		{
			id: 'postgresql-gin-split',
			kind: 'blind',
			version: '15.18',
			symptoms: [
				/\bgin\b/i,
				/^(lost-element|lost-write|corrupt-storage): /m,
				/^log: .*(automatic recovery in progress|could not extend file)/m,
			],
		},
		{
			id: 'postgresql-toast-reindex',
			kind: 'blind',
			version: '15.18',
			symptoms: [/missing chunk number \d+ for toast value/, /reindex/i],
		},
	],
};
