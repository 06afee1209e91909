import { expect, it } from 'vitest';
import { type Action, actionOf } from '../../../harness/model/index.ts';
import { describeInSimulation } from '../../../harness/runtimes/fixtures/installed-server.ts';
import { runOnHost } from '../../../harness/runtimes/shared/host/run-on-host.ts';
import { run } from '../../../library/run.ts';
import { etcd } from './index.ts';
import { canRestore } from './restore.ts';

interface Snapshot {
	readonly file: Buffer;
	readonly version: string;
}

describeInSimulation(etcd, () => {
	/** Takes a backup at the start and one at the end, and restores what `choose` makes of them. */
	async function judge(choose: (snapshots: readonly Snapshot[]) => Snapshot) {
		const real = actionOf(etcd, 'backup');
		const snapshots: Snapshot[] = [];
		const backup: Action = {
			...real,
			async run(context) {
				snapshots.push((await real.run(context)) as Snapshot);
				return choose(snapshots);
			},
		};
		const schedule = 'at 10ms backup; at 400ms backup';
		const test = { runtime: 'sim', workload: 'members', nodes: 1, time: '500ms', recovery: '200ms', seed: 1 } as const;
		return (await run({ system: { ...etcd, actions: { backup } }, schedule, ...test })).verdict.checkers['backups'];
	}

	it('finds the tools of the installed version, and of no other', () => {
		const [version = ''] = /\d+\.\d+\.\d+/.exec(runOnHost('etcd --version')) ?? [];
		expect(canRestore({ runOnHost }, version), 'needs `etcdctl`').toBe(true);
		expect(canRestore({ runOnHost }, '2.0.0')).toBe(false);
	});

	it('finds the writes that a restored member lacks', async () => {
		expect((await judge(([first]) => first!))?.anomalies).toMatchObject([{ type: 'incomplete-backup' }]);
	});

	it('does not call a snapshot valid that the tool refuses', async () => {
		const result = await judge(([first]) => ({
			...first!,
			file: Buffer.from(first!.file).fill(0, first!.file.length - 32),
		}));
		expect(result).toMatchObject({ valid: 'unknown', reason: expect.stringContaining('expected sha256') });
	});

	it('reads the file of another version', async () => {
		expect((await judge((all) => ({ ...all.at(-1)!, version: '2.0.0' })))?.valid).toBe(true);
	});
});
