import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { outputOf, setUpProgram, stderrOf } from '../testing/program.ts';

const { start, paste } = setUpProgram({ INHERITED: 'from the shell', HIDDEN: 'secret' });

describe.skipIf(whyNoPython !== undefined)('faultline exec', () => {
	it('passes on the output and the exit code, and adds its own messages to stderr', async () => {
		const script = [
			'import ctypes, os, sys',
			'print([os.environ.get(name) for name in ("GIVEN", "INHERITED", "HIDDEN")])',
			'print("warning", file=sys.stderr)',
			'io_uring_setup = 425',
			'ctypes.CDLL(None).syscall(io_uring_setup, 0, 0)',
			'sys.exit(3)',
		].join('\n');
		const result = await start(
			'exec',
			'--hash',
			'--env',
			'GIVEN=a,b=c',
			'--env',
			'INHERITED',
			'--',
			python,
			'-c',
			script,
		);
		expect([result.exitCode, result.stdout]).toEqual([3, "['a,b=c', 'from the shell', None]"]);
		expect(stderrOf(result)).toMatch(
			/^warning\nfaultline: Not simulated: .*io_uring_setup.*\nfaultline: trace hash \w{16}$/,
		);
	});

	it('works in a pipe with endless input, and ends when its reader has gone', async () => {
		const result = await paste('yes | { npx faultline exec -- tr y n; echo $? >&2; } | head -n 2');
		expect([result.stdout, stderrOf(result)]).toEqual(['n\nn', '141']);
	});

	it('lists the seeds that fail, gives each the same input, and prints a command that repeats one', async () => {
		const flaky =
			'read word; number=$(od -An -N1 -tu1 /dev/urandom); echo $word $NAME $number; exit $((number % 2 * 7))';
		const all = await paste(`echo input | npx faultline exec --seeds 1..12 --env NAME=n -- sh -c '${flaky}'`);
		const report = String(all.stdout);
		const failed = report.match(/^seed \d+: exit code 7$/gm) ?? [];
		expect([all.exitCode, failed.length > 0, failed.length < 12]).toEqual([1, true, true]);
		expect(report).toContain(`${failed.length} of 12 seeds failed.`);
		const one = await paste(`echo input | ${report.split('\n').at(-1)}`);
		expect([one.exitCode, one.stdout]).toEqual([7, expect.stringMatching(/^input n \d+$/)]);
		expect(report).toContain(`ends with:\n  ${one.stdout}\n`);
	});

	it('reports a deadlock on stderr', async () => {
		const result = await start('exec', '--', 'sh', '-c', 'kill -STOP $$');
		expect([result.exitCode, result.stdout]).toEqual([123, '']);
		expect(stderrOf(result)).toMatch(/^faultline: deadlock .*\n {2}pid \d+ \(sh\), thread \d+: is stopped/);
	});

	it.each(['sleep 1', '[ $((i += 1)) ]'])(
		'an interruption of a loop over `%s` leaves no machine behind',
		async (step) => {
			const running = start('exec', '--', 'sh', '-c', `echo started; while ${step}; do :; done`);
			const machines = () => readdirSync('/dev/shm').filter((folder) => folder.startsWith(`faultline-${running.pid}-`));
			await outputOf(running, /started/);
			expect(machines()).toHaveLength(1);
			running.kill('SIGINT');
			expect([(await running).exitCode, machines()]).toEqual([130, []]);
		},
	);

	it.each([
		[[], 'Expected a command after `--`'],
		[['--', 'echo', '\ufffd'], 'Expected arguments in UTF-8'],
		[['ls'], 'Put the command after `--`'],
		[['--seed', '1', '--seeds', '1..2', '--', 'true'], 'Expected `--seed` or `--seeds`'],
	])('refuses %j', async (args, message) => {
		const result = await start('exec', ...args);
		expect([result.exitCode, result.stdout, stderrOf(result)]).toEqual([254, '', expect.stringContaining(message)]);
	});
});
