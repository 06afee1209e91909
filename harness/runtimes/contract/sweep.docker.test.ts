// Each command sweeps what killed controllers have left, so no other test runs beside this file: see `alone` in vitest.config.ts.
import { expect, it, onTestFinished } from 'vitest';
import type { ComposeProgram } from '../../model/index.ts';
import { sweepDocker } from '../docker/index.ts';
import { leftovers } from '../docker/removal.ts';
import { TestProject } from '../fixtures/compose-project.ts';
import { describeWithEngine, engine } from '../fixtures/docker-engine.ts';
import { askFileServer } from '../fixtures/file-server.ts';
import { controllerThatIsKilled } from '../fixtures/killed-controller.ts';
import { expectLoopDevicesDetached, loopDevicesOf } from '../fixtures/loop-devices.ts';
import { dockerRuntime } from '../index.ts';
import { endedEngineUsers } from '../shared/docker-engine/engine-users.ts';
import { deploymentOf, newRunId } from './node-programs.ts';
import { ContractSession } from './session.ts';

describeWithEngine('the sweep', () => {
	it('removes the leftovers of a killed controller, and nothing of a live one', async () => {
		const runId = newRunId();
		const live = await dockerRuntime.deploy(deploymentOf(newRunId()));
		try {
			await controllerThatIsKilled('docker', runId);
			// The network, the privileged sidecar, and for each node two containers and a volume.
			expect(await leftovers(engine, runId)).toHaveLength(8);
			expect(loopDevicesOf(runId)).toHaveLength(2);
			// Otherwise the next command would not look for leftovers.
			expect(endedEngineUsers()).not.toEqual([]);
			expect(await sweepDocker()).toContain(runId);
			expect(await leftovers(engine, runId)).toEqual([]);
			await expectLoopDevicesDetached(runId);
			const { value } = await new ContractSession(live).request('n1', { type: 'echo', value: 1 });
			expect(value).toBe(1);
		} finally {
			await live.shutdown();
		}
	});

	it('heals the Compose project of a killed controller, whose lock has ended with it', async () => {
		const project = await TestProject.create('db', 'api', 'other');
		onTestFinished(() => project.remove());
		await project.up();
		const program: ComposeProgram = { kind: 'compose', compose: project.file, services: { db: 8_080, api: 8_080 } };
		const deploy = () => dockerRuntime.deploy({ runId: newRunId(), seed: '1', nodes: ['db', 'api'], program });
		const killed = newRunId();
		await controllerThatIsKilled('compose', killed, [project.file]);
		await expect(deploy()).rejects.toThrow(/`db` to run/);
		expect(await project.states()).toMatchObject({ db: 'paused' });

		expect(await sweepDocker(engine)).toContain(killed);
		const cluster = await deploy();
		try {
			const address = (node: string) => cluster.address(node)!;
			expect(await askFileServer({ address }, 'api', `reach/${address('db').host}`)).toBe('yes');
		} finally {
			await cluster.shutdown();
		}
		expect(await leftovers(engine, killed)).toEqual([]);
		expect(await project.states()).toEqual({ db: 'running', api: 'running', other: 'running' });
	});
});
