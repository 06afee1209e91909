import { buildWithCargo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const libraries = ['axum@0.8', 'tokio', 'tracing-subscriber', '--features=tokio/full'];

export const dEngine: ReleasedProgram = {
	name: 'd-engine',
	campaign: [pathOf('d-engine/d-engine.faultline.ts')],
	definition: ['d-engine.faultline.ts', 'main.rs'],
	// Its build needs `protoc` on the PATH, or in the variable PROTOC.
	install: (version, folder) =>
		buildWithCargo(
			folder,
			'd-engine-store',
			pathOf('d-engine/main.rs'),
			...['server', 'core', 'proto'].map((part) => `d-engine-${part}@=${version}`),
			...libraries,
		),
	rows: [{ id: 'd-engine', kind: 'hunt', version: '0.2.4' }],
};
