import { randomBytes } from 'node:crypto';
import { Writable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { python, whyNoPython } from '../harness/runtimes/simulation/linux/fixtures/python.ts';
import { type ExecOptions, exec, UsageError } from '../index.ts';

const shell = (script: string, options?: ExecOptions) => exec(['sh', '-c', script], options);

async function* inChunks(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
	for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

describe.skipIf(whyNoPython !== undefined)('exec', () => {
	it('keeps stdout and stderr apart, and returns the exit code', async () => {
		const result = await shell('printf "a\\n\\377$NAME"; printf b >&2; exit 3', { env: { NAME: 'c' } });
		expect(result).toMatchObject({ end: 'exit', exitCode: 3, threads: [] });
		expect([result.stdout.toString('latin1'), String(result.stderr)]).toEqual(['a\n\xffc', 'b']);
	});

	it('returns 128 + n after a signal', async () => {
		expect((await shell('kill -TERM $$')).exitCode).toBe(143);
	});

	it('sleeps in virtual time, and stops at the time limit', async () => {
		expect((await shell('sleep 86400')).virtualMs).toBeCloseTo(86_400_000, -3);
		const result = await exec(['sleep', '10'], { timeLimit: '5s' });
		expect(result).toMatchObject({ end: 'time-limit', exitCode: 124, virtualMs: 5000 });
		expect(result.threads).toEqual([expect.stringMatching(/\(sleep\).* waits in clock_nanosleep, until 10\.\d+ s$/)]);
	});

	it('copies large binary input, whatever the chunks of the input and the speed of the reader', async () => {
		const bytes = randomBytes(3_000_000);
		const chunks: Buffer[] = [];
		const slow = new Writable({
			write(chunk, _, done) {
				chunks.push(chunk);
				setTimeout(done, 1);
			},
		});
		const whole = await exec(['cat', '/dev/stdin'], { stdin: bytes });
		const streamed = await exec(['cat', '/dev/stdin'], { stdin: inChunks(bytes, 9_999), stdout: slow });
		expect([whole.stdout.equals(bytes), Buffer.concat(chunks).equals(bytes)]).toEqual([true, true]);
		expect(streamed.traceHash).toBe(whole.traceHash);
	});

	it('reports the end of the input to epoll', async () => {
		const script = 'process.stdin.on("data", (bytes) => console.log(bytes.length)).on("end", () => console.log("end"))';
		expect(String((await exec([process.execPath, '-e', script], { stdin: 'abc' })).stdout)).toBe('3\nend\n');
	});

	it('repeats a run for a seed, also beside other runs', async () => {
		const [first, again, other] = await Promise.all([7, 7, 8].map((seed) => shell('od -N8 /dev/urandom', { seed })));
		expect(again).toEqual(first);
		expect(other!.stdout).not.toEqual(first!.stdout);
		expect(other!.traceHash).not.toBe(first!.traceHash);
	});

	it('reports a deadlock with what each thread waits for', async () => {
		const script = [
			'import os, select, signal, socket, subprocess, threading',
			'(r, w), lock, server, epoll = os.pipe(), threading.Lock(), socket.create_server(("", 80)), select.epoll()',
			'lock.acquire(); epoll.register(r); epoll.register(server)',
			'child = subprocess.Popen("cat", stdin=r)',
			'for wait in lock.acquire, server.accept, epoll.poll, lambda: select.select([r], [], []), child.wait:',
			'    threading.Thread(target=wait).start()',
			'signal.pause()',
		].join('\n');
		const { end, exitCode, virtualMs, threads } = await exec([python, '-c', script]);
		expect({ end, exitCode }).toEqual({ end: 'deadlock', exitCode: 123 });
		expect(virtualMs).toBeLessThan(10_000);
		expect(threads.map((line) => line.replaceAll(/0x\w+|\d{3,}/g, 'N'))).toEqual([
			'pid N (python3), thread N: waits in pause for a signal',
			'pid N (python3), thread N: waits in futex for the futex at N',
			'pid N (python3), thread N: waits in accept4 for fd 5 (TCP socket on port 80)',
			'pid N (python3), thread N: waits in epoll_wait for fd 3 (pipe, open in pid N, N) or fd 5 (TCP socket on port 80)',
			'pid N (python3), thread N: waits in pselect6 for fd 3 (pipe, open in pid N, N)',
			'pid N (python3), thread N: waits in wait4 for the child N (cat)',
			'pid N (cat), thread N: waits in read for fd 0 (pipe, open in pid N, N)',
		]);
	});

	it('rejects after an abort, also while it waits for input', async () => {
		const controller = new AbortController();
		const next = () => new Promise<never>(() => controller.abort(new Error('enough')));
		const stdin = { [Symbol.asyncIterator]: () => ({ next }) };
		await expect(exec(['cat'], { stdin, signal: controller.signal })).rejects.toThrow('enough');
	});

	it.each([
		[[], {}, 'Expected a command'],
		[['no-such-program'], {}, 'there is no command `no-such-program`'],
		[['/etc/passwd'], {}, 'is not executable'],
		[['true'], { seed: -1 }, 'Expected `seed` to be a whole number'],
		[['true'], { timeLimit: '0s' }, 'Expected `timeLimit` to be above 0'],
	])('refuses %j with %j', async (command, options, message) => {
		const error = await exec(command, options).catch((thrown) => thrown);
		expect(error).toBeInstanceOf(UsageError);
		expect(error.message).toContain(message);
	});
});
