import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromPypi, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const writeSchema = "import absurdctl, pathlib; pathlib.Path('absurd.sql').write_text(absurdctl.BUNDLED_SCHEMA_SQL)";

/** The SDK for TypeScript, with the schema that `absurdctl` of the same version contains. PostgreSQL is that of the host. */
export const absurd: ReleasedProgram = {
	name: 'absurd',
	campaign: [pathOf('absurd/absurd.faultline.ts')],
	definition: ['absurd.faultline.ts', 'app.mjs', '../rows.ts'],
	async install(version, folder) {
		await installFromPypi(folder, `absurdctl==${version}`);
		await runIn(folder, 'bin/python', '-c', writeSchema);
		await runIn(folder, 'npm', 'install', '--prefix', '.', '--ignore-scripts', `absurd-sdk@${version}`, 'pg@8');
		copyFileSync(pathOf('absurd/app.mjs'), join(folder, 'app.mjs'));
		writeScript(folder, 'absurd-app', `'${process.execPath}' '${folder}/app.mjs'`);
	},
	rows: [{ id: 'absurd', kind: 'hunt', version: '0.5.1' }],
};
