import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const persistQueue: ReleasedProgram = {
	name: 'persist-queue',
	campaign: [pathOf('persist-queue/persist-queue.faultline.ts')],
	definition: ['persist-queue.faultline.ts', 'server.py', '../endpoints.py', '../endpoints.ts'],
	install: (version, folder) => installFromPypi(folder, `persist-queue==${version}`),
	rows: [{ id: 'persist-queue', kind: 'hunt', version: '1.1.0' }],
};
