import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromConda, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const restate: ReleasedProgram = {
	name: 'restate',
	campaign: [pathOf('restate/restate.faultline.ts')],
	definition: ['restate.faultline.ts', 'app.mjs', 'tools.mjs'],
	async install(version, folder) {
		await installFromConda(folder, 'nodejs=22');
		const server = '@restatedev/restate-server-linux-x64';
		const control = '@restatedev/restatectl-linux-x64';
		const specs = [`${server}@${version}`, `${control}@1.7.12`, '@restatedev/restate-sdk@1.17.2'];
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', ...specs);
		copyFileSync(pathOf('restate/app.mjs'), join(folder, 'app.mjs'));
		writeScript(folder, 'restate-server', `'${folder}/node_modules/${server}/bin/restate-server'`);
		writeScript(folder, 'restatectl', `'${folder}/node_modules/${control}/bin/restatectl'`);
		writeScript(folder, 'restate-app', `'${folder}/bin/node' '${folder}/app.mjs'`);
	},
	rows: [{ id: 'restate', kind: 'hunt', version: '1.8.1' }],
};
