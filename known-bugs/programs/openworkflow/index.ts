import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const openworkflow: ReleasedProgram = {
	name: 'openworkflow',
	campaign: [pathOf('openworkflow/openworkflow.faultline.ts')],
	definition: ['openworkflow.faultline.ts', 'app.mjs', '../rows.ts'],
	async install(version, folder) {
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', `openworkflow@${version}`, 'postgres@3');
		copyFileSync(pathOf('openworkflow/app.mjs'), join(folder, 'app.mjs'));
		writeScript(folder, 'openworkflow-app', `'${process.execPath}' '${folder}/app.mjs'`);
	},
	rows: [{ id: 'openworkflow', kind: 'hunt', version: '0.10.1' }],
};
