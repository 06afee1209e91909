import { installFromPypi } from '../../packages.ts';
import { missingWork, pathOf, type ReleasedProgram, withoutClockFaults } from '../../program.ts';

/** The wheel bundles the runtime and its provider for PostgreSQL, which is that of the host. */
export const duroxide: ReleasedProgram = {
	name: 'duroxide',
	campaign: [pathOf('duroxide/duroxide.faultline.ts')],
	definition: ['duroxide.faultline.ts', 'app.py', '../endpoints.py', '../rows.ts'],
	install: (version, folder) => installFromPypi(folder, '--only-binary=:all:', `duroxide==${version}`),
	rows: [
		{ id: 'duroxide', kind: 'hunt', version: '0.2.2' },
		{
			id: 'duroxide-pg-29',
			kind: 'second-blind',
			version: '0.2.2',
			symptoms: [/^safety-check-failed: /m, /AssertionError: A message came twice/],
		},
		{
			id: 'duroxide-pg-40',
			kind: 'second-blind',
			version: '0.2.1',
			corrected: '0.2.2',
			symptoms: [
				/^failed-start: /m,
				/^log: .*Failed to execute statement \d+ in migration \d+: .*(cannot change|already exists|does not exist|is not unique)/m,
			],
		},
		{
			id: 'duroxide-pg-21',
			kind: 'second-blind',
			version: '0.2.0',
			corrected: '0.2.1',
			symptoms: [
				missingWork,
				/(?:^log: .*Failed to commit failure event, abandoning lock.*Invalid lock token[\s\S]*?){10}/m,
				withoutClockFaults,
			],
		},
	],
};
