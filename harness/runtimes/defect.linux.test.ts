import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { campaign, run } from '../../index.ts';
import { registry } from '../../registry.ts';
import { servedNemeses } from '../controller/prepare/exploration/promised-nemeses.ts';
import { prepareTest } from '../controller/prepare/prepare-test.ts';
import { resolveOptions } from '../controller/prepare/resolve-options.ts';
import { serverWith } from '../controller/recover/fixtures/systems.ts';
import { asyncClient, History } from '../model/index.ts';
import { claimOwnException } from './defect.ts';
import { simulation } from './index.ts';
import { whyNoPython } from './simulation/linux/fixtures/python.ts';
import { whyNoLinuxSimulation } from './simulation/linux/index.ts';
import { FileSystem } from './simulation/os/files/file-system.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-defect-'));
afterAll(() => rmSync(folder, { recursive: true }));

const restart = { runtime: 'sim', seed: 1, schedule: 'at 1s crash-lost n1 for 100ms' } as const;
const defect = (what: string) => ({
	reason: 'defect',
	message: expect.stringMatching(new RegExp(`${what}.*This is a bug in Faultline.*version: .*run: .*Node\\.js`, 's')),
});
const logOf = (directory: string, node: string): string =>
	readFileSync(join(directory, 'nodes', `${node}.log`), 'utf8');

describe.skipIf(whyNoPython !== undefined)('a bug in Faultline is no verdict', () => {
	it('a file that is too large for the simulation', async () => {
		const out = join(folder, 'large');
		await expect(run({ system: serverWith('large-file'), ...restart, out })).rejects.toMatchObject(defect('8 PiB'));
		expect(logOf(join(out, 'latest'), 'n1')).toContain('listening');
	});

	it('an exception in the simulated machine, after clients have succeeded', async () => {
		const create = FileSystem.prototype.create;
		using _broken = vi.spyOn(FileSystem.prototype, 'create').mockImplementation(function (this: FileSystem, ...args) {
			if (args[0].name === 'start-2') throw new TypeError('an accident');
			return create.apply(this, args);
		});
		const running = run({ system: serverWith('correct'), ...restart });
		await expect(running).rejects.toMatchObject(defect('TypeError: an accident'));
		await expect(running).rejects.toThrow(/\n\s+at /);
	});

	it('a client that connects a `TLSSocket`, even if it catches the error', async () => {
		const createClient = asyncClient(({ home, address }) => ({
			async invoke() {
				try {
					new TLSSocket(new Socket()).connect(address(home));
				} catch {
					// Client libraries turn such errors into failed calls.
				}
				return { type: 'ok', value: 1 };
			},
		}));
		const system = { ...serverWith('correct'), createClient };
		await expect(run({ system, ...restart })).rejects.toMatchObject(defect('TLSSocket'));
	});
});

it.skipIf(whyNoPython !== undefined)('a cluster that is not ready keeps all logs, in a campaign too', async () => {
	const system = serverWith('not-ready', {
		program: {
			command: ({ node }) => ['sh', '-c', `echo log of ${node}; exec sleep 1000`],
			isReady: async ({ node }) => node !== 'n1',
		},
	});
	const out = join(folder, 'not-ready');
	await expect(run({ system, runtime: 'sim', nodes: 2, out })).rejects.toThrow('n1 was not ready');
	expect(readdirSync(join(out, 'latest', 'nodes'))).toEqual(['n1.log', 'n2.log']);
	expect(logOf(join(out, 'latest'), 'n2')).toContain('log of n2');
	const { runs } = await campaign({
		systems: [system],
		runtimes: ['sim'],
		nodes: 2,
		seeds: '1..1',
		out,
		reporters: ['json'],
	});
	expect(runs[0]?.result).toBe('error');
	expect(logOf(runs[0]?.directory ?? '', 'n2')).toContain('log of n2');
});

it.skipIf(whyNoPython !== undefined)('a setup that fails keeps its whole log', async () => {
	const system = serverWith('no-setup', { program: { setup: () => ['sh', '-c', 'echo the reason; seq 50; exit 1'] } });
	const out = join(folder, 'setup');
	await expect(run({ system, runtime: 'sim', out })).rejects.toThrow('The setup of the server exited with code 1');
	expect(logOf(join(out, 'latest'), 'setup')).toContain('the reason');
});

it.skipIf(whyNoPython !== undefined)('`swarm` and `disk` leave out the faults that a server cannot notice', () => {
	const system = serverWith('correct');
	const own = { ...registry, systems: [system] };
	const options = resolveOptions({ system: system.name, runtime: 'sim', nemeses: ['disk'] }, own, () => '1');
	expect(prepareTest(options, own, simulation).nemeses[0]?.kinds).toEqual([
		'disk-slow',
		'disk-full',
		'disk-write-error',
	]);
	const drawn = servedNemeses(system, own, simulation).flatMap(({ kinds }) => kinds);
	expect([...new Set(drawn.filter((kind) => kind.startsWith('disk')))]).toEqual([
		'disk-slow',
		'disk-full',
		'disk-write-error',
	]);
});

it('claims an accident in its own code, and not one in the code of a user', () => {
	const thrownBy = (task: () => unknown): unknown => {
		try {
			return task();
		} catch (error) {
			return claimOwnException(error);
		}
	};
	expect(thrownBy(() => History.of(JSON.parse('[null]')))).toMatchObject({ reason: 'defect' });
	expect(thrownBy(() => JSON.parse('null').field)).toBeInstanceOf(TypeError);
});

describe('the process ends with exit code 255', () => {
	const source = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);
	const loader = fileURLToPath(new URL('../../tools/scripts/load-sources/register.mjs', import.meta.url));
	const runScript = (script: string) =>
		execa(process.execPath, ['--import', loader, '--input-type=module', '-e', script], { reject: false });

	it.each([
		['a promise that never settles', 'new Promise(() => {})', 'This is a bug in Faultline'],
		['an uncaught exception', "new Promise(() => setTimeout(() => { throw new Error('lost') }))", 'lost'],
		[
			'an unhandled rejection',
			"new Promise((end) => { Promise.reject(new Error('lost')); setTimeout(end, 1e5) })",
			'lost',
		],
	])('after %s', async (_, command, message) => {
		const script = `import { runProcess } from ${source('../cli/lifecycle/run-process.ts')}; await runProcess(() => ${command});`;
		expect(await runScript(script)).toMatchObject({ exitCode: 255, stderr: expect.stringContaining(message) });
	});

	it.skipIf(whyNoLinuxSimulation() !== undefined).each([
		['is blocked', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)', 'has been blocked'],
		['loops', 'for (;;);', 'of CPU time'],
	])('if the supervisor %s', async (_, step, message) => {
		const script = `import { guarded, startHangWatchdog } from ${source('./simulation/linux/tracer/hang-watchdog.ts')};
			startHangWatchdog({ intervalMs: 20, blockedMs: 200, cpuMs: 200 });
			guarded(() => { ${step} });`;
		expect(await runScript(script)).toMatchObject({
			exitCode: 255,
			stderr: expect.stringMatching(new RegExp(`${message}.*This is a bug in Faultline`, 's')),
		});
	});
});
