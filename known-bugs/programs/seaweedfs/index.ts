import { installFromConda } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** socat and Redis are those of the host. */
export const seaweedfs: ReleasedProgram = {
	name: 'seaweedfs',
	campaign: [pathOf('seaweedfs/seaweedfs.faultline.ts')],
	definition: ['seaweedfs.faultline.ts'],
	install: (version, folder) => installFromConda(folder, `seaweedfs=${version}`),
	rows: [{ id: 'seaweedfs', kind: 'hunt', version: '4.18' }],
};
