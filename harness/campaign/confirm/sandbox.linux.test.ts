import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { attackLimits, breakOut } from '../../runtimes/simulation/linux/containment/fixtures/attacks.ts';
import { makeVictims } from '../../runtimes/simulation/linux/containment/fixtures/victims.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { writeLibrary } from './folder.ts';
import { type ScriptPlan, scriptOf } from './script.ts';

const uid = process.getuid?.() ?? -1;
const gid = process.getgid?.() ?? -1;
const nobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all'];
const users = [
	{ name: 'this user', uid, gid, prefix: [] },
	...(uid === 0 ? [{ name: 'an ordinary user', uid: 65_534, gid: 65_534, prefix: nobody }] : []),
];

describe.skipIf(whyNoPython !== undefined).each(users)('the sandbox of reproduce.py, as $name', (user) => {
	const folder = mkdtempSync('/var/tmp/faultline-sandbox-');
	chmodSync(folder, 0o755);
	writeLibrary(folder);
	afterAll(() => rmSync(folder, { recursive: true }));

	/** Runs Python code as a store that must answer `ok`. Returns the output of the script. */
	async function outputOf(code: string, ...parameters: readonly string[]): Promise<string> {
		for (const [name, value] of Object.entries(attackLimits)) vi.stubEnv(name, value);
		onTestFinished(() => void vi.unstubAllEnvs());
		const args = [python, '-uc', `import os, time\n${code}\ntime.sleep(1000)`, ...parameters];
		const plan: ScriptPlan = {
			steps: [{ do: 'start' }, { do: 'expect', connection: 0, text: 'ok recorded\n', isProof: true }],
			launch: { args, env: { HOSTNAME: 'n1' }, workingFolder: '/data', provided: new Map(), hasSamePids: false },
			bug: '',
			controls: {},
		};
		const { text, data } = scriptOf(plan, { address: '10.0.0.1', port: 0 }, false, (given) => [given]);
		writeFileSync(join(folder, 'reproduce.py'), text);
		writeFileSync(join(folder, 'data.json'), JSON.stringify(data));
		const [file = '', ...words] = [...user.prefix, python, 'reproduce.py'];
		const env = { PATH: '/usr/sbin:/usr/bin' };
		return (await execa(file, words, { cwd: folder, env, extendEnv: false, all: true, reject: false })).all;
	}

	it("protects the host's files and all of /proc, and lets a program work within the limits", async () => {
		using victims = await makeVictims(user.uid, user.gid);
		const settings = (): readonly string[] =>
			['pid_max', 'shmall'].map((name) => readFileSync(`/proc/sys/kernel/${name}`, 'utf8'));
		const before = [victims.state(), settings()];
		const code = [
			'pages = open("/proc/sys/kernel/shmall").read().strip()',
			'shared = b"x" * (30 << 20)',
			'for _ in range(8): os.fork() or time.sleep(1000)',
			'time.sleep(0.3)',
			breakOut,
			'print("ok", pages)',
		];
		expect(await outputOf(code.join('\n'), victims.folder)).toMatch(/answer: 'ok 32768'.*\nNO BUG: /s);
		expect([victims.state(), settings()]).toEqual(before);
	});

	// Root is exempt from `RLIMIT_NPROC`, and older kernels have no other limit for a namespace.
	const [major = 0, minor = 0] = release().split('.').map(Number);
	it.skipIf(major * 100 + minor < (user.uid === 0 ? 614 : 514))('stops a fork bomb between two samples', async () => {
		const bomb = `
import threading, time, lib.sandbox
lib.sandbox.isolate('n1', '10.0.0.1', 40, 128)
for _ in range(500): threading.Thread(target=time.sleep, args=[1000], daemon=True).start()`;
		writeFileSync(join(folder, 'bomb.py'), bomb);
		const [file = '', ...words] = [...user.prefix, python, '-B', 'bomb.py'];
		expect((await execa(file, words, { cwd: folder, reject: false })).stderr).toContain("can't start new thread");
	});

	// One user is enough for these, and an ordinary one can read less of /proc.
	const excesses = [
		['has more than 40 processes and threads', 'for _ in range(45): os.fork() or os._exit(0)'],
		['uses more than 128 MB of memory', 'kept = b"x" * (140 << 20)'],
		['uses more than 128 MB of memory', 'os.posix_fallocate(os.memfd_create("x"), 0, 140 << 20)'],
		[
			'uses more than 128 MB of files',
			'os.posix_fallocate(os.open("/dev/shm/x", os.O_CREAT | os.O_RDWR), 0, 140 << 20)',
		],
	] as const;
	it.each(user === users.at(-1) ? excesses : [])(
		'ends without a verdict if the program %s: %s',
		async (excess, code) => {
			expect((await outputOf(code)).split('\n').at(-1)).toContain(
				`CANNOT TELL: the program ${excess}. If it needs more`,
			);
		},
	);
});
