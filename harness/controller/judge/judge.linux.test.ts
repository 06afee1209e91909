/** Programs that were once misjudged, each with its nearest opposite. */
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { defineSystem, run, type TestDefinition } from '../../../index.ts';
import { describedService, jobsWorkload, serviceWorkloads } from '../../../systems/index.ts';
import { fromFunction, repeat } from '../../generator/index.ts';
import {
	type ActionContext,
	asyncClient,
	type FinalCheckContext,
	reviewItemsOf,
	type ServerContext,
	type System,
} from '../../model/index.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';

const pathOf = (file: string): string => fileURLToPath(new URL(`fixtures/${file}`, import.meta.url));

function programOf(file: string, env: Readonly<Record<string, string>> = {}) {
	const command = ({ node, nodes }: ServerContext) => [python, '-IS', pathOf(file), node, ...nodes];
	return { command, env, port: 8080, dataFolder: '/data' };
}

/** Its only operation is `POST /`. */
function posting(
	program: ReturnType<typeof programOf>,
	nodeCount: number,
	f = 'generate',
	checker = 'statistics',
): System {
	return defineSystem({
		name: 'posting',
		nodeCount,
		program,
		createClient: asyncClient(({ home, http }) => ({
			async invoke() {
				const { status, text } = await http(home, 'POST', '/');
				return status === 200 ? { type: 'ok', value: text } : { type: 'fail', error: text };
			},
		})),
		operations: () => repeat({ f, value: null }),
		check: [{ checker }],
		nemeses: [],
		defaults: { timeMs: 4_000, recoveryMs: 3_000, rate: 3 * nodeCount, concurrency: nodeCount },
	});
}

async function verdictOf(system: System, settings: Partial<TestDefinition> = {}) {
	return (await run({ system, runtime: 'sim', seed: 1, ...settings })).verdict;
}

/** The verdict, the types of its anomalies, and its behaviors to review. */
async function outcomeOf(system: System, settings: Partial<TestDefinition> = {}) {
	const verdict = await verdictOf(system, settings);
	const types = Object.values(verdict.checkers).flatMap(({ anomalies }) => anomalies.map(({ type }) => type));
	return [verdict.valid, ...types, ...reviewItemsOf(verdict).map(({ behavior }) => behavior)];
}

describe.skipIf(whyNoPython !== undefined)('the judge', () => {
	it.each([
		['add', 'table is corrupt'],
		['insert', 'table is corrupt'],
		['add', 'no leader'],
		['add', 'status 503: the token service answered HTTP 401'],
	])('accuses a node whose `%s` fails for ever with "%s"', async (f, error) => {
		const system = posting(programOf('fails-after-restart.py', { ERROR: error }), 3, f);
		const { checkers } = await verdictOf(system, { schedule: 'at 2s crash n2 for 100ms' });
		expect(checkers['recovery']?.anomalies).toMatchObject([
			{
				type: 'no-recovery',
				at: { node: 'n2' },
				errors: expect.arrayContaining([expect.objectContaining({ kind: f, status: 503 })]),
			},
		]);
	});

	it.each(['clock', 'progress'] as const)('checks an answer that comes late, with --pace %s', async (pace) => {
		const system = posting(programOf('late-duplicate.py'), 1, 'generate', 'unique-ids');
		const test = { pace, schedule: 'at 2020ms pause n1 for 1s', time: '5s', rate: 50, operationTimeout: '5s' };
		expect(await outcomeOf(system, test)).toEqual([false, 'duplicated-id']);
	});

	it.each<[number, Partial<TestDefinition>, readonly unknown[]]>([
		[5, {}, [true]],
		[120, {}, ['unknown', expect.stringMatching(/^every job is done within \d+s$/)]],
		[120, { allow: ['every job is done within 300s'] }, [true]],
		[120, { recoveryLimit: '30s', recovery: '3s' }, [false, 'final-check-failed']],
		[100_000, {}, [false, 'final-check-failed']],
	])('waits for a job with a lease of %d s: %j', async (lease, settings, expected) => {
		const eventually = async ({ http }: FinalCheckContext) => (await http('n1', 'GET', '/')).json() as number[];
		const queue = posting(programOf('leased-jobs.py', { LEASE: String(lease) }), 1);
		const system = { ...queue, finalChecks: { 'every job is done': { eventually } } };
		expect(await outcomeOf(system, { schedule: 'at 3s crash n1 for 100ms', ...settings })).toEqual(expected);
	});

	it.each([
		[[], [true]],
		[[1], [false, 'doubled-effect']],
	])('reads the effects of jobs again after a final check has waited: %j', async (doubled, expected) => {
		const charged = new Set<number>();
		const isLate = ({ now }: { now(): number }) => now() > 9_000;
		const system = defineSystem({
			name: 'retries',
			nodes: { worker: { command: ['sleep', '1000'] } },
			workloads: [
				jobsWorkload({
					async submit(_, id) {
						charged.add(id);
						return true;
					},
					effects: { charge: async (context) => [...charged, ...(isLate(context) ? doubled : [])] },
				}),
			],
			finalChecks: { 'every job is done': { eventually: async (context) => (isLate(context) ? [] : [1]) } },
			nemeses: [],
		});
		expect(await outcomeOf(system, { time: '1s', recovery: '0s', rate: 2, concurrency: 1 })).toEqual(expected);
	});

	it('does not count the time after a successful start as starting', async () => {
		const program = programOf('failed-restart.py');
		const test = { schedule: 'at 1s crash n2 for 100ms', concurrency: 1, allow: ['exit of a node with code 1'] };
		expect((await verdictOf(posting(program, 2), test)).checkers['recovery']?.valid ?? true).toBe(true);
	});

	it('gives a final check the history', async () => {
		const always = async ({ history }: FinalCheckContext) =>
			[...history.operations()].filter(({ output }) => output === '2');
		const system = { ...posting(programOf('late-duplicate.py'), 1), finalChecks: { 'nobody gets 2': { always } } };
		expect(await outcomeOf(system)).toEqual([false, 'safety-check-failed']);
	});

	it('accuses an action that never works after a restart', async () => {
		const compact = async ({ http, node }: ActionContext) => {
			if ((await http(node, 'PUT', '/compact')).status !== 200) throw new Error('the lock is held');
		};
		const withStatus = (status: number) =>
			defineSystem({
				name: 'compacting',
				nodeCount: 1,
				program: programOf('shards.py', { ALWAYS: '{}', LATER: JSON.stringify({ compact: status }) }),
				createClient: asyncClient(({ home, http }) => ({
					invoke: async () => ({ type: 'ok', value: (await http(home, 'PUT', '/key')).status }),
				})),
				operations: () => repeat({ f: 'put', value: null }),
				check: [{ checker: 'statistics' }],
				actions: { compact },
				defaults: { timeMs: 3_000, recoveryMs: 1_000, rate: 3, concurrency: 1 },
			});
		const schedule = 'at 500ms crash n1 for 100ms; at 2s compact';
		expect(await outcomeOf(withStatus(500), { schedule })).toEqual([false, 'failed-action']);
		expect(await outcomeOf(withStatus(200), { schedule })).toEqual([true]);
	});

	it('leaves a failed first start to review', async () => {
		const system = posting(programOf('failed-first-start.py'), 2);
		expect(await outcomeOf(system)).toEqual([
			'unknown',
			'exit of a node with code 1: RuntimeError: relation jobs already exists',
		]);
		expect(await outcomeOf(system, { forbid: ['exit'] })).toEqual([false, 'node-crashed']);
	});

	it('does not explain an exit by an exception that was handled', async () => {
		const schedule = 'when n1 reaches "serving sync count": fail EIO';
		const { checkers } = await verdictOf(posting(programOf('handled-exception.py'), 1), { schedule });
		expect(checkers['exits']?.remark).toBe('1 exit after a disk error: exit of a node with code 1: disk I/O error');
	});

	describe('of an API', () => {
		const users = (passwordLength: number, hints = '') => {
			const program = { command: () => [python, '-IS', pathOf('users.py'), String(passwordLength)], port: 8080 };
			return describedService({ name: 'users', program, description: pathOf('users.yaml'), hints });
		};
		const short = { nemesis: 'none', time: '1s', recovery: '1s', rate: 50 };

		it('checks objects whose passwords have a minimum length', async () => {
			const { valid, checkers } = await verdictOf(users(6), short);
			expect([valid, checkers['api-objects']?.statistics?.['testedOperations']]).toEqual([true, 2]);
		});

		it('says why it has checked nothing against a model', async () => {
			expect(reviewItemsOf(await verdictOf(users(100), short))).toMatchObject([
				{
					behavior: 'no operation checked against a model',
					anomaly: { message: expect.stringMatching(/Skipped \/users: .*too short/) },
				},
			]);
		});

		it.each([{}, { learning: 'separate' }] as const)('asks whether a kill may lose all data: %j', async (learning) => {
			const kills = { ...short, nemesis: 'crash-one', time: '6s', ...learning };
			expect(await outcomeOf(users(6), kills)).toEqual(['unknown', 'users lost in a kill']);
			expect(await outcomeOf(users(6, 'not durable'), kills)).toEqual([true]);
		});
	});

	it('requires a linearizable counter only on request', async () => {
		const system = defineSystem({
			name: 'counter',
			program: programOf('sharded-counter.py', { FIXED: '1' }),
			actions: {
				async move({ nodes, http, random }) {
					const holders: string[] = [];
					for (const node of nodes) {
						const { slots } = (await http(node, 'POST', '/local', 'null')).json() as { slots: string[] };
						if (slots.length > 0) holders.push(node);
					}
					const free = JSON.stringify(nodes.find((node) => !holders.includes(node)));
					if (!(await http(random.pick(holders), 'POST', '/move', free)).json()) throw new Error('refused');
				},
			},
			createClient: asyncClient(({ home, nodes, http }) => ({
				async invoke({ f, value }) {
					if (f === 'read') {
						const total = (await http(home, 'POST', '/read', 'null')).json() as number | null;
						return total === null ? { type: 'fail', error: 'a replica is missing' } : { type: 'ok', value: total };
					}
					for (const node of new Set([home, ...nodes]))
						if ((await http(node, 'POST', '/add', `${value}`)).json()) return { type: 'ok', value };
					return { type: 'fail', error: 'no replica' };
				},
			})),
			workloads: serviceWorkloads.filter(({ name }) => name === 'counter'),
		});
		const schedule = 'at 500ms cut n1 from n2; at 2500ms move; at 4s heal; at 4500ms move';
		const test = { schedule, time: '6s', recovery: '2s', rate: 8 };
		expect(await outcomeOf(system, test)).toEqual([true]);
		expect(await outcomeOf(system, { ...test, options: { linearizable: true } })).toEqual([false, 'nonlinearizable']);
	});
});

describe.skipIf(whyNoPython !== undefined).each(['200', '409'])(
	'a node that answers repeated requests with %s',
	(status) => {
		const recoveryOf = async (brokenSeconds: string) => {
			const system = defineSystem({
				name: 'remembers',
				nodeCount: 1,
				program: programOf('remembers.py', { REPEATED: status, BROKEN_S: brokenSeconds }),
				createClient: asyncClient(({ home, http }) => ({
					async invoke({ value }) {
						const answer = await http(home, 'PUT', `/${value}`);
						return answer.status === 200 ? { type: 'ok', value } : { type: 'fail', error: 'no' };
					},
				})),
				operations: () => fromFunction((_, value) => ({ f: 'put', value })),
				check: [{ checker: 'statistics' }],
				defaults: { timeMs: 4_000, recoveryMs: 2_000, rate: 5, concurrency: 1 },
			});
			return (await verdictOf(system, { schedule: 'at 3s crash n1 for 100ms' })).checkers['recovery'];
		};

		it('is invalid if it fails all new ones for ever', async () => {
			expect(await recoveryOf('1e9')).toMatchObject({ anomalies: [{ type: 'no-recovery' }] });
		});

		it('is to review if it serves them again late', async () => {
			expect(await recoveryOf('30')).toMatchObject({ valid: 'unknown', anomalies: [] });
		});
	},
);

describe.skipIf(whyNoPython !== undefined)('a node that does not serve all keys', () => {
	const verdictWith = (always: object, later: object, nodeCount = 1) => {
		const system = defineSystem({
			name: 'shards',
			nodeCount,
			program: programOf('shards.py', { ALWAYS: JSON.stringify(always), LATER: JSON.stringify(later) }),
			createClient: asyncClient(({ home, http }) => ({
				async invoke({ key }) {
					const answer = await http(home, 'PUT', `/${key}`);
					return answer.status === 200 ? { type: 'ok', value: null } : { type: 'fail', error: 'no' };
				},
			})),
			operations: () => fromFunction((_, index) => ({ f: 'put', key: String(index % 5), value: null })),
			check: [{ checker: 'statistics' }],
			defaults: { timeMs: 4_000, recoveryMs: 3_000, rate: 20, concurrency: nodeCount },
		});
		return verdictOf(system, { schedule: 'at 3s crash n1 for 100ms' });
	};

	it('is valid if the same key fails without faults', async () => {
		expect((await verdictWith({ 0: 503 }, {})).valid).toBe(true);
	});

	it.each([500, 503])('is invalid if a further key fails with %i for ever', async (status) => {
		expect((await verdictWith({ 0: 503 }, { 3: status })).valid).toBe(false);
	});

	it('may hand its keys over, but only if the system has shards', async () => {
		const all = new Array(5).fill(421);
		expect((await verdictWith({ 0: 421 }, { ...all }, 2)).valid).toBe('unknown');
		expect((await verdictWith({}, { ...all }, 2)).valid).toBe(false);
	});
});
