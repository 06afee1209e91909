import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** The program embeds Medusa's order module, as Medusa's manual describes for applications of one's own. */
export const medusa: ReleasedProgram = {
	name: 'medusa',
	campaign: [pathOf('medusa/medusa.faultline.ts')],
	definition: ['medusa.faultline.ts', 'app.cjs', '../endpoints.ts'],
	async install(version, folder) {
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', `@medusajs/order@${version}`);
		copyFileSync(pathOf('medusa/app.cjs'), join(folder, 'app.cjs'));
		writeScript(folder, 'medusa-app', `'${process.execPath}' '${folder}/app.cjs'`);
	},
	rows: [
		{
			id: 'medusa-16823',
			kind: 'published',
			version: '2.21.2',
			symptoms: [/the order has one item, which counts its returns/],
		},
	],
};
