import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const hiqlite: ReleasedProgram = {
	name: 'hiqlite',
	campaign: [pathOf('hiqlite/hiqlite.faultline.ts')],
	definition: ['hiqlite.faultline.ts', 'main.rs'],
	install(version, folder) {
		const crates = [`hiqlite@=${version}`, 'axum@0.8', 'tokio', 'tracing-subscriber', '--features=tokio/full'];
		return buildWithCargo(folder, 'hiqlite-sql', pathOf('hiqlite/main.rs'), ...crates);
	},
	rows: [{ id: 'hiqlite', kind: 'hunt', version: '0.15.3' }],
};
