import { buildWithGo } from '../../packages.ts';
import { afterFailedSync, lostChange, pathOf, type ReleasedProgram } from '../../program.ts';

const diverged = /^(diverged-replicas|unequal-states): /m;
const ofOneNode = /^replay: .* --nodes 1 /m;
const rightAfterAnswer = /^replay: .*reaches "serving (answer \w+|(write|sync) \S+\.wal)"[^:]*: (kill|power-failure)/m;
const withoutDefragmentation = /^(?!.*defragmenting)/s;

export const etcd: ReleasedProgram = {
	name: 'etcd',
	campaign: ['etcd'],
	definition: [],
	install: (version, folder) =>
		buildWithGo(folder, 'etcd', pathOf('etcd/main.go'), `go.etcd.io/etcd/server/v3@v${version}`),
	rows: [
		{
			id: 'etcd-13766',
			kind: 'published',
			version: '3.5.0',
			corrected: '3.5.5',
			symptoms: [diverged, withoutDefragmentation],
		},
		{
			id: 'etcd-14370',
			kind: 'published',
			version: '3.5.0',
			corrected: '3.5.5',
			symptoms: [ofOneNode, rightAfterAnswer, /^(lost-write|stale-value|nonlinearizable): /m],
		},
		{
			id: 'etcd-14685',
			kind: 'published',
			version: '3.5.5',
			corrected: '3.5.7',
			symptoms: [diverged, /^log: .*defragmenting/m],
		},
		{
			id: 'etcd-15271',
			kind: 'published',
			version: '3.5.7',
			corrected: '3.5.8',
			symptoms: [/^watch-(repeated|out-of-order): /m, /^log: .*applying snapshot/m],
		},
		{
			id: 'etcd-19557',
			kind: 'published',
			version: '3.5.16',
			corrected: '3.5.21',
			upgrade: '3.6.0',
			symptoms: [/^failed-start: /m, /^log: .*too many learner member/m],
		},
		{
			id: 'etcd-22646',
			kind: 'blind',
			version: '3.7.3',
			corrected: '3.7.4',
			symptoms: [/^failed-start: /m, /^log: .*forcing restart member/m],
		},
		{ id: 'etcd-failed-sync', kind: 'new', version: '3.7.4', symptoms: [afterFailedSync, lostChange] },
	],
};
