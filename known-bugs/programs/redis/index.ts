import { installFromConda, installFromDebian } from '../../packages.ts';
import type { ReleasedProgram } from '../../program.ts';

const debianVersion = '7.0.15';

export const redis: ReleasedProgram = {
	name: 'redis',
	campaign: ['redis'],
	definition: [],
	install: (version, folder) =>
		version === debianVersion
			? installFromDebian(folder, `redis-server=5:${version}-*`, `redis-tools=5:${version}-*`)
			: installFromConda(folder, `redis-server=${version}`),
	rows: [
		{
			id: 'redis-acl',
			kind: 'published',
			version: debianVersion,
			corrected: '7.2.0',
			symptoms: [
				/^replay: .* --workload users /m,
				/^lost-element: |^log: .*Aborting Redis startup because of ACL errors/m,
			],
		},
	],
};
