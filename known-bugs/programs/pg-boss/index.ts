import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromConda, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const pgBoss: ReleasedProgram = {
	name: 'pg-boss',
	campaign: [pathOf('pg-boss/pg-boss.faultline.ts')],
	definition: ['pg-boss.faultline.ts', 'app.mjs', '../rows.ts'],
	async install(version, folder) {
		await installFromConda(folder, 'nodejs=22');
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', `pg-boss@${version}`);
		copyFileSync(pathOf('pg-boss/app.mjs'), join(folder, 'app.mjs'));
		writeScript(folder, 'pg-boss-app', `'${folder}/bin/node' '${folder}/app.mjs'`);
	},
	rows: [{ id: 'pg-boss', kind: 'hunt', version: '12.40.0' }],
};
