import { installFromDebian } from '../../packages.ts';
import { lostChange, pathOf, type ReleasedProgram } from '../../program.ts';

export const beanstalkd: ReleasedProgram = {
	name: 'beanstalkd',
	campaign: [pathOf('beanstalkd/beanstalkd.faultline.ts')],
	definition: ['beanstalkd.faultline.ts'],
	install: (version, folder) => installFromDebian(folder, `beanstalkd=${version}-*`),
	rows: [
		{
			id: 'beanstalkd-compaction',
			kind: 'new',
			version: '1.12',
			symptoms: [/reaches "\w+ (unlink|write) binlog\.N"[^:]*: kill/, lostChange],
		},
	],
};
