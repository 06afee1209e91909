import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { CrashFinding, CrashReport } from '../../runtimes/simulation/exec/check/report.ts';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { setUpProgram, stderrOf } from '../testing/program.ts';

const { folder, start, paste, write } = setUpProgram();

type Report = CrashReport & { readonly findings: readonly (CrashFinding & { readonly repeat: string })[] };

/** Checks a shell script. The file `value` contains `old` before it. */
async function check(script: string, ...options: readonly string[]): Promise<Report & { exitCode: unknown }> {
	write('value', 'old');
	const result = await start('exec', '--json', '--out', 'out', ...options, '--', 'sh', '-c', script);
	expect(stderrOf(result)).toBe('');
	return { ...JSON.parse(String(result.stdout)), exitCode: result.exitCode };
}

const isOldOrNew = ['--data', 'value', '--check', 'read -r line <value && test "$line" = old -o "$line" = new'];
const summaryOf = ({ findings }: Report): readonly string[] => findings.map(({ type, fault }) => `${type} ${fault}`);

describe.skipIf(whyNoLinuxSimulation() !== undefined)('faultline exec --check', { timeout: 170_000 }, () => {
	it('finds a rename without a sync, keeps the state, and repeats it', async () => {
		const report = await check('echo new >next && exec mv next value', ...isOldOrNew);
		expect([report.exitCode, summaryOf(report)]).toEqual([
			1,
			[expect.stringMatching(/^check-fails rename value #\d: power-failure names$/)],
		]);
		expect(report.coverage.tried).toBe(report.coverage.places);
		const [finding] = report.findings;
		expect(finding).toMatchObject({
			fileSystems: ['xfs', 'btrfs'],
			files: [{ path: 'value', difference: 'has 0 bytes instead of 4 bytes' }],
			others: expect.arrayContaining(['exit: power-failure names']),
		});
		expect([finding!.folder!, folder].map((one) => readFileSync(join(one, 'value'), 'utf8'))).toEqual(['', 'old\n']);
		const repeated = await paste(finding!.repeat.replace(' -- ', ' --out out -- '));
		expect([repeated.exitCode, repeated.stdout]).toEqual([1, expect.stringContaining('possible on xfs, btrfs')]);
		const onExt4 = await paste(finding!.repeat.replace(' -- ', ' --file-system ext4 -- '));
		expect(onExt4.exitCode).toBe(0);
	});

	it('accepts a durable replacement, and finds the missing sync of the directory', async () => {
		const replace = 'echo new >next && sync next && mv next value';
		const correct = await check(`${replace} && sync .`, '--durable', ...isOldOrNew);
		expect(correct).toMatchObject({ exitCode: 0, valid: true, undecided: [], coverage: { isSampled: false } });
		expect(correct.coverage.errors).toBeGreaterThan(5);
		const only = ['--only', 'exit: power-failure lost', '--result', 'grep -q new value'];
		const lost = await check(replace, '--durable', ...only, ...isOldOrNew);
		expect(summaryOf(lost)).toEqual(['not-durable exit: power-failure lost']);
	});

	it('finds a success without the result, and reports it once', async () => {
		const report = await check('echo new >value; exit 0', '--data', 'value', '--check', 'true');
		expect(summaryOf(report)).toEqual([expect.stringMatching(/^result-missing create value #1: fail /)]);
		expect(report.findings[0]!.others).toContain('write value #1: fail ENOSPC');
	});

	it('undoes and keeps removals, renames, links and overwrites of files that the host has', async () => {
		mkdirSync(join(folder, 'data/folder'), { recursive: true });
		for (const name of ['gone', 'moved', 'linked', 'folder/inner']) write(`data/${name}`, name);
		const script =
			'cd data; rm gone; mv moved there; ln linked hard; chmod 700 hard; sync .; echo more >>hard; rm folder/inner; rmdir folder; : >done';
		const show = 'cd data; grep -r . | sort; ls -p; stat -c "%a %h" linked; test -e gone -o -e done';
		const stateAfter = async (fault: string): Promise<unknown> =>
			(await check(script, '--data', 'data', '--check', show, '--only', fault)).findings[0]?.output.join(' ');
		expect(await stateAfter('exit: power-failure lost')).toBe(
			'folder/inner:folder/inner hard:linked linked:linked there:moved folder/ hard linked there 700 2',
		);
		expect(await stateAfter('unlink data/folder #1: kill')).toBe(
			'hard:linked hard:more linked:linked linked:more there:moved hard linked there 700 2',
		);
		expect(readdirSync(join(folder, 'data')).sort()).toEqual(['folder', 'gone', 'linked', 'moved']);
	});

	it('reports a check that hangs', async () => {
		const waits = ['--check', 'while test -e lock; do sleep 20; done', '--only', 'create lock #1: kill'];
		const { findings } = await check(': >lock; echo new >value; rm lock', ...waits);
		expect(findings).toMatchObject([
			{
				type: 'check-hangs',
				files: expect.arrayContaining([{ path: 'lock', difference: 'is left over, with 0 bytes' }]),
			},
		]);
	});

	it('gives no verdict without a change, a usable check, or the fault that it was asked for', async () => {
		expect(await check('cat value; echo >other', ...isOldOrNew)).toMatchObject({
			exitCode: 2,
			reason: 'The command changes no file in value, so nothing was tested. It changes other.',
		});
		const refusal = async (...options: readonly string[]): Promise<unknown> => {
			const result = await start('exec', ...options, '--', 'rm', 'value');
			return `${result.exitCode} ${stderrOf(result)}`;
		};
		expect(await refusal(...isOldOrNew)).toMatch(/^254 .*the check to pass after the command/);
		expect(await refusal('--durable')).toMatch(/^254 .*Expected `--check` with `--durable`/);
		expect(await refusal('--check', 'true', '--only', 'unlink value #2: kill')).toMatch(
			/^255 .*did not reach `unlink value #2`/,
		);
	});
});
