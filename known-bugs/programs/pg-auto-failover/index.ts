import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromDebian, runIn } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const sources = ['bookworm', 'trixie'].map(
	(release) =>
		`deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian ${release} main\n`,
);

/** Debian's newer binaries need a newer C library, so its source package is built into a copy of PostgreSQL 15. */
export const pgAutoFailover: ReleasedProgram = {
	name: 'pg-auto-failover',
	campaign: [pathOf('pg-auto-failover/pg-auto-failover.faultline.ts')],
	definition: ['pg-auto-failover.faultline.ts'],
	async install(version, folder) {
		const packages = ['postgresql-15', 'postgresql-client-15', 'postgresql-server-dev-15', 'libpq-dev', 'libpq5'];
		await installFromDebian(folder, ...packages);
		rmSync(join(folder, 'bin'));
		symlinkSync('debian/usr/lib/postgresql/15/bin', join(folder, 'bin'));
		const apt = join(folder, 'apt');
		mkdirSync(join(apt, 'partial'), { recursive: true });
		writeFileSync(join(folder, 'sources.list'), sources.join(''));
		const settings = [
			`Etc::sourcelist=${folder}/sources.list`,
			'Etc::sourceparts=-',
			`State::lists=${apt}`,
			`Cache=${apt}`,
		];
		const options = settings.map((setting) => `-oDir::${setting}`);
		await runIn(folder, 'apt-get', ...options, 'update');
		await runIn(folder, 'apt-get', ...options, 'source', `pg-auto-failover=${version}`);
		const source = readdirSync(folder).find((name) => name.startsWith('pg-auto-failover-'))!;
		const libraries = `LIBS=-L${folder}/debian/usr/lib/postgresql/15/lib -lpq -lpgcommon -lpgport -lncurses -lm`;
		const build = [`PG_CONFIG=${folder}/bin/pg_config`, `GIT_VERSION=${version}`, 'CFLAGS=-O0 -g0 -w', 'with_llvm=no'];
		await runIn(join(folder, source), 'make', '--silent', ...build, libraries, 'install');
	},
	rows: [{ id: 'pg-auto-failover', kind: 'hunt', version: '2.2-2' }],
};
