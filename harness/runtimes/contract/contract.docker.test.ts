import Docker from 'dockerode';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ensureBaseImage } from '../docker/base-image.ts';
import { probeDocker, sweepDocker } from '../docker/index.ts';
import { leftovers, removeRun } from '../docker/removal.ts';
import { describeWithEngine, engine } from '../fixtures/docker-engine.ts';
import { engineProxy } from '../fixtures/engine-proxy.ts';
import { expectLoopDevicesDetached } from '../fixtures/loop-devices.ts';
import { createDockerRuntime, dockerRuntime } from '../index.ts';
import { contractOfDiskFaults } from './disk-faults.ts';
import { deploymentOf, describeRuntimeContract, newRunId } from './node-programs.ts';
import type { ContractOptions } from './options.ts';
import { ContractSession } from './session.ts';
import type { ContractSuite } from './suite.ts';

const contractOptions: ContractOptions = {
	createRuntime: () => dockerRuntime,
	throwingProgram: 'node-exited',
	throwingStart: 'node-not-ready',
	unsynced: 'lost',
	tears: true,
	links: 'streams',
	disks: 'emulated',
	leftovers: (runId) => leftovers(engine, runId),
};
describeWithEngine('in containers', () => {
	describeRuntimeContract('docker', contractOptions);
	describeDisks();
	describeEngine();
});

/** The same contract with real disks. */
function describeDisks(): void {
	describe('docker nodes with separate disks', () => {
		const runId = newRunId();
		const kinds = ['disk-full', 'disk-slow', 'disk-write-error', 'disk-read-error'] as const;
		let session: ContractSession;

		beforeAll(async () => {
			session = new ContractSession(await dockerRuntime.deploy({ ...deploymentOf(runId), faults: kinds }));
		});

		afterAll(async () => {
			await session?.cluster.shutdown();
			expect(await leftovers(engine, runId)).toEqual([]);
			await expectLoopDevicesDetached(runId);
		});

		const suite: ContractSuite = {
			options: { ...contractOptions, disks: 'real' },
			session: () => session,
			supports: () => true,
			withFault: async (fault, during) => {
				await session.inject(fault);
				try {
					await during();
				} finally {
					await session.heal(fault);
				}
			},
		};
		contractOfDiskFaults(suite);
	});
}

function describeEngine(): void {
	describe('docker engine', () => {
		it('gives each container only the necessary capabilities, and the node none', async () => {
			const runId = newRunId();
			const cluster = await dockerRuntime.deploy({ ...deploymentOf(runId), faults: ['disk-full'] });
			try {
				const capabilities = async (name: string): Promise<readonly string[]> => {
					const { HostConfig: host } = await engine.getContainer(`faultline-${runId}-${name}`).inspect();
					expect(host).toMatchObject({ CapDrop: ['ALL'], Privileged: false });
					expect(host.SecurityOpt).toContain('no-new-privileges');
					return (host.CapAdd ?? []).map((added: string) => added.replace(/^CAP_/, '')).sort();
				};
				expect(await capabilities('n1')).toEqual([]);
				expect(await capabilities('n1-sidecar')).toEqual(['NET_ADMIN']);
				expect(await capabilities('privileged')).toEqual(['DAC_OVERRIDE', 'KILL', 'SYS_ADMIN', 'SYS_PTRACE']);
			} finally {
				await cluster.shutdown();
			}
			expect(await leftovers(engine, runId)).toEqual([]);
		});

		it('includes the log of a node that does not become ready in time', async () => {
			const runId = newRunId();
			const runtime = createDockerRuntime({ readyTimeoutMs: 4_000 });
			await expect(runtime.deploy(deploymentOf(runId, 'hangs'))).rejects.toMatchObject({
				reason: 'node-not-ready',
				message: expect.stringMatching(/did not answer `init` within 4000 ms[\s\S]*about to hang/),
			});
			expect(await leftovers(engine, runId)).toEqual([]);
		});

		it('shuts down while faults are being injected', async () => {
			const runId = newRunId();
			const cluster = await dockerRuntime.deploy(deploymentOf(runId));
			const outcomes: (Error | undefined)[] = [];
			cluster.inject({ kind: 'pause', nodes: ['n1'] }, (error) => outcomes.push(error));
			const crash = { kind: 'crash', nodes: ['n2', 'n3'] } as const;
			cluster.inject(crash, (error) => outcomes.push(error));
			cluster.heal(crash, (error) => outcomes.push(error));
			await Promise.all([cluster.shutdown(), cluster.shutdown()]);
			await expect.poll(() => outcomes.length).toBe(3);
			expect(await leftovers(engine, runId)).toEqual([]);
		});

		it('ends a run if the engine dies, lists the leftovers, and the next command removes them', async () => {
			const runId = newRunId();
			const proxy = await engineProxy();
			const cluster = await createDockerRuntime({ engine: proxy.engine }).deploy(deploymentOf(runId));
			const driven = cluster.drive(() => {});
			await proxy.die();
			await expect(driven).rejects.toMatchObject({ reason: 'engine-died' });
			await expect(cluster.shutdown()).rejects.toMatchObject({
				reason: 'engine-died',
				message: expect.stringContaining('The next faultline command removes them'),
			});
			// This controller is alive, so a sweep ignores its run. The sweep of a dead controller is in `sweep.docker.test.ts`.
			expect(await leftovers(engine, runId)).toHaveLength(7);
			await removeRun(engine, runId);
		});

		it('explains what to do if there is no engine', async () => {
			const nowhere = new Docker({ socketPath: '/nonexistent/docker.sock' });
			const runtime = createDockerRuntime({ engine: nowhere });
			await expect(runtime.deploy(deploymentOf(newRunId()))).rejects.toMatchObject({
				reason: 'no-engine',
				message: expect.stringContaining('Start one (`dockerd`'),
			});
			expect(await sweepDocker(nowhere)).toEqual([]);
			expect((await probeDocker(nowhere)).engine.reachable).toBe(false);
			expect((await probeDocker()).engine.reachable).toBe(true);
		});

		it("runs nodes in a user's image, and the sidecar in its own", async () => {
			const image = 'faultline-test:own';
			await engine.getImage(await ensureBaseImage(engine)).tag({ repo: 'faultline-test', tag: 'own' });
			const runId = newRunId();
			const cluster = await createDockerRuntime({ image }).deploy(deploymentOf(runId));
			try {
				expect((await new ContractSession(cluster).request('n1', { type: 'echo', value: 2 }))['value']).toBe(2);
				expect((await engine.getContainer(`faultline-${runId}-n1`).inspect()).Config.Image).toBe(image);
				expect((await engine.getContainer(`faultline-${runId}-n1-sidecar`).inspect()).Config.Image).not.toBe(image);
			} finally {
				await cluster.shutdown();
				await engine.getImage(image).remove();
			}
		});

		it('reports a missing image', async () => {
			const runtime = createDockerRuntime({ image: 'faultline-test:none' });
			await expect(runtime.deploy(deploymentOf(newRunId()))).rejects.toMatchObject({
				reason: 'image',
				message: expect.stringContaining('docker pull faultline-test:none'),
			});
		});
	});
}
