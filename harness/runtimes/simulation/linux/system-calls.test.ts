import { describe, expect, it } from 'vitest';
import { call, nameOf } from '../../shared/linux-abi/syscall-numbers.ts';
import { runPythonHere, simulate, whyNoPython } from './fixtures/python.ts';

describe.skipIf(whyNoPython !== undefined)('syscalls in the simulation', () => {
	it.each([
		'timers.py',
		'processes.py',
		'killed_children.py',
		'spinning.py',
		'sockets.py',
		'socket_probes.py',
		'pairs.py',
		'watching.py',
		'socket_table.py',
		'internet.py',
		'descriptors.py',
		'stopping.py',
		'process_state.py',
		'times.py',
		'file_times.py',
		'long_paths.py',
		'file_calls.py',
		'polling.py',
		'signal_in_call.py',
		'shared_locks.py',
	])('do the same as on the host, deterministically: %s', async (script) => {
		const { lines, hash } = await simulate(script);
		expect(lines.length).toBeGreaterThan(1);
		// The scripts print how long they have waited, and on a busy host that is sometimes longer.
		await expect.poll(() => runPythonHere(script), { timeout: 60_000, interval: 1_000 }).toEqual(lines);
		expect((await simulate(script)).hash).toBe(hash);
	});

	it('log what a program writes to any name of its output', async () => {
		const names = ['/dev/stdout', '/dev/stderr', '/dev/fd/1', '/proc/self/fd/2', '/var/run/error.log'];
		expect((await simulate('outputs.py')).lines).toEqual(['found', ...names]);
	});

	it('show the same mounts in each run', async () => {
		const { lines } = await simulate('mounts.py');
		expect(lines.at(-1)).toBe('df 0');
		expect((await simulate('mounts.py')).lines).toEqual(lines);
	});

	it('show the interfaces and routes of the node', async () => {
		expect((await simulate('interfaces.py')).lines).toEqual([
			'getifaddrs 0',
			'lo 127.0.0.1 255.0.0.0',
			'eth0 10.0.0.1 255.0.0.0',
			"[(1, 'lo'), (2, 'eth0')] 2 lo",
			'ioctl 10.0.0.1 02:42:0a:00:00:01',
			'No such device',
			'routes True then type 3',
			'new route -1',
		]);
	});

	it('end the run by name where they are not supported, and blame no node', async () => {
		await expect(simulate('unsupported.py')).rejects.toMatchObject({
			message: expect.stringContaining(
				'The program of n1 calls `process_vm_readv` in `python3`, which the simulation does not support.\nThis is a bug in Faultline.',
			),
			node: undefined,
		});
	});
});

it('numbers the syscalls of x86-64', () => {
	expect([call.read, call.fcntl, call.statx, call.rseq, call.clone3, call.futex_waitv]).toEqual([
		0, 72, 332, 334, 435, 449,
	]);
	expect(nameOf.get(231)).toBe('exit_group');
});
