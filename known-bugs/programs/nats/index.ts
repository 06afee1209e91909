import { installFromGo } from '../../packages.ts';
import { afterFailedSync, type ReleasedProgram } from '../../program.ts';

export const nats: ReleasedProgram = {
	name: 'nats',
	campaign: ['nats'],
	definition: [],
	install: (version, folder) => installFromGo(folder, `github.com/nats-io/nats-server/v2@v${version}`),
	rows: [
		{
			id: 'nats-6888',
			kind: 'published',
			version: '2.10.22',
			corrected: '2.10.23',
			// As in the report, kills alone make a cluster refuse each message with status 503 for ever.
			symptoms: [
				/^replay: .* --nodes [35] /m,
				/^no-recovery: .*: 503 /m,
				/^(?!.*\nfault: [^\n]*"(unsynced|syscall-error|disk-))/s,
			],
		},
		{
			id: 'nats-7549',
			kind: 'published',
			version: '2.12.1',
			symptoms: [/^lost-element: /m, /^log: .*\(disk-(bit-flip|truncate) .*\.blk/m],
		},
		{
			id: 'nats-failed-sync',
			kind: 'new',
			version: '2.15.3',
			symptoms: [afterFailedSync, /^lost-write: |the older value/m],
		},
		{
			id: 'nats-purge',
			kind: 'new',
			version: '2.15.3',
			symptoms: [/returned the deleted value/, /^replay: (?!.*: fail )/m],
		},
		{
			id: 'nats-creation',
			kind: 'new',
			version: '2.15.3',
			symptoms: [/^lost-write: /m, /^log: .*Missing stream checksum file/m],
		},
	],
};
