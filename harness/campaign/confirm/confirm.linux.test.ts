import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { explain } from '../../../library/explain.ts';
import { run, type TestDefinition } from '../../../library/run.ts';
import { serviceWorkloads } from '../../../systems/index.ts';
import { lacksLogStore, useLogStore } from '../../controller/plan/steps/fixtures/log-store.ts';
import { secretsBelow } from '../../controller/store/secrets/fixtures/find-leaks.ts';
import { asyncClient, type Confirmation, defineSystem } from '../../model/index.ts';
import { writeLibrary } from './folder.ts';
import { runScript } from './run-script.ts';

describe.skipIf(lacksLogStore())('confirmation on Linux', { timeout: 120_000 }, () => {
	const commandOf = useLogStore(new URL('fixtures/numbers.c', import.meta.url));
	const out = mkdtempSync('/var/tmp/faultline-confirm-');
	const escaped = join(out, 'escaped');
	const kill = 'when n1 reaches "serving create numbers" 3 times: kill';
	beforeEach(() => void vi.stubEnv('FAULTLINE_CONFIRM', 'on'));
	afterEach(() => void vi.unstubAllEnvs());
	afterAll(() => rmSync(out, { recursive: true, force: true }));

	async function confirmationOf(
		bug: string,
		settings: Partial<TestDefinition>,
		query = '',
		env: Readonly<Record<string, string>> = {},
	): Promise<Confirmation | undefined> {
		const system = defineSystem({
			name: 'numbers',
			program: { port: 8080, dataFolder: '/data', env, command: () => [...commandOf(bug).split(' '), escaped] },
			workloads: serviceWorkloads,
			createClient: asyncClient(({ home, http }) => ({
				async invoke({ f, value }) {
					const { status, text } = await http(home, f === 'add' ? 'POST' : 'GET', `/${value ?? ''}${query}`);
					if (status !== 200) return { type: 'info', error: `status ${status}` };
					return { type: 'ok', value: f === 'add' ? value : JSON.parse(text.replace('[,', '[')) };
				},
			})),
		});
		const defaults = { workload: 'set', nemesis: 'none', nodes: 1, concurrency: 1, seed: 1, out };
		const failed = await run({ system, ...defaults, ...(!('time' in settings) && { steps: 6 }), ...settings });
		expect(failed.verdict.valid).toBe(false);
		return (await explain(failed, { budget: '0s' })).story?.confirmation;
	}

	/** Runs a copy of the folder, as a maintainer would. Returns its exit code and its last line. */
	async function reproduce({ folder }: Confirmation, ...command: readonly string[]): Promise<string> {
		const copy = mkdtempSync(join(out, 'copy-'));
		cpSync(folder!, copy, { recursive: true });
		const { exitCode, stdout } = await execa('python3', [join(copy, 'reproduce.py'), ...command], { reject: false });
		return `${exitCode} ${stdout.split('\n').at(-1)}`;
	}
	const correct = (): readonly string[] => commandOf('correct').split(' ');

	it('kills the program at the same call, keeps it off the host, and does not accuse its correct form', async () => {
		const confirmation = (await confirmationOf('in-place', { schedule: kill }))!;
		expect(confirmation).toMatchObject({
			result: 'confirmed',
			text: expect.stringContaining('kill at its openat of numbers'),
		});
		expect(existsSync(escaped)).toBe(false);
		expect(readFileSync(join(confirmation.folder!, 'README.md'), 'utf8')).toMatch(
			/## Version.*## Steps.*## Expected.*## Actual.*## Cause/s,
		);
		expect(await reproduce(confirmation)).toMatch(/^1 BUG: /);
		expect(await reproduce(confirmation, ...correct())).toMatch(/^0 NO BUG: /);
	});

	it('fails the same call, in the thread of its request', async () => {
		const schedule = 'when n1 reaches "serving write new-N" 3 times: fail ENOSPC';
		const confirmation = (await confirmationOf('ignores-error', { schedule }))!;
		expect(confirmation).toMatchObject({
			result: 'confirmed',
			text: expect.stringContaining('ENOSPC from its write of new-0'),
		});
		expect(readFileSync(join(confirmation.folder!, 'README.md'), 'utf8')).toContain(
			'Likely cause: The write to new-0 failed with ENOSPC, but that file was renamed to numbers.',
		);
		expect(await reproduce(confirmation, ...correct())).toMatch(/^0 NO BUG: /);
	});

	it('starts the program on the files of a power failure, which confirms only a part', async () => {
		const schedule = 'when n1 reaches "serving answer add" 3 times: power-failure lost';
		const confirmation = await confirmationOf('no-sync', { schedule });
		expect(confirmation?.result).toBe('partly-confirmed');
		expect(confirmation?.text).toMatch(/works on the files before the power failure.*itself was only simulated/);
	});

	it('repeats a race, with one request at a time as the control', async () => {
		const confirmation = (await confirmationOf('race', {
			concurrency: 2,
			time: '100ms',
			rate: 50,
			recovery: '100ms',
		}))!;
		expect(confirmation).toMatchObject({ result: 'confirmed', text: expect.stringContaining('one request at a time') });
	});

	it('confirms a failed start only with the same error, and only if the control starts', async () => {
		const confirmation = (await confirmationOf('lock-file', {}))!;
		expect(confirmation).toMatchObject({ result: 'confirmed', text: expect.stringContaining('fails to start') });
		const failing = (message: string) => reproduce(confirmation, 'sh', '-c', `echo ${message} >&2; exit 3`);
		expect(await failing('error: lock exists')).toMatch(/^125 UNCLEAR: the program also fails without faults/);
		expect(await failing('error: no license')).toMatch(/^125 UNCLEAR: the program fails in another way/);
	});

	it('takes a secret from the environment, and stores no script with one that is encoded', async () => {
		const secret = 'Zq8v2LkP0aRt77xx';
		vi.stubEnv('NUMBERS_TOKEN', secret);
		const plain = (await confirmationOf('in-place', { schedule: kill }, `?key=${secret}`))!;
		expect(plain.result).toBe('confirmed');
		expect(secretsBelow(plain.folder!, [secret])).toEqual({});
		vi.stubEnv('FAULTLINE_CONFIRM', 'script');
		const encoded = await confirmationOf('in-place', { schedule: kill }, `?key=${btoa(secret)}`);
		expect(encoded).toEqual({ result: 'not-tried', text: expect.stringContaining('would contain a secret') });
	});

	it('keeps no part of a secret that is at the end of a long line in the log', async () => {
		const secret = 'Zq8v2LkP0aRt77xxW4mB9cYe1UhN5sJd3GfT6oXi';
		vi.stubEnv('NUMBERS_LOGGED_TOKEN', secret);
		const confirmation = (await confirmationOf('lock-file', {}, '', { LOGGED: secret }))!;
		expect(confirmation.result).toBe('confirmed');
		expect(readFileSync(join(confirmation.folder!, 'README.md'), 'utf8')).toContain(`token=\${NUMBERS_LOGGED_TOKEN}`);
		const parts = Array.from({ length: secret.length - 5 }, (_, i) => secret.slice(i, i + 6));
		expect(secretsBelow(dirname(confirmation.folder!), parts)).toEqual({
			[join(dirname(confirmation.folder!), 'nodes/n1.log')]: parts,
		});
	});

	it('finds a program whose path is relative to its working folder', async () => {
		const folder = mkdtempSync(join(out, 'lookup-'));
		writeLibrary(folder);
		const find = (program: string) => {
			const setup = `types.SimpleNamespace(command=['${program}'], folder='/bin', environment={})`;
			const code = `import types, lib.trials; lib.trials.find_program(${setup}, [])`;
			return execa('python3', ['-c', code], { cwd: folder, reject: false });
		};
		expect(await find('./sh')).toMatchObject({ exitCode: 0 });
		expect((await find('./none')).stderr).toContain('there is no program ./none');
	});

	it('leaves no process behind when it is interrupted', async () => {
		vi.stubEnv('FAULTLINE_CONFIRM', 'script');
		const { folder } = (await confirmationOf('in-place', { schedule: kill }))!;
		const isRunning = (): boolean => spawnSync('pgrep', ['-f', escaped]).status === 0;
		const interruption = new AbortController();
		const script = runScript(folder!, {}, interruption.signal);
		await vi.waitUntil(isRunning, { timeout: 30_000, interval: 10 });
		interruption.abort(new Error('Interrupted'));
		await expect(script).rejects.toThrow('Interrupted');
		await vi.waitUntil(() => !isRunning(), 5_000);
	});

	it('does nothing if it is turned off', async () => {
		vi.stubEnv('FAULTLINE_CONFIRM', 'off');
		expect(await confirmationOf('in-place', { schedule: kill })).toBeUndefined();
	});
});
