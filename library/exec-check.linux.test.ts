import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { describeStack } from '../harness/model/index.ts';
import { python, whyNoPython } from '../harness/runtimes/simulation/linux/fixtures/python.ts';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { type CrashReport, type ExecOptions, exec } from '../index.ts';

async function check(script: string, options: ExecOptions): Promise<CrashReport> {
	return (await exec(['sh', '-c', script], { out: '../out', ...options })).crashes!;
}

const isOldOrNew = { data: 'value', check: 'read -r line <value && test "$line" = old -o "$line" = new' };
const summaryOf = ({ findings }: CrashReport): readonly string[] =>
	findings.map(({ type, fault }) => `${type} ${fault}`);

describe.skipIf(whyNoLinuxSimulation() !== undefined)('exec with a check', () => {
	beforeEach(() => {
		const before = process.cwd();
		const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'));
		mkdirSync(join(folder, 'project'));
		process.chdir(join(folder, 'project'));
		writeFileSync('value', 'old\n');
		return () => {
			process.chdir(before);
			rmSync(folder, { recursive: true });
		};
	});

	it('accepts a durable replacement, and finds the missing sync of the directory', async () => {
		const replace = 'echo new >next && sync next && mv next value';
		const correct = await check(`${replace} && sync .`, { ...isOldOrNew, durable: true });
		expect(correct).toMatchObject({ valid: true, undecided: [] });
		expect(correct.coverage.errors).toBeGreaterThan(5);
		const only = 'exit: power-failure lost';
		for (const result of [undefined, 'grep -q new value'])
			expect(summaryOf(await check(replace, { ...isOldOrNew, durable: true, only, result }))).toEqual([
				`not-durable ${only}`,
			]);
	});

	it('asks for --result if a power failure only brings back a temporary file, but not a removed one', async () => {
		const durable = { check: 'true', durable: true, only: 'exit: power-failure lost' };
		const withLock = 'mkdir lock && echo new >next && sync next && mv next value && sync . && rmdir lock';
		expect(await check(withLock, durable)).toMatchObject({ valid: 'unknown', findings: [] });
		const result = 'grep -q new value';
		expect(await check(withLock, { ...durable, result })).toMatchObject({ valid: true });
		expect(summaryOf(await check('rm value', durable))).toEqual([`not-durable ${durable.only}`]);
	});

	it('asks for --result if a power failure loses only some of the changed files', async () => {
		const durable = { check: 'true', durable: true, only: 'exit: power-failure lost' };
		const script = 'echo new >next && sync next && mv next value && sync . && echo done >log';
		expect(await check(script, durable)).toMatchObject({ valid: 'unknown', findings: [] });
		expect(await check(script, { ...durable, result: 'grep -q new value' })).toMatchObject({ valid: true });
		const lost = [`not-durable ${durable.only}`];
		expect(summaryOf(await check(script, { ...durable, result: 'grep -q done log' }))).toEqual(lost);
		expect(await check(script, { ...durable, data: ['value', 'log'] })).toMatchObject({ valid: 'unknown' });
		expect(summaryOf(await check('mkdir new && sync . && echo new >new/value', durable))).toEqual(lost);
		const directory = await check('mkdir new && sync . && { echo done >log; true; }', { check: 'true', durable: true });
		expect(directory).toMatchObject({ valid: 'unknown', findings: [] });
	});

	it('asks for --result if a journal beside the data comes back', async () => {
		const durable = { check: 'true', data: 'value', durable: true, only: 'exit: power-failure lost' };
		const script = 'echo undo >journal && sync journal . && echo new >value && sync value && rm journal';
		expect(await check(script, durable)).toMatchObject({ valid: 'unknown', findings: [] });
		expect(await check(`${script} && sync .`, durable)).toMatchObject({ valid: true });
	});

	it('asks for --result if a retry gives a new file another name, but not if a replacement lacks its rename', async () => {
		const durable = { check: 'true', durable: true };
		const retried = 'w() { echo new >$1 && sync $1 .; }; w first || { rm -f first; w second; }';
		expect(await check(retried, durable)).toMatchObject({ valid: 'unknown', findings: [] });
		const ignored = 'echo new >next && sync next && { mv next value; sync .; }';
		expect(summaryOf(await check(ignored, durable))).toEqual([expect.stringMatching(/^result-missing rename/)]);
	});

	it('takes both a symlink and its target for data', async () => {
		symlinkSync('value', 'link');
		const durable = { check: 'true', data: 'link', durable: true, only: 'exit: power-failure lost' };
		for (const script of ['echo new >link', 'ln -s other next && mv next link'])
			expect(summaryOf(await check(script, durable))).toEqual([`not-durable ${durable.only}`]);
		expect(await check('echo new >link && sync link', durable)).toMatchObject({ valid: true });
	});

	it('takes each symlink on the way for data, and the target of a dangling one', async () => {
		symlinkSync('.', 'current');
		symlinkSync('absent', 'dangling');
		symlinkSync('loop', 'loop');
		const durable = { check: 'true', data: 'current/dangling', durable: true, only: 'exit: power-failure lost' };
		for (const script of ['echo new >dangling', 'ln -s other next && mv -T next current'])
			expect(summaryOf(await check(script, durable))).toEqual([`not-durable ${durable.only}`]);
		await expect(check('true', { ...durable, data: 'loop' })).rejects.toThrow('too many levels of symbolic links');
	});

	it('asks for --result if a command changes only a modification time', async () => {
		expect(await check('touch value', { check: 'true', durable: true })).toMatchObject({ valid: 'unknown' });
	});

	it('asks for --result if a synced log may have what a power failure has taken from a file', async () => {
		const script = 'echo "new entry" >log && sync log . && echo new >value && rm log';
		const report = await check(script, { check: 'true', durable: true, only: 'exit: power-failure lost' });
		expect(report).toMatchObject({ valid: 'unknown', findings: [] });
	});

	it('fails the listing of a folder of the data', async () => {
		mkdirSync('source/inner', { recursive: true });
		writeFileSync('source/item', 'precious\n');
		const move =
			'set -e; for file in source/it*; do if [ -e "$file" ]; then cp "$file" copy; fi; done; sync; rm -r source';
		const { findings } = await check(move, { check: 'grep -qs precious source/item copy' });
		expect(findings).toMatchObject([{ type: 'check-fails', fault: expect.stringMatching(/^open source #1: fail E/) }]);
	});

	it.skipIf(whyNoPython)('names the line of the call of a finding', async () => {
		writeFileSync('save.py', 'def save():\n    open("value", "w").write("new\\n")\nsave()\n');
		const { findings } = await check(`exec ${python} -S save.py`, { ...isOldOrNew, only: 'create value #1: kill' });
		expect(findings.map(({ frames }) => describeStack(frames))).toEqual(['save (save.py:2)']);
	});

	it('accepts a rename without a sync only on ext4', async () => {
		const script = 'echo new >next && mv next value';
		const options = { ...isOldOrNew, only: 'exit: power-failure names' };
		expect((await check(script, { ...options, fileSystem: 'ext4' })).valid).toBe(true);
		expect((await check(script, { ...options, fileSystem: 'xfs' })).valid).toBe(false);
	});

	it('finds an ignored error of a sync also on ext4, where no change is pending after the rename', async () => {
		const report = await check('echo new >next || exit; sync next; mv next value && sync .', {
			...isOldOrNew,
			fileSystem: 'ext4',
		});
		expect(summaryOf(report)).toContain('check-fails sync next #1: fail EIO, then power-failure lost');
	});

	it('finds a success without the result once, and gives each run the same input', async () => {
		const options = { check: 'true', result: 'grep -q new value', stdin: 'new\n' };
		const report = await check('read -r line || exit; echo $line >value; exit 0', options);
		expect(summaryOf(report)).toEqual([expect.stringMatching(/^result-missing create value #1: fail /)]);
		expect(report.findings[0]!.others).toContain('write value #1: fail ENOSPC');
	});

	it('accuses a command that ignores the failure of its only write only if the user expects a result', async () => {
		const only = 'create cache #1: fail ENOSPC';
		const verdictWith = (options: ExecOptions) =>
			check('wc -c <value >cache; exit 0', { check: 'true', only, ...options });
		expect(await verdictWith({})).toMatchObject({ valid: 'unknown', findings: [], undecided: [only] });
		expect(await verdictWith({ result: 'true' })).toMatchObject({ valid: true });
		for (const options of [{ durable: true }, { result: 'test -s cache' }])
			expect(summaryOf(await verdictWith(options))).toEqual([`result-missing ${only}`]);
	});

	it.each([
		['rm other', 'unknown'],
		[': >other', 'unknown'],
		['chmod 600 other', 'unknown'],
		[': >leftover', true],
	])('judges a success that has its result and has also run `%s` as %s', async (onError, valid) => {
		writeFileSync('other', 'precious\n');
		const script = `cat other || ${onError}; echo new >value`;
		expect(await check(script, { check: 'true', only: 'open other #1: fail EIO' })).toMatchObject({ valid });
	});

	it.skipIf(whyNoPython)('names the syscall without which the command fails', async () => {
		const exchange = "import ctypes; assert ctypes.CDLL(None).renameat2(-100, b'next', -100, b'value', 2) == 0";
		await expect(check(`: >next; ${python} -S -c "${exchange}"`, { check: 'true' })).rejects.toThrow(
			'Not simulated: renameat2',
		);
	});

	it('does not accuse a command whose result may be in another file', async () => {
		const only = 'create value #1: fail EIO';
		const options = { data: 'value', check: 'true', durable: true, only };
		const report = await check('echo new >value || echo pending new >log', options);
		expect(report).toMatchObject({ valid: 'unknown', findings: [], undecided: [only] });
	});

	it('undoes and keeps removals, renames, links and overwrites of files that the host has', async () => {
		mkdirSync('folder');
		for (const name of ['moved', 'linked', 'folder/inner']) writeFileSync(name, `${name}\n`);
		const script =
			'rm value; mv moved there; ln linked hard; chmod 700 hard; sync .; echo more >>hard; rm folder/inner; rmdir folder; : >done';
		const show = 'grep -r . | sort; ls -p; stat -c "%a %h" linked; test -e value -o -e done';
		const stateAfter = async (only: string): Promise<unknown> =>
			(await check(script, { check: show, only })).findings[0]?.output.join(' ');
		expect(await stateAfter('exit: power-failure lost')).toBe(
			'folder/inner:folder/inner hard:linked linked:linked there:moved folder/ hard linked there 700 2',
		);
		expect(await stateAfter('unlink folder #1: kill')).toBe(
			'hard:linked hard:more linked:linked linked:more there:moved hard linked there 700 2',
		);
		expect(readdirSync('.').sort()).toEqual(['folder', 'linked', 'moved', 'value']);
	});

	it('reports a check that hangs, once for all calls while the lock is held', async () => {
		const { findings } = await check('set -e; : >lock; : >a; : >b; exec unlink lock', {
			check: 'while test -e lock; do sleep 40; done',
			occurrences: 1,
		});
		expect(findings).toMatchObject([{ type: 'check-hangs', fault: 'create lock #1: kill' }]);
		expect(findings[0]!.files).toContainEqual({ path: 'lock', difference: 'is left over, with 0 bytes' });
		expect(findings[0]!.others).toContain('create b #1: kill');
	});

	it('leaves a check that waits for a stale lock to the limit of the user', async () => {
		const options = { check: 'if test -e lock; then sleep 120; fi', only: 'create lock #1: kill' };
		const script = ': >lock; exec unlink lock';
		expect(await check(script, options)).toMatchObject({
			valid: 'unknown',
			reason: expect.stringContaining('the check took 120'),
		});
		expect((await check(script, { ...options, timeLimit: '3m' })).valid).toBe(true);
		expect((await check(script, { ...options, timeLimit: '1m' })).valid).toBe(false);
	});

	it('rejects scripts that cannot judge, and a fault that is not reached', async () => {
		await expect(check('rm value', isOldOrNew)).rejects.toThrow('the check to pass after the command');
		for (const options of [{ result: 'test -d .' }, { result: 'true', durable: true }])
			await expect(check('rm value', { check: 'true', ...options })).rejects.toThrow('to fail before the command');
		await expect(check('rm value', { durable: true })).rejects.toThrow('Expected `check` with `durable`');
		await expect(check('rm value', { check: 'true', only: 'unlink value #2: kill' })).rejects.toThrow(
			'did not reach `unlink value #2`',
		);
	});
});
