import { afterAll, beforeAll, expect, it } from 'vitest';
import { run } from '../../../../library/run.ts';
import { fromFunction, once } from '../../../generator/index.ts';
import { asyncClient, defineSystem, type System } from '../../../model/index.ts';
import { TestProject } from '../../fixtures/compose-project.ts';
import { describeWithEngine } from '../../fixtures/docker-engine.ts';

/** Keeps a set in a file of `db`. `reach` and `find` ask `api` for another service by its name. */
const client = asyncClient(({ http }) => ({
	async invoke({ f, value }) {
		if (f === 'reach' || f === 'find') return { type: 'ok', value: (await http('api', 'GET', `/${f}/db`)).text };
		if (f === 'read') {
			const { text } = await http('db', 'GET', '/read');
			return { type: 'ok', value: text.split(',').filter(Boolean).map(Number) };
		}
		await http('db', 'GET', `/append/${value},`);
		await http('db', 'GET', '/sync');
		return { type: 'ok', value };
	},
}));

function system(compose: string, operations: System['workloads'][number]['operations'], checker = 'set-full'): System {
	return defineSystem({
		name: 'project',
		program: { compose, services: { db: 8_080, api: 8_080 } },
		createClient: client,
		operations,
		finalOperations: () => once({ f: checker === 'set-full' ? 'read' : 'reach', value: null }),
		check: [{ checker }],
	});
}

describeWithEngine('a Compose project in the simulation', () => {
	let project: TestProject;
	const options = { runtime: 'sim', seed: '1', time: '2s', recovery: '2s', rate: 20 } as const;

	beforeAll(async () => {
		project = await TestProject.create('db', 'api');
	});

	afterAll(() => project?.remove());

	it('keeps what its services have synced through a power failure, the same way each time', async () => {
		const adds = system(project.file, () => fromFunction((_, value) => ({ f: 'add', value })));
		const judge = async () =>
			(await run({ ...options, system: adds, schedule: 'at 1s crash-lost db for 200ms' })).verdict;
		const verdict = await judge();
		expect(verdict).toMatchObject({ valid: true, checkers: { 'set-full': { valid: true } } });
		expect((await judge()).traceHash).toBe(verdict.traceHash);
	});

	it('lets services find each other by name, and cuts them off', async () => {
		const asks = system(project.file, () => fromFunction(() => ({ f: 'reach', value: null })), 'statistics');
		const { history } = await run({ ...options, system: asks, schedule: 'at 1s cut db from others for 1s' });
		const answers = Array.from({ length: history.length }, (_, index) => history.event(index));
		expect(answers).toContainEqual(expect.objectContaining({ type: 'ok', value: 'yes' }));
		expect(answers).toContainEqual(expect.objectContaining({ type: 'ok', value: 'no' }));
	});

	it('gives a service a new address, to which its name then resolves', async () => {
		const asks = system(project.file, () => fromFunction(() => ({ f: 'find', value: null })), 'statistics');
		const { history } = await run({ ...options, system: asks, schedule: 'at 500ms new-address db for 100ms' });
		const answers = [...history.operations()].filter(({ type }) => type === 'ok').map(({ output }) => output);
		expect(answers[0]).toMatch(/^10\.2\./);
		expect(answers.at(-2)).toMatch(/^10\.101\./);
		expect(answers.at(-1)).toBe('yes');
	});
});
