// Each command sweeps what killed controllers have left, so no other test runs beside this file: see `alone` in vitest.config.ts.
import { networkInterfaces } from 'node:os';
import { expect, it } from 'vitest';
import { fileServer } from '../fixtures/file-server.ts';
import { controllerThatIsKilled } from '../fixtures/killed-controller.ts';
import { leftovers } from '../fixtures/process-leftovers.ts';
import { processesNaming } from '../fixtures/processes-naming.ts';
import { processRuntime } from '../index.ts';
import { sweepProcesses } from '../shared/host/run-state.ts';
import { sweepMachines } from '../simulation/linux/machine/folders.ts';
import { executableDeployment } from './executables.ts';
import { deploymentOf, newRunId } from './node-programs.ts';

const runsServers =
	process.env['FAULTLINE_REQUIRE_SERVERS'] === '1' ||
	processRuntime.runs(fileServer(undefined, process.execPath)).supported;

it('ends the processes of a killed controller, including paused ones, and nothing of a live one', async () => {
	const runId = newRunId();
	const live = await processRuntime.deploy(deploymentOf(newRunId()));
	try {
		await controllerThatIsKilled('process', runId);
		expect(processesNaming(runId)).not.toEqual([]);
		expect(sweepProcesses()).toContain(runId);
		await expect.poll(() => leftovers(runId)).toEqual([]);
		await live.drive((finish) => {
			live.connect('c9', () => finish()).send('n1', { type: 'echo', msg_id: 1 });
		});
	} finally {
		await live.shutdown();
	}
});

it('ends the executable of a killed controller, with its child processes', async () => {
	const runId = newRunId();
	const { program } = executableDeployment(runId);
	const file = program.kind === 'executable' ? program.command[0] : '';
	// The background process does not read stdin, so it outlives the controller.
	const script = `sleep 1000.${process.pid} & exec ${file} ${runId}`;
	await controllerThatIsKilled('process', runId, ['sh', '-c', script]);
	expect(processesNaming(`sleep 1000.${process.pid}`)).toHaveLength(2);
	expect(sweepProcesses()).toContain(runId);
	await expect.poll(() => [...processesNaming(`sleep 1000.${process.pid}`), ...processesNaming(runId)]).toEqual([]);
});

it.runIf(runsServers)('removes the files of servers, which end with their controller (needs namespaces)', async () => {
	const runId = newRunId();
	const before = interfaces();
	await controllerThatIsKilled('server', runId);
	await expect.poll(() => processesNaming(runId)).toEqual([]);
	await expect.poll(() => interfaces().filter((name) => !before.includes(name))).toEqual([]);
	expect(sweepProcesses()).toContain(runId);
	expect(sweepMachines()).toBeGreaterThan(0);
	expect(leftovers(runId)).toEqual([]);
});

function interfaces(): readonly string[] {
	return Object.keys(networkInterfaces()).filter((name) => name.startsWith('faultline'));
}
