import { crash, loss, partition, pause } from 'faultline/containers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestProject } from '../harness/runtimes/fixtures/compose-project.ts';
import { describeWithEngine, engine } from '../harness/runtimes/fixtures/docker-engine.ts';
import { askFileServer } from '../harness/runtimes/fixtures/file-server.ts';

describeWithEngine('faultline/containers', () => {
	let project: TestProject;
	const nameOf = (service: string): string => `${project.name}-${service}-1`;
	/** As testcontainers returns them. */
	const started = (service: string) => ({ getId: () => nameOf(service) });
	const hostOf = async (service: string): Promise<string> => {
		const { NetworkSettings: settings } = await engine.getContainer(nameOf(service)).inspect();
		return settings.Networks[project.name]?.IPAddress ?? '';
	};
	const reach = async (from: string, to: string): Promise<string> => {
		const host = await hostOf(from);
		const peer = await hostOf(to);
		return askFileServer({ address: () => ({ host, port: 8_080 }) }, from, `reach/${peer}`);
	};

	beforeAll(async () => {
		project = await TestProject.create('a', 'b', 'c');
		await project.up();
	});

	afterAll(async () => {
		const name = [`faultline-containers-${process.pid}`];
		expect(await engine.listContainers({ all: true, filters: { name } })).toEqual([]);
		await project?.remove();
	});

	it('cuts groups of containers off from each other until the end of the block', async () => {
		{
			await using _cut = await partition([started('a')], [started('b'), started('c')]);
			expect([await reach('a', 'b'), await reach('c', 'a'), await reach('b', 'c')]).toEqual(['no', 'no', 'yes']);
			await using _other = await partition([nameOf('b')], [nameOf('c')]);
			expect(await reach('b', 'c')).toBe('no');
		}
		expect([await reach('a', 'b'), await reach('b', 'c')]).toEqual(['yes', 'yes']);
	});

	it('pauses and kills', async () => {
		const paused = await pause(started('a'));
		const killed = await crash(started('b'));
		expect(await project.states()).toEqual({ a: 'paused', b: 'exited', c: 'running' });
		await paused.heal();
		await killed.heal();
		await killed.heal();
		expect(await project.states()).toEqual({ a: 'running', b: 'running', c: 'running' });
	});

	it('refuses what it cannot break', async () => {
		await expect(partition([], [started('a')])).rejects.toThrow('containers in both groups');
		await expect(pause('no-such-container')).rejects.toThrow(/no such container/i);
		await expect(loss([started('a')], ['no-such-container'], 0.5)).rejects.toThrow(/no such container/i);
	});
});
