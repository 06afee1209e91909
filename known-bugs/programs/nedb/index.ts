import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const nedb: ReleasedProgram = {
	name: 'nedb',
	// It does not sync a change, so it only promises to survive a kill.
	campaign: [...storeCampaign('env nedb-store'), '--nemesis', 'crash-one', '--fault-points', 'on'],
	definition: ['store.cjs'],
	async install(version, folder) {
		await runIn(folder, 'npm', 'install', '--prefix', '.', `@seald-io/nedb@${version}`);
		copyFileSync(pathOf('nedb/store.cjs'), join(folder, 'store.cjs'));
		writeScript(folder, 'nedb-store', `'${process.execPath}' '${folder}/store.cjs'`);
	},
	rows: [{ id: 'nedb', kind: 'hunt', version: '4.1.2' }],
};
