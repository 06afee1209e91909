import { describe, expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { explainRun } from '../../campaign/explain-failure.ts';
import { lacksLogStore, useLogStore } from '../../controller/plan/steps/fixtures/log-store.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import type { Story } from '../../model/index.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { DiskLog } from '../files/disk-log.ts';

const at = (faultPoint: string, count: number, action: string): string => {
	const [call, file] = faultPoint.split(' ');
	const target = call === 'answer' ? file : ['snapshot-store', file].filter(Boolean).join('/');
	return `when n1 reaches "serving ${call} ${target}" ${count} times: ${action}`;
};

/** The mode of the store, a schedule that shows its bug, and the cause. */
const bugs: readonly (readonly [string, string, RegExp])[] = [
	['no-sync', at('answer put', 2, 'power-failure lost'), /^journal was not synced before n1 acknowledged the put of/],
	[
		'no-folder-sync',
		at('answer put', 2, 'power-failure lost'),
		/^The rename of snapshot.new to snapshot was not made durable/,
	],
	['in-place', at('sync snapshot', 2, 'power-failure names'), /^snapshot was overwritten in place/],
	['removes-first', at('unlink journal', 1, 'kill'), /^journal was removed before its data was copied/],
	[
		'shortens-first',
		at('truncate journal', 1, 'kill'),
		/^The end of journal was cut off while a restart still needed it/,
	],
	['two-renames', at('rename snapshot.old', 2, 'kill'), /^snapshot was renamed to snapshot.old before its replacement/],
	['ignores-sync', at('sync journal', 2, 'fail EIO'), /^fdatasync of journal failed with EIO, but n1 acknowledged/],
	[
		'ignores-write',
		`${at('write journal', 1, 'fail ENOSPC')}; ${at('answer put', 2, 'kill')}`,
		/^The write to journal failed with ENOSPC, but n1 acknowledged/,
	],
	[
		'rejects-torn',
		at('write journal', 2, 'power-failure zeros'),
		/^The power failure left an incomplete write in journal/,
	],
	['short-msync', at('answer put', 4, 'power-failure lost'), /^The msync of journal covered only bytes 0 to 4095, /],
	['buffers', at('answer put', 2, 'kill'), /^n1 acknowledged the put of \S+ before it had written it to a file/],
	['two-steps', at('rename first', 1, 'kill'), /^The crash interrupted a change of several steps/],
	['hides-snapshot', at('rename hidden', 1, 'kill'), /^The crash interrupted a change of several steps/],
	['lock-file', at('answer put', 2, 'kill'), /^The crash left the empty file lock behind/],
];

describe.skipIf(lacksLogStore())('the likely cause', { timeout: 120_000 }, () => {
	const commandOf = useLogStore(new URL('fixtures/snapshot-store.c', import.meta.url));
	const environment = { registry, runtime: createRuntime({ runtime: 'sim' }), versions };
	const explained = async (mode: string, schedule: string) => {
		const given = { system: commandOf(mode), workload: 'store', nemeses: [], steps: 24, schedule };
		const options = resolveOptions(given, registry, () => '1');
		return explainRun(await runTest(options, environment), environment, { needsAllFaults: true }, true);
	};

	it.each(bugs)('names the mistake of %s: %s', async (mode, schedule, cause) => {
		const story = await explained(mode, schedule);
		expect(story?.likelyCause?.text.replaceAll('snapshot-store/', '')).toMatch(cause);
	});

	it('is not a second damaged file that would also prevent the start, with another error', async () => {
		const story = await explained('two-files', at('answer put', 2, 'power-failure lost'));
		expect(story?.headline).toMatch(/version is empty/);
		expect(story?.likelyCause?.text ?? '').not.toMatch(/identity/);
	});

	it('is the file of the missed change if the crash has also emptied those of others', async () => {
		const story = await explained('file-per-key', at('answer put', 5, 'power-failure names'));
		const [, key] = /^Lost write: `put (\S+) /.exec(story?.headline ?? '') ?? [];
		expect(story?.files.filter(({ sizeAfter }) => sizeAfter === 0).length).toBeGreaterThan(3);
		expect(story?.likelyCause?.text).toMatch(`snapshot-store/${key} was not synced`);
	});

	it('takes `initialSync` for a sync, so that what it has stored is no part of a torn write', async () => {
		const syncsOfAll = async (initialSync?: 'on') => {
			const given = { system: commandOf('none'), workload: 'store', nemeses: [], steps: 4, initialSync };
			const diskObserver = new DiskLog();
			await runTest(
				resolveOptions(given, registry, () => '1'),
				{ ...environment, diskObserver },
			);
			return diskObserver.historyWith([]).syncs.filter(({ file }) => file === undefined);
		};
		expect(await syncsOfAll()).toEqual([]);
		expect(await syncsOfAll('on')).toMatchObject([{ node: 'n1', end: { hasFailed: false } }]);
	});

	it('tells the calls in order, and what became of the file', async () => {
		const story = await explained('renames-unsynced', at('answer compact', 1, 'power-failure names'));
		const { steps, files, likelyCause } = story!;
		expect(likelyCause?.text).toBe('snapshot-store/snapshot.new was renamed without an fsync.');
		const texts = steps.map(({ text }) => text.replaceAll('snapshot-store/', ''));
		expect(texts.join('\n')).toMatch(
			/bytes to snapshot.new\nn1 renames snapshot.new to snapshot\nn1 loses power.*\nsnapshot had \d+ bytes, and has 0\n/,
		);
		expect(files.filter(({ isDecisive }) => isDecisive)).toMatchObject([
			{ path: 'snapshot-store/snapshot', sizeAfter: 0, fileSystems: ['xfs', 'btrfs'] },
		]);
		expect(files[0]!.difference[1]).toMatch(/^-kept1 v1-/);
		expect(files.map(({ path }) => path)).toContain('snapshot-store/server.log');
	});

	const storyOf = (story: Story | undefined): string =>
		story!.steps.map(({ text }) => text.replaceAll('snapshot-store/', '')).join('\n');

	it('does not take the sync of another folder for that of the file', async () => {
		const story = await explained('wrong-folder', at('answer put', 2, 'power-failure lost'));
		expect(story?.likelyCause?.text).toMatch(/was not made durable by an fsync of its folder/);
		expect(storyOf(story)).toMatch(/n1 syncs its working folder, which is not the folder of snapshot/);
	});

	it('does not blame the crash for what the program has removed itself', async () => {
		const story = await explained('in-place', at('create snapshot', 2, 'kill'));
		expect(storyOf(story)).toMatch(
			/killed right after it truncates snapshot\nsnapshot has 0 bytes. It had \d+ bytes until n1 changed it at/,
		);
		expect(story?.likelyCause?.text).toMatch(/snapshot was overwritten in place/);
		expect(story?.files[0]).toMatchObject({ changedAt: expect.any(Number), sizeAfter: 0 });
	});

	it.each([
		['resets-torn', at('write journal', 2, 'power-failure zeros'), /n1 restarts\n.*n1 truncates journal to 0 bytes/s],
		['clears-too-much', at('create snapshot.new', 1, 'kill'), /n1 restarts\nn1 removes journal/],
	])('shows the call with which a recovery destroys too much, and no cause: %s', async (mode, schedule, step) => {
		const story = await explained(mode, schedule);
		expect(storyOf(story)).toMatch(step);
		expect(story?.likelyCause).toBeUndefined();
	});

	it.each([
		['skips-journal', at('answer put', 2, 'power-failure lost')],
		['skips-snapshot', at('unlink journal', 1, 'kill')],
		['skips-snapshot', at('create snapshot.new', 2, 'power-failure names')],
	])('is not guessed for a bug in the recovery: %s, %s', async (mode, schedule) => {
		const story = await explained(mode, schedule);
		expect(story?.headline).toMatch(/^(Lost write|Stale value)/);
		expect(story?.likelyCause).toBeUndefined();
		expect(story?.files.filter(({ isDecisive }) => isDecisive)).toEqual([]);
	});
});
