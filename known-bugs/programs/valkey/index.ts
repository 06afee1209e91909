import { installFromConda } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const valkey: ReleasedProgram = {
	name: 'valkey',
	campaign: [pathOf('valkey/valkey.faultline.ts')],
	definition: ['valkey.faultline.ts'],
	install: (version, folder) => installFromConda(folder, `valkey-server=${version}`),
	rows: [
		{
			id: 'valkey-5406',
			kind: 'published',
			version: '9.1.0',
			// The primary's last word on the synchronization is that it waits.
			symptoms: [
				/^diverged-replicas: /m,
				/^fault: .*"clock-step"/m,
				/Delay next BGSAVE for diskless SYNC(?!.*Starting BGSAVE for SYNC)/s,
			],
		},
		{ id: 'valkey-manifest', kind: 'new', version: '9.1.0', symptoms: [/Unable to obtain the AOF file/] },
	],
};
