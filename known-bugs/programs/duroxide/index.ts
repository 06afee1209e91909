import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** The wheel bundles the runtime and its provider for PostgreSQL, which is that of the host. */
export const duroxide: ReleasedProgram = {
	name: 'duroxide',
	campaign: [pathOf('duroxide/duroxide.faultline.ts')],
	definition: ['duroxide.faultline.ts', 'app.py', '../endpoints.py', '../rows.ts'],
	install: (version, folder) => installFromPypi(folder, '--only-binary=:all:', `duroxide==${version}`),
	rows: [{ id: 'duroxide', kind: 'hunt', version: '0.2.2' }],
};
