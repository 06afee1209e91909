import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { outputOf, setUpProgram } from '../testing/program.ts';

const { start, write, folder } = setUpProgram({ FAULTLINE_EXPLAIN: 'on' });

const machinesOf = (pid: number | undefined) =>
	readdirSync('/dev/shm').filter((name) => name.startsWith(`faultline-${pid}-`));

describe.skipIf(whyNoLinuxSimulation() !== undefined)('an interruption', () => {
	it('ends a Linux program that computes without syscalls, and leaves no machine', async () => {
		const running = start('run', "sh -c 'while [ $((i += 1)) ]; do :; done'", '--workload', 'store');
		await outputOf(running, /seed/);
		await expect.poll(() => machinesOf(running.pid), { timeout: 120_000 }).not.toEqual([]);
		// execa would follow its own SIGTERM with SIGKILL.
		process.kill(running.pid!, 'SIGTERM');
		const { exitCode, stderr } = await running;
		expect([exitCode, machinesOf(running.pid)]).toEqual([130, []]);
		expect(stderr).toContain('Interrupted: healing faults');
	});

	it('ends JavaScript that never yields', async () => {
		const config = write(
			'endless.config.mjs',
			"import { writeSync } from 'node:fs';",
			"const check = () => { writeSync(1, 'checking\\n'); for (;;); };",
			"export default { checkers: [{ name: 'linearizability', description: 'never ends', check }] };",
		);
		const running = start('run', 'raft', '--config', config, '--nemesis', 'none', '--time', '1s', '--recovery', '1s');
		await outputOf(running, /checking/);
		running.kill('SIGINT');
		const { exitCode, stderr } = await running;
		expect([exitCode, stderr]).toEqual([130, expect.stringContaining('Interrupted in code that does not yield')]);
	});

	it('keeps the exit code of the verdict if shrinking never yields', async () => {
		const config = write(
			'endless-shrinking.config.mjs',
			"import { existsSync, writeFileSync, writeSync } from 'node:fs';",
			'const check = () => {',
			"	if (existsSync('checked')) { writeSync(1, 'checking again\\n'); for (;;); }",
			"	writeFileSync('checked', '');",
			"	return { valid: false, anomalies: [{ type: 'planted', message: 'planted', operations: [] }] };",
			'};',
			"export default { checkers: [{ name: 'linearizability', description: 'fails once', check }] };",
		);
		const running = start('run', 'raft', '--config', config, '--nemesis', 'none', '--time', '1s', '--recovery', '1s');
		await outputOf(running, /checking again/);
		running.kill('SIGINT');
		const { exitCode, stdout, stderr } = await running;
		expect(stdout).toContain('INVALID');
		expect([exitCode, stderr]).toEqual([1, expect.stringContaining('Interrupted in code that does not yield')]);
	});

	it('of the story prints the failure', async () => {
		write('forgets.py', 'import sys', 'for line in sys.stdin: print("ok", flush=True)');
		const short = ['--nemesis', 'none', '--time', '1s', '--recovery', '100ms', '--rate', '50', '--seed', '1'];
		const running = start('run', 'python3 -S forgets.py', '--workload', 'store', '--out', 'explained', ...short);
		const files = () => readdirSync(folder, { recursive: true }).join('\n');
		await expect.poll(files, { timeout: 120_000 }).toMatch(/explained.*verdict\.json/);
		running.kill('SIGINT');
		expect((await running).stdout).toContain('INVALID');
	});
});
