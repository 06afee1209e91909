import { execFile, execFileSync, execSync, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { installVirtualTime } from '../../../clients/virtual-time/install.ts';
import { whyNoLinuxSimulation } from '../index.ts';
import { disableRdtsc, restoreRdtsc } from './tracer-clock.ts';

it.skipIf(whyNoLinuxSimulation() !== undefined)('lets a thread start child processes while it simulates', async () => {
	const virtualTime = installVirtualTime();
	disableRdtsc();
	onTestFinished(restoreRdtsc);
	virtualTime[Symbol.dispose]();
	const outputs = [
		spawnSync('echo', ['up']).stdout,
		execSync('echo up'),
		execFileSync('echo', ['up']),
		(await promisify(execFile)('echo', ['up'])).stdout,
	];
	expect(outputs.map(String)).toEqual(['up\n', 'up\n', 'up\n', 'up\n']);
});
