import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const modules = ['github.com/riverqueue/river', 'github.com/riverqueue/river/riverdriver/riverpgxv5'];

const stuck = /^(lost-effect|half-done|not-settled|final-check-failed|failed-start|no-recovery|no-progress): /m;

/** PostgreSQL is that of the host. */
export const river: ReleasedProgram = {
	name: 'river',
	campaign: [pathOf('river/river.faultline.ts')],
	definition: ['river.faultline.ts', 'main.go', '../rows.ts'],
	install: (version, folder) =>
		buildWithGo(folder, 'river-worker', pathOf('river/main.go'), ...modules.map((name) => `${name}@v${version}`)),
	rows: [
		{ id: 'river', kind: 'hunt', version: '0.51.3' },
		{
			id: 'river-1579',
			kind: 'blind',
			version: '0.51.0',
			corrected: '0.51.1',
			symptoms: [stuck, /^log: .*Error running listener \(will attempt reconnect after backoff\)/m, /pause-queues/],
		},
		{
			id: 'river-1559',
			kind: 'blind',
			version: '0.50.0',
			corrected: '0.51.0',
			symptoms: [stuck, /timed out waiting for interrupt operation|sendInterruptAndReceiveResult/],
		},
		{
			id: 'river-1521',
			kind: 'blind',
			version: '0.49.0',
			corrected: '0.50.0',
			symptoms: [/^(lost-effect|half-done): /m, /^log: .*resumable/im, /^fault: \{/m],
		},
	],
};
