import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram, withoutClockFaults } from '../../program.ts';

/** PostgreSQL is that of the host. */
export const oban: ReleasedProgram = {
	name: 'oban',
	campaign: [pathOf('oban/oban.faultline.ts')],
	definition: ['oban.faultline.ts', 'app.py', '../endpoints.py', '../rows.ts'],
	install: (version, folder) => installFromPypi(folder, `oban==${version}`),
	rows: [
		{ id: 'oban', kind: 'hunt', version: '0.7.0' },
		{
			id: 'oban-056f7c9',
			kind: 'second-blind',
			version: '0.7.0',
			symptoms: [
				/^final-check-failed: .*__main__\.Order/m,
				/^fault: .*"name":"stop-queue"/m,
				/^log: .*in _start_queue_local/m,
			],
		},
		{
			id: 'oban-eb91e37',
			kind: 'second-blind',
			version: '0.7.0',
			symptoms: [/^safety-check-failed: .*a minute has one periodic job/m, withoutClockFaults],
		},
		{
			id: 'oban-a24a9a8',
			kind: 'second-blind',
			version: '0.7.0',
			symptoms: [/^final-check-failed: .*(runs its queues|__main__\.Reminder)/m, /^fault: .*"kind":"(stop|crash)"/m],
		},
	],
};
