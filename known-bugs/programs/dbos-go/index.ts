import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const library = 'github.com/dbos-inc/dbos-transact-golang';

/** PostgreSQL is that of the host. */
export const dbosGo: ReleasedProgram = {
	name: 'dbos-go',
	campaign: [pathOf('dbos-go/dbos-go.faultline.ts')],
	definition: ['dbos-go.faultline.ts', 'main.go', '../rows.ts'],
	install: (version, folder) => buildWithGo(folder, 'dbos-app', pathOf('dbos-go/main.go'), `${library}@v${version}`),
	rows: [{ id: 'dbos-go', kind: 'hunt', version: '1.9.0' }],
};
