import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const sidequest: ReleasedProgram = {
	name: 'sidequest',
	// Without this option, the clients would run for the whole recovery time that the definition allows.
	campaign: [pathOf('sidequest/sidequest.faultline.ts'), '--recovery', '10s'],
	definition: ['sidequest.faultline.ts', 'app.mjs', 'jobs.mjs', '../rows.ts'],
	async install(version, folder) {
		const packages = [`sidequest@${version}`, `@sidequest/postgres-backend@${version}`, 'pg@8'];
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', ...packages);
		for (const file of ['app.mjs', 'jobs.mjs']) copyFileSync(pathOf(`sidequest/${file}`), join(folder, file));
		writeScript(folder, 'sidequest-app', `'${process.execPath}' '${folder}/app.mjs'`);
	},
	rows: [
		{ id: 'sidequest', kind: 'hunt', version: '1.16.4' },
		{
			id: 'sidequest-220',
			kind: 'second-blind',
			version: '1.16.4',
			symptoms: [
				/^(lost-effect|half-done|not-settled|final-check-failed|no-recovery|no-progress): /m,
				/^log: .*Migration failed:/m,
				/^(?![\s\S]*Migrated batch)/,
			],
		},
	],
};
