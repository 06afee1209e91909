import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { redis } from '../../../systems/servers/redis/index.ts';
import { describeInSimulation } from '../../runtimes/fixtures/installed-server.ts';
import { setUpProgram } from '../testing/program.ts';

const { start } = setUpProgram();

describeInSimulation(redis, () => {
	it('an interrupted campaign leaves no files of its machines', async () => {
		const running = start('campaign', 'redis', '--nodes', '1', '--nemesis', 'none', '--time', '1h', '--seeds', '1..4');
		const machines = () => readdirSync('/dev/shm').filter((folder) => folder.startsWith(`faultline-${running.pid}-`));
		// The main thread briefly creates one, to probe whether it is permitted.
		const inThreads = () => machines().filter((folder) => !/-0-\d+$/.test(folder));
		await expect.poll(inThreads, { timeout: 60_000 }).not.toEqual([]);
		running.kill('SIGINT');
		const { exitCode, signal, stderr } = await running;
		expect(machines(), `It ended with ${exitCode ?? signal}: ${stderr}`).toEqual([]);
	});
});
