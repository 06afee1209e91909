import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, it } from 'vitest';
import { exec } from '../../../../library/exec.ts';
import { describeUnsimulated } from '../../../model/index.ts';
import { compiled } from '../../fixtures/compiled.ts';
import { type LoggedSyscall, withSyscallLog } from '../../shared/syscall-log.ts';
import { python, whyNoPython } from './fixtures/python.ts';
import { whyNoLinuxSimulation } from './index.ts';

const whyNot = whyNoLinuxSimulation() ?? (existsSync('/usr/bin/g++') ? undefined : 'there is no /usr/bin/g++');
if (whyNot !== undefined) console.log(`Tests of determinism are skipped: ${whyNot}`);

const caches = resolve('node_modules/.cache');
mkdirSync(caches, { recursive: true });
const folder = mkdtempSync(join(caches, 'faultline-same-seed-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const compile = (source: string, ...flags: readonly string[]): Promise<string> =>
	compiled(new URL(`fixtures/${source}`, import.meta.url), [
		source.endsWith('.c') ? 'gcc' : 'g++',
		'-pthread',
		...flags,
	]);

const linesOf = (output: Buffer | string): readonly string[] => String(output).trim().split('\n');
const startingWith = (start: string, output: Buffer | string): readonly string[] =>
	linesOf(output).filter((line) => line.startsWith(start));

describe.skipIf(whyNot !== undefined)('the same seed gives the same run', () => {
	it.each([[[]], [['-static']]])('with the CPU, the random devices, /proc and inode numbers: gcc %j', async (flags) => {
		const program = await compile('host-sources.c', ...flags);
		const data = mkdtempSync(join(folder, 'data-'));
		const run = (seed: number) => exec([program, data, 'simulated'], { seed });
		const first = await run(1);
		const second = await run(1);
		const other = await run(2);
		expect(first).toMatchObject({ exitCode: 0, unsimulated: [] });
		expect(linesOf(second.stdout)).toEqual(linesOf(first.stdout));
		expect(second.traceHash).toBe(first.traceHash);
		expect(String(first.stdout)).not.toContain('errno');

		const random = [first, other].flatMap(({ stdout }) => startingWith('random', stdout));
		expect(new Set(random).size).toBe(20);
		expect(linesOf(first.stdout)).toEqual(
			expect.arrayContaining([
				...['carry: 1', 'upper half after 32 bits: 0', 'cleared upper bits after 16 bits: 0'],
				...['rdpid: 0', 'APIC ID: 0', 'has rdrand: 0', 'has rdrand after a jump: 0', 'has AVX-512: 0'],
			]),
		);
		const onLinux = await execa(program, [data]);
		expect(startingWith('fact', first.stdout)).toEqual(startingWith('fact', onLinux.stdout));
	});

	it.skipIf(whyNoPython !== undefined)('or the result names the timestamps and cookies of Unix sockets', async () => {
		const script = 'import socket; a, _ = socket.socketpair(); a.setsockopt(1, 29, 1); a.getsockopt(1, 57, 8)';
		expect((await exec([python, '-IS', '-c', script])).unsimulated).toMatchObject([
			{ call: 'SO_COOKIE of a Unix socket', result: 'host-dependent' },
			{ call: 'SO_TIMESTAMP on a Unix socket', result: 'host-dependent' },
		]);
	});

	it('with std::random_device', async () => {
		const program = await compile('random-device.cpp');
		const run = async (seed: number) => Number((await exec([program], { seed })).stdout);
		const first = await run(1);
		expect(await run(1)).toBe(first);
		expect(await run(2)).not.toBe(first);
	});

	it('or the result names the file of the host that was read', async () => {
		const { unsimulated } = await exec([
			'cat',
			'/proc/self/cmdline',
			'/proc/buddyinfo',
			'/proc/self/fdinfo/0',
			'/proc/nothing',
		]);
		expect(describeUnsimulated(unsimulated.filter(({ result }) => result === 'host-dependent'))).toBe(
			'The seed may not repeat this run: read /proc/buddyinfo (cat), read /proc/self/fdinfo/N (cat)',
		);
	});

	it('with a spin loop, or the result names it because it counts its iterations', async () => {
		const program = await compile('spin-loops.c');
		const { stdout } = await exec([program]);
		expect(String(stdout)).toMatch(/^paused at \d+\n$/);
		expect(await exec([program])).toMatchObject({ stdout, exitCode: 0, unsimulated: [] });
		expect(await exec([program, 'count'])).toMatchObject({
			exitCode: 0,
			unsimulated: [
				{ call: 'preemption in a loop without syscalls', result: 'host-dependent', programs: ['spin-loops'] },
			],
		});
	});

	it('with a spin loop that holds a mutex, which its waiter gets at the first release', async () => {
		const command = [await compile('spin-with-mutex.c')];
		const { stdout, traceHash } = await exec(command);
		expect(Number.parseInt(String(stdout), 10)).toBeLessThan(500);
		const withoutFastPath = await withSyscallLog(
			() => {},
			() => exec(command),
		);
		expect(withoutFastPath).toMatchObject({ stdout, traceHash, unsimulated: [] });
	});

	it.each([
		['rdtsc', 50_000],
		['clock', 600_000],
	])('with a loop that reads %s, which ends after few reads', async (clock, readsMax) => {
		const command = [await compile('clock-spin.c', '-O1'), clock];
		const { stdout, traceHash } = await exec(command);
		expect(Number(String(stdout))).toBeLessThan(readsMax);
		const withoutFastPath = await withSyscallLog(
			() => {},
			() => exec(command),
		);
		expect(withoutFastPath).toMatchObject({ stdout, traceHash });
	});

	it('with a thread that reads the clock while another one is stalled before its yield', async () => {
		const command = [await compile('clock-readers.c', '-O1', '-pthread')];
		const results = [];
		for (let seed = 1; seed <= 10; seed++) results.push((await exec(command, { seed })).exitCode);
		expect(results).toEqual(Array(10).fill(0));
	});

	it('with and without the syscall log, which includes the syscalls that the kernel handles', async () => {
		const command = ['sh', '-c', 'echo hello | cat; sleep 1'];
		const log: LoggedSyscall[] = [];
		const logged = await withSyscallLog(
			(syscall) => log.push(syscall),
			() => exec(command),
		);
		expect(logged.traceHash).toBe((await exec(command)).traceHash);
		const [{ pid } = { pid: 0 }] = log;
		expect(log).toContainEqual(expect.objectContaining({ program: 'sh', tid: pid, call: `getpid() = ${pid}` }));
		expect(log).toContainEqual(expect.objectContaining({ call: 'write(1<pipe>, "hello\\x0a", 6) = 6' }));
		expect(log.at(-1)?.call).toBe('exit_group(0) = ?');
		expect(log.at(-1)?.nanos).toBeGreaterThan(1e9);
	});
});
