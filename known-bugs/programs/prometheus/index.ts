import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** The program embeds the server's database, because a build of the whole server takes a quarter of an hour. */
export const prometheus: ReleasedProgram = {
	name: 'prometheus',
	campaign: [pathOf('prometheus/prometheus.faultline.ts')],
	definition: ['main.go', 'prometheus.faultline.ts'],
	install: (version, folder) =>
		buildWithGo(folder, 'samples', pathOf('prometheus/main.go'), `github.com/prometheus/prometheus@v${version}`),
	rows: [{ id: 'prometheus-20547', kind: 'published', version: '0.316.0', symptoms: [/^incomplete-backup: /m] }],
};
