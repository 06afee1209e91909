import { join } from 'node:path';
import { execa } from 'execa';
import { runIn } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const nsq: ReleasedProgram = {
	name: 'nsq',
	campaign: [pathOf('nsq/nsq.faultline.ts')],
	definition: ['nsq.faultline.ts'],
	// `go install` refuses the module, because it has a `replace` directive.
	async install(version, folder) {
		const { stdout } = await execa('go', ['mod', 'download', '-json', `github.com/nsqio/nsq@v${version}`], {
			cwd: folder,
		});
		await runIn(JSON.parse(stdout).Dir, 'go', 'build', '-o', join(folder, 'bin/nsqd'), './apps/nsqd');
	},
	// The queue starts empty, so it loses even its first message. Other losses hit the last messages before a crash.
	rows: [{ id: 'nsq-1542', kind: 'published', version: '1.3.0', symptoms: [/^lost[\w-]*: .* enqueued 0\. /m] }],
};
