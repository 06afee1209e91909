import { buildWithGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const logStore = 'github.com/hashicorp/raft-boltdb/v2@v2.3.1';
const withoutDiskErrors = /^(?!.*\nfault: [^\n]*"(syscall-error|disk-))/s;

export const raft: ReleasedProgram = {
	name: 'raft',
	campaign: [pathOf('raft/raft.faultline.ts')],
	definition: ['main.go', 'raft.faultline.ts'],
	install: (version, folder) =>
		buildWithGo(folder, 'raft-list', pathOf('raft/main.go'), `github.com/hashicorp/raft@v${version}`, logStore),
	rows: [
		{ id: 'raft-695', kind: 'published', version: '1.7.3', symptoms: [/^diverged-replicas: /m, withoutDiskErrors] },
	],
};
