import { execaSync } from 'execa';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Address, ClusterFault, ComposeProgram } from '../../../model/index.ts';
import type { Cluster } from '../../cluster.ts';
import { newRunId } from '../../contract/node-programs.ts';
import { TestProject } from '../../fixtures/compose-project.ts';
import { describeWithEngine, engine } from '../../fixtures/docker-engine.ts';
import { askFileServer } from '../../fixtures/file-server.ts';
import { dockerRuntime } from '../../index.ts';
import { leftovers } from '../removal.ts';

const nodes = ['db', 'api'];
const cutBoth: ClusterFault = {
	kind: 'cut',
	links: [
		{ from: 'db', to: 'api' },
		{ from: 'api', to: 'db' },
	],
};

function deploy(project: TestProject, runId: string): Promise<Cluster> {
	const program: ComposeProgram = { kind: 'compose', compose: project.file, services: { db: 8_080, api: 8_080 } };
	return dockerRuntime.deploy({ runId, seed: '1', nodes, program });
}

describeWithEngine('a Compose project that runs already', () => {
	const runId = newRunId();
	let project: TestProject;
	let cluster: Cluster;

	beforeAll(async () => {
		project = await TestProject.create('db', 'api', 'other');
		await project.up();
	});

	beforeEach(async () => {
		cluster = await deploy(project, runId);
	});

	afterEach(async () => {
		await cluster?.shutdown();
		expect(await leftovers(engine, runId)).toEqual([]);
		expect(await project.states()).toEqual({ db: 'running', api: 'running', other: 'running' });
	});

	afterAll(() => project?.remove());

	const address = (node: string): Address => cluster.address(node)!;
	const inject = (fault: ClusterFault): Promise<void> => cluster.drive((finish) => cluster.inject(fault, finish));
	const heal = (fault: ClusterFault): Promise<void> => cluster.drive((finish) => cluster.heal(fault, finish));
	const reach = (from: string, to: string): Promise<string> =>
		askFileServer({ address }, from, `reach/${address(to).host}`);

	it('cuts services off from each other, also after a restart, and never from clients', async () => {
		const crash: ClusterFault = { kind: 'crash', nodes: ['api'] };
		await inject(cutBoth);
		expect(await reach('api', 'db')).toBe('no');
		await inject(crash);
		await heal(crash);
		await expect.poll(() => reach('api', 'db').catch(() => null)).toBe('no');
		expect(await reach('db', 'api')).toBe('no');
		await heal(cutBoth);
		expect(await reach('db', 'api')).toBe('yes');
	});

	it('pauses a service, and heals it when the run is interrupted', async () => {
		await inject({ kind: 'pause', nodes: ['db'] });
		await inject(cutBoth);
		await inject({ kind: 'crash', nodes: ['api'] });
		expect(await project.states()).toEqual({ db: 'paused', api: 'exited', other: 'running' });
	});

	it('is refused to a second run', async () => {
		await expect(deploy(project, newRunId())).rejects.toMatchObject({
			reason: 'target-in-use',
			message: expect.stringContaining(`the Faultline process ${process.pid} tests it`),
		});
		expect(await reach('api', 'db')).toBe('yes');
	});
});

const hasCompose =
	process.env['FAULTLINE_REQUIRE_DOCKER'] === '1' ||
	execaSync('docker', ['compose', 'version'], { reject: false }).exitCode === 0;

describeWithEngine('a Compose project that does not run', () => {
	it.runIf(hasCompose)('is started for the run, and removed after it (needs the plugin `docker compose`)', async () => {
		const project = await TestProject.create('db', 'api');
		const cluster = await deploy(project, newRunId());
		expect(await project.states()).toEqual({ db: 'running', api: 'running' });
		await cluster.shutdown();
		expect(await project.states()).toEqual({});
		await project.remove();
	});
});
