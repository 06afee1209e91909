import { describe, expect, it } from 'vitest';
import { defineSystem, run, type TestDefinition } from '../../../index.ts';
import { repeat } from '../../generator/index.ts';
import { asyncClient, reviewItemsOf } from '../../model/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { pathOf } from './fixtures/systems.ts';

const requests = {
	createClient: asyncClient(({ home, http }) => ({
		async invoke() {
			const { status } = await http(home, 'GET', '/');
			return status === 200 ? { type: 'ok', value: null } : { type: 'fail', error: `status ${status}` };
		},
	})),
	operations: () => repeat({ f: 'add', value: null }),
	check: [{ checker: 'progress' }],
};

const role = (script: string, name: string, isFixed: boolean) => ({
	command: [python, '-BS', pathOf(script), name],
	port: 8080,
	env: { FIXED: isFixed ? '1' : '0' },
});

describe.skipIf(whyNoPython !== undefined)('an old replica that meets a new schema', () => {
	async function upgrade(isFixed: boolean) {
		const api = { ...role('new-schema.py', 'api', isFixed), replicas: 2, dependsOn: ['db'] };
		const nodes = { db: role('new-schema.py', 'db', isFixed), api: { ...api, upgrade: { env: { VERSION: '2' } } } };
		const system = defineSystem({ name: 'tags', nodes, ...requests });
		const schedule = 'at 1s upgrade api-1 for 100ms; at 3s upgrade api-2 for 100ms';
		return (await run({ system, schedule, seed: 1, time: '4s', recovery: '2s', rate: 10, concurrency: 4 })).verdict;
	}

	it('is to review, because a plain restart causes no such errors', async () => {
		const verdict = await upgrade(false);
		expect(verdict.valid).toBe('unknown');
		expect(reviewItemsOf(verdict)).toMatchObject([
			{ behavior: 'errors of add around upgrade: status 500', anomaly: { at: { node: 'api-2' } } },
		]);
	});

	it('is valid if the schema suits both versions', async () => {
		expect((await upgrade(true)).valid).toBe(true);
	});
});

describe.skipIf(whyNoPython !== undefined)('a retry storm after a burst', () => {
	async function burst(isFixed: boolean) {
		const search = { ...role('retry-storm.py', 'search', isFixed), dependsOn: ['rates'] };
		const nodes = { rates: role('retry-storm.py', 'rates', isFixed), search };
		const system = defineSystem({ name: 'hotels', nodes, ...requests });
		const load: Partial<TestDefinition> = { rate: 2, concurrency: 40, time: '12s', recovery: '5s' };
		return (await run({ system, schedule: 'at 2s burst for 10s', seed: 2, ...load })).verdict;
	}

	it('is invalid, because it lasts as long as the load', async () => {
		expect((await burst(false)).checkers['recovery']).toMatchObject({
			valid: false,
			anomalies: [{ kind: 'overload', message: expect.stringContaining('recovers only when its clients stop') }],
		});
	});

	it('is valid if the server skips abandoned requests', async () => {
		expect((await burst(true)).valid).toBe(true);
	});
});
