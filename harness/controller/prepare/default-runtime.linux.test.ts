import { describe, expect, it } from 'vitest';
import type { ServerProgram } from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import { whyNoLinuxSimulation } from '../../runtimes/simulation/linux/index.ts';
import { mayHaveEngine } from './other-runtimes.ts';
import { defaultRuntimeOf } from './resolve-options.ts';

const server: ServerProgram = { kind: 'server', image: 'server:1', port: 80, command: () => ['sh'] };
const installed: ServerProgram = { ...server, executables: { sh: 'dash' } };
const missing: ServerProgram = { ...server, executables: { '/nowhere/storage-server': 'storage-server' } };

describe.skipIf(whyNoLinuxSimulation() !== undefined)('the default runtime of a server', () => {
	it('is the simulation if the host has its executables', () => {
		expect(defaultRuntimeOf(installed)).toBe('sim');
	});

	it.each([
		[['cat', '--number'], 'sim'],
		[['sh', '-e', import.meta.filename], 'sim'],
		[['storage-server'], 'docker'],
		[['sh', '-c', 'exec storage-server'], 'docker'],
		[['node', '/nowhere/server.js'], 'docker'],
	])('is for the command %j: %s', (command, runtime) => {
		expect(defaultRuntimeOf({ ...server, command: () => command })).toBe(runtime);
	});

	it('is `docker` for an image, and for a shell', () => {
		expect(defaultRuntimeOf(installed, 'server:2')).toBe('docker');
		expect(defaultRuntimeOf(server)).toBe('docker');
	});

	it('is `docker` if they are missing. Without an engine, the simulation says what to install', () => {
		expect(defaultRuntimeOf(missing)).toBe(mayHaveEngine() ? 'docker' : 'sim');
		expect(simulation.runs(missing)).toEqual({
			supported: false,
			reason: expect.stringMatching(/^`storage-server` is not installed .* storage-server`$/),
		});
	});

	it('is the simulation if the host has what it needs, and the simulation says what is missing', () => {
		expect(defaultRuntimeOf({ ...server, needs: { sh: 'dash' } })).toBe('sim');
		expect(simulation.runs({ ...server, needs: { '/nowhere/storage.jar': 'libstorage-java' } })).toEqual({
			supported: false,
			reason: expect.stringMatching(/^`storage.jar` is not installed .* libstorage-java`$/),
		});
	});
});
