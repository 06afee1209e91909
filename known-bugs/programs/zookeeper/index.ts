import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromMaven } from '../../packages.ts';
import { outage, type ReleasedProgram } from '../../program.ts';

/** The server needs these, but its artifact marks them as provided. */
const libraries = ['io.dropwizard.metrics:metrics-core:4.1.12.1', 'org.xerial.snappy:snappy-java:1.1.10.5'];
/** Later versions mark it as optional. Without it the server logs nothing, so no symptom could match. */
const logger = 'ch.qos.logback:logback-classic:1.3.15';
const versionsWithLogger = ['3.9.1', '3.9.2'];

const lostData = /^(diverged-replicas|nonlinearizable|lost[\w-]*): /m;
const deadLogWriter = /NullPointerException[^\n]*\n(log: .*\n){0,8}?log: .*SyncRequestProcessor/;

export const zookeeper: ReleasedProgram = {
	name: 'zookeeper',
	campaign: ['zookeeper', '--runtime', 'sim'],
	definition: [],
	async install(version, folder) {
		const others = versionsWithLogger.includes(version) ? libraries : [...libraries, logger];
		await installFromMaven(folder, `org.apache.zookeeper:zookeeper:${version}`, ...others);
		// The built-in definition finds `lib/` next to this script of a release, and does not run it.
		mkdirSync(join(folder, 'bin'));
		writeFileSync(join(folder, 'bin/zkServer.sh'), '', { mode: 0o755 });
	},
	rows: [
		{
			id: 'zookeeper-4712',
			kind: 'published',
			version: '3.9.2',
			corrected: '3.9.4',
			symptoms: [lostData, deadLogWriter],
		},
		{
			id: 'zookeeper-4785',
			kind: 'published',
			version: '3.9.1',
			corrected: '3.9.4',
			symptoms: [lostData, /^log: .*Getting a diff from the leader/m, /^(?!.*NullPointerException)/s],
		},
		{
			id: 'zookeeper-2332',
			kind: 'published',
			version: '3.9.2',
			corrected: '3.9.4',
			symptoms: [/^failed-start: /m, /EOFException[^\n]*\n(log: .*\n){0,4}?log: .*FileHeader\.deserialize/],
		},
		{
			id: 'zookeeper-4708',
			kind: 'blind',
			version: '3.9.7',
			corrected: '3.10.0',
			symptoms: [outage, /^log: .*This leader is not the designated leader/m],
		},
		{
			id: 'zookeeper-first-snapshot',
			kind: 'new',
			version: '3.9.7',
			symptoms: [/^failed-start: /m, /No snapshot found, but there are log entries/],
		},
	],
};
