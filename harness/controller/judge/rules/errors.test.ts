import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { defineSystem, type Message, replay, run, shrink, type TestDefinition } from '../../../../index.ts';
import { fromFunction, limit, once } from '../../../generator/index.ts';
import { defineChecker, type Invocation, type OutcomeFields, reviewItemsOf } from '../../../model/index.ts';

interface Request {
	readonly node: string;
	readonly type: string;
	readonly value: number;
	/** Whether the node has already served this operation. */
	readonly isRepeated: boolean;
	/** The error of the first response to this operation, or false for a success. Undefined for a new operation. */
	readonly firstResponse: string | false | undefined;
	/** The seconds since the node's restart; undefined before it. */
	readonly since: number | undefined;
	readonly now: number;
	/** The seconds since the node's previous request. */
	readonly idle: number;
	chance(probability: number): boolean;
}

/** The protocol of these nodes: an error has an HTTP status, names its outcome, or says nothing about it. */
function fieldsOf(error: string): OutcomeFields {
	if (error.startsWith('status ')) return { status: Number.parseInt(error.slice(7), 10) };
	if (error === 'busy') return { outcome: 'unavailable' };
	return error === 'moved' ? { outcome: 'redirected' } : {};
}

/**
 * Three nodes that answer with an error whenever `errorOf` returns one. Each client stays at its node.
 *
 * @param errorType with `info`, an operation takes effect despite its error
 */
function failing(errorOf: (request: Request) => string | false, errorType: 'fail' | 'info' = 'fail') {
	return defineSystem({
		name: 'failing',
		nodeCount: 3,
		nemeses: [],
		createNode(node) {
			const isRestart = node.storage.list().length > 0;
			const startedAt = node.monotonic();
			const served = new Set<unknown>();
			const responses = new Map<number, string | false>();
			let askedAt = Number.NEGATIVE_INFINITY;
			return {
				start() {
					node.storage.replace('started', [true]);
					node.storage.sync(() => {});
				},
				receive(message: Message) {
					const { type, value } = message.body as { type: string; value: number };
					const now = node.monotonic();
					const since = isRestart ? (now - startedAt) / 1000 : undefined;
					const chance = (probability: number) => node.random.chance(probability);
					const error = errorOf({
						node: node.id,
						type,
						value,
						isRepeated: served.has(value),
						firstResponse: responses.get(value),
						since,
						now: now / 1000,
						idle: (now - askedAt) / 1000,
						chance,
					});
					askedAt = now;
					if (!error || errorType === 'info') served.add(value);
					if (!responses.has(value)) responses.set(value, error);
					node.log(error ? `ERROR ${type}: ${error}` : 'ERROR an ordinary complaint');
					if (error !== 'hangs') node.reply(message, { type: 'answer', error } as Message['body']);
				},
				inspect: () => ({}),
			};
		},
		createClient({ home, send }) {
			let done: (error: string | false) => void = () => {};
			return {
				invoke({ f, value }, complete) {
					done = (error) => complete(error ? { type: errorType, error, ...fieldsOf(error) } : { type: 'ok', value });
					send(home, { type: f, value } as Message['body']);
				},
				receive: ({ body }) => done((body as { readonly error?: string }).error ?? false),
			};
		},
		operations: () => fromFunction((_, index) => ({ f: index % 2 === 0 ? 'add' : 'read', value: index })),
		check: [{ checker: 'statistics' }],
		defaults: { timeMs: 2_000, recoveryMs: 8_000, rate: 60, concurrency: 3, operationTimeoutMs: 300 },
	});
}

async function verdictOf(errorOf: Parameters<typeof failing>[0], settings: Partial<TestDefinition> = {}) {
	return (await run({ system: failing(errorOf), seed: 1, schedule: 'at 1s crash n1 for 200ms', ...settings })).verdict;
}

async function outcomeOf(errorOf: Parameters<typeof failing>[0], settings: Partial<TestDefinition> = {}) {
	const verdict = await verdictOf(errorOf, settings);
	const types = verdict.checkers['recovery']?.anomalies.map(({ type }) => type) ?? [];
	return [verdict.valid, ...new Set(types), ...reviewItemsOf(verdict).map(({ behavior }) => behavior)];
}

const between = (from: number, to: number, since = -1): boolean => from <= since && since < to;
const comesBack = ({ type, since }: Request) => type === 'add' && between(4, 5, since) && 'status 500: oops';

describe('errors that are no finding', () => {
	it.each<[string, Parameters<typeof failing>[0]]>([
		['none', () => false],
		['while a node warms up', ({ since }) => between(0, 4, since) && 'status 503'],
		['that flicker during the recovery', ({ since, chance }) => between(0, 3, since) && chance(0.5) && 'status 503'],
		['a few refusals', ({ since }) => between(4, 4.2, since) && 'status 409'],
		['failures without an outcome, also without faults', ({ chance }) => chance(0.03) && 'deadlock'],
		['of an election', ({ since }) => between(4, 4.5, since) && 'moved'],
		['at random, also without faults', ({ chance }) => chance(0.03) && 'status 503'],
		['in a maintenance window, also without faults', ({ now }) => between(6, 7, now) && 'status 503'],
		['refusals of expired data, also without faults', ({ type, now }) => type === 'read' && now > 0.9 && 'status 404'],
		['of a standby', ({ node, type }) => node === 'n2' && type === 'add' && 'read-only'],
		[
			'of a node that comes back as a standby',
			({ node, type, since }) => (node === 'n2' || since !== undefined) && type === 'add' && 'read-only',
		],
	])('%s', async (_, errorOf) => {
		expect(await outcomeOf(errorOf, { successMin: 0.2 })).toEqual([true]);
	});

	it.each([
		[6, [true]],
		[11, ['unknown', 'errors of add without end: status 429']],
		[1_000, ['unknown', 'errors of add without end: status 429']],
	])('refusals that outlast the history, only if they end in time: after %d s', async (seconds, outcome) => {
		const warmsUp = ({ type, since, chance }: Request) =>
			type === 'add' && between(0, seconds, since) && chance(0.5) && 'status 429';
		expect(await outcomeOf(warmsUp, { time: '2s', recovery: '2s' })).toEqual(outcome);
	});

	it('refusals that outlast the history and end in time, of a kind that rarely succeeds', async () => {
		const warmsUp = ({ type, since, value }: Request) => {
			if (type !== 'add') return false;
			if (between(0, 6, since) && value % 8 === 4) return 'status 429';
			return value % 100 !== 2 && 'status 404';
		};
		expect(await outcomeOf(warmsUp, { time: '2s', recovery: '2s', successMin: 0 })).toEqual([true]);
	});

	it('in maintenance windows, of which one ends the run', async () => {
		const inWindows = ({ now }: Request) => (between(4, 5.5, now) || between(8.7, 10.2, now)) && 'status 503';
		expect(await outcomeOf(inWindows, { successMin: 0 })).toEqual([true]);
	});
});

it('lists the server errors of a valid run without faults', async () => {
	const { verdict } = await run({ system: failing(({ chance }) => chance(0.05) && 'status 500'), seed: 1 });
	expect(verdict).toMatchObject({
		valid: true,
		checkers: { recovery: { remark: expect.stringMatching(/^\d+ operations failed without any fault: status 500/) } },
	});
});

describe('errors without any fault', () => {
	const verdictsOf = async (errorOf: Parameters<typeof failing>[0]) => {
		const verdicts = [];
		for (let seed = 1; seed <= 20; seed++)
			verdicts.push((await run({ system: failing(errorOf), seed, rate: 30 })).verdict.valid);
		return verdicts;
	};

	it('are valid at a constant rate, although they form bursts', async () => {
		expect(await verdictsOf(({ chance }) => chance(0.05) && 'status 503')).toEqual(Array(20).fill(true));
	});

	it.each([2, 3, 4])('are valid in a maintenance window every %i s', async (period) => {
		const system = failing(({ now }) => now % period > period - 0.5 && 'status 503');
		expect((await run({ system, seed: 1, rate: 600 })).verdict.valid).toBe(true);
	});

	it('are invalid if they begin late and never end, or to review if chance may explain that', async () => {
		const verdicts = await verdictsOf(
			({ node, type, now, chance }) => now > 7 && node === 'n2' && type === 'add' && chance(0.3) && 'status 500',
		);
		expect(new Set(verdicts)).toEqual(new Set([false, 'unknown']));
	});

	describe.each(['status 500', 'status 503', 'busy'])('that begin late, with %s', (error) => {
		const verdictWith = async (fails: (request: Request) => boolean) =>
			(await run({ system: failing((one) => one.now > 7 && fails(one) && error), seed: 1 })).verdict.valid;

		it.each([0.2, 0.5])('are to review if they are outages of %d s, as in maintenance', async (seconds) => {
			expect(await verdictWith(({ now }) => now % 1 < seconds)).toBe('unknown');
		});

		it('are invalid if they hit requests at any time', async () => {
			expect(await verdictWith(({ chance }) => chance(0.3))).toBe(false);
		});
	});

	it('are not valid if they begin early, and a fresh start does not have them', async () => {
		const from = (start: number) =>
			verdictsOf(
				({ node, type, now, chance }) => now > start && node === 'n2' && type === 'add' && chance(0.3) && 'status 503',
			);
		expect(await from(2)).not.toContain(true);
		expect(await from(0)).toEqual(Array(20).fill(true));
	});

	it('of a rare kind are not cleared by the errors of other kinds at the start', async () => {
		const from = async (start: number) => {
			const system = failing(
				({ type, now, chance }) => (type === 'drop' ? now > start && chance(0.5) : chance(0.1)) && 'status 500',
			);
			const operations = () => fromFunction((_, value) => ({ f: value % 25 === 0 ? 'drop' : 'add', value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return (await run({ system: { ...system, workloads }, seed: 1, successMin: 0 })).verdict.valid;
		};
		expect(await from(3)).not.toBe(true);
		expect(await from(0)).toBe(true);
	});

	it('are valid if a rare input causes them also after a fresh start', async () => {
		expect(await verdictsOf(({ value }) => value === 250 && 'status 500')).toEqual(Array(20).fill(true));
	});

	it.each<[string, Parameters<typeof failing>[0]]>([
		['single errors', ({ now }) => between(0.2, 0.3, now) && 'status 500'],
		['a lower rate', ({ chance }) => chance(0.05) && 'status 500'],
	])('are not hidden by %s at the start', async (_, atStart) => {
		const verdicts = await verdictsOf((one) => (one.now > 6 ? one.chance(0.5) && 'status 500' : atStart(one)));
		expect(verdicts).not.toContain(true);
	});

	it('are to review if the inputs outgrow a limit, and invalid if the system wears out', async () => {
		const verdictWith = async (isOver: (request: Request) => boolean) =>
			(await run({ system: failing((one) => one.type === 'add' && isOver(one) && 'status 501'), seed: 1 })).verdict;
		expect((await verdictWith(({ value }) => value > 300)).valid).toBe('unknown');
		expect((await verdictWith(({ now }) => now > 5)).valid).toBe(false);
	});

	it('are invalid if one request causes them for good', async () => {
		let isPoisoned = false;
		const system = failing(({ value, chance }) => {
			isPoisoned = value > 0 && (isPoisoned || value === 400);
			return isPoisoned && (value === 400 || chance(0.4)) && 'status 500';
		});
		expect((await run({ system, seed: 1 })).verdict.valid).toBe(false);
	});

	it('are to review if they never end, but are too rare for the start to tell', async () => {
		let count = 0;
		const system = failing(
			({ node, type, now }) => now > 9 && node === 'n2' && type === 'add' && count++ % 15 === 1 && 'status 503',
		);
		const { verdict } = await run({ system, seed: 1, rate: 30 });
		expect(reviewItemsOf(verdict).map(({ behavior }) => behavior)).toEqual(['errors of add without end: status 503']);
	});

	it('are not valid if endless bursts follow an early error', async () => {
		const verdicts = await verdictsOf(({ now }) => (now > 6 ? now % 1 < 0.4 : between(1.2, 1.4, now)) && 'status 500');
		expect(verdicts).not.toContain(true);
	});

	it('are not valid if they begin with the last attempts', async () => {
		let count = 0;
		const system = failing(
			({ node, type, now }) => now > 9.8 && node === 'n2' && type === 'add' && count++ % 3 === 0 && 'status 503',
		);
		expect((await run({ system, seed: 1, rate: 30 })).verdict.valid).not.toBe(true);
	});

	it('are to review if they last long, and end soon after the history', async () => {
		const verdicts = await verdictsOf(({ now, chance }) => between(5, 19, now) && chance(0.5) && 'status 503');
		expect(verdicts).toEqual(Array(20).fill('unknown'));
	});

	it('are to review if they begin late and last for a minute', async () => {
		const verdicts = await verdictsOf(({ now, chance }) => between(7, 70, now) && chance(0.4) && 'status 503');
		expect(verdicts).toEqual(Array(20).fill('unknown'));
	});
});

describe('errors that end', () => {
	it('are to review if they come back, until the user decides', async () => {
		const behavior = 'errors of add: status 500';
		expect(await outcomeOf(comesBack)).toEqual(['unknown', behavior]);
		expect(await outcomeOf(comesBack, { allow: [behavior] })).toEqual([true]);
		expect(await outcomeOf(comesBack, { forbid: [behavior] })).toEqual([false, 'further-errors']);
	});

	it.each([1, 0.7])('are not hidden by a warm-up that fails a share of %d', async (share) => {
		const warmsUp = ({ now, since = now, chance }: Request) => since < 2 && chance(share) && 'status 500';
		const settings = { time: '4s', schedule: 'at 3s crash n1 for 200ms', successMin: 0 };
		expect(await outcomeOf((one) => warmsUp(one) || comesBack(one), settings)).toEqual([
			'unknown',
			'errors of add: status 500',
		]);
		expect(await outcomeOf(warmsUp, settings)).toEqual([true]);
	});

	it('are valid if they come back after a pause, but no later than the warm-up has them', async () => {
		const warmsUp = ({ now, since, chance }: Request) => {
			const isCold = since === undefined ? now < 4 : since < 2 || between(3.5, 3.8, since);
			return isCold && chance(0.5) && 'status 500';
		};
		expect(await outcomeOf(warmsUp, { time: '6s', schedule: 'at 5s crash n1 for 200ms', successMin: 0 })).toEqual([
			true,
		]);
	});

	it('are not hidden by a warm-up if only another node has restarted', async () => {
		let hasRestarted = false;
		const errorOf = ({ node, now, since, chance }: Request) => {
			hasRestarted = now > 1 && (hasRestarted || since !== undefined);
			const isCold = since === undefined && now < 4;
			return (isCold || (hasRestarted && node === 'n2' && between(10.5, 10.8, now))) && chance(0.5) && 'status 500';
		};
		const verdict = await verdictOf(errorOf, { time: '9s', schedule: 'at 7s crash n1 for 1s', successMin: 0 });
		expect(verdict.valid).toBe('unknown');
	});

	it.each([1, 2, 3])('are valid within a warm-up in which the clients of a paced run rest (seed %d)', async (seed) => {
		const outcomeWithErrorsUntil = (end: number) =>
			outcomeOf(
				({ now, since, idle }) =>
					idle < 0.02 && (since === undefined ? now < 4 : between(end - 2, end, since)) && 'status 503',
				{
					seed,
					pace: 'progress',
					rate: 200,
					time: '60s',
					recovery: '60s',
					schedule: 'every 9s crash all for 200ms',
					successMin: 0,
				},
			);
		expect(await outcomeWithErrorsUntil(4)).toEqual([true]);
		expect(await outcomeWithErrorsUntil(7)).toContain('errors of add: status 503');
	});

	it('are not hidden by a warm-up if no node has restarted', async () => {
		let wasPaused = false;
		const errorOf = ({ node, now, idle, chance }: Request) => {
			wasPaused = now > 1 && (wasPaused || (node === 'n1' && idle > 0.9));
			return (now < 4 || (wasPaused && between(10.5, 10.8, now))) && chance(0.5) && 'status 500';
		};
		const verdict = await verdictOf(errorOf, { time: '9s', schedule: 'at 7s pause n1 for 1s', successMin: 0 });
		expect(verdict.valid).toBe('unknown');
	});

	it.each([1, 2, 3])('are not taken for endless because ordinary errors hit the probes (seed %d)', async (seed) => {
		const until = (end: number) =>
			outcomeOf(({ since, chance }) => chance(between(0, end, since) ? 0.8 : 0.12) && 'status 503', { seed });
		expect(await until(4)).not.toContain(false);
		expect((await until(Infinity)).slice(0, 2)).toEqual([false, 'no-recovery']);
	});

	it('are to review if they are few and have no outcome', async () => {
		const outcome = await outcomeOf(({ since, type }) => type === 'add' && between(4, 4.2, since) && 'deadlock');
		expect(outcome).toEqual(['unknown', 'errors of add: deadlock']);
	});

	it('are to review if they are too rare for probes', async () => {
		const isRare = ({ since, value }: Request) => since !== undefined && value > 200 && value % 600 < 6 && 'status 500';
		const outcome = await outcomeOf(isRare, { recovery: '30s' });
		expect(outcome).toEqual(expect.arrayContaining(['unknown', expect.stringMatching(/^errors of \w+: status 500$/)]));
	});

	it('are not hidden by a longer recovery, a lower share of successes, or the acceptance of another route', async () => {
		const lenient = { recovery: '60s', successMin: 0, allow: ['errors of read: status 500', 'errors'] };
		expect(await outcomeOf(comesBack, lenient)).toEqual(['unknown', 'errors of add: status 500']);
	});

	it('are to review if they are far more frequent than without faults', async () => {
		const errorOf = (request: Request) => comesBack(request) || (request.chance(0.004) && 'status 500');
		for (const seed of [1, 2, 3])
			expect(await outcomeOf(errorOf, { seed })).toEqual(['unknown', 'errors of add: status 500']);
	});

	it.each(['8s', '40s'])('are to review if one node is slow to recover, with --recovery %s', async (recovery) => {
		const outcome = await outcomeOf(({ since }) => between(0, 20, since) && 'status 503', { recovery });
		expect(outcome).toEqual(['unknown', expect.stringMatching(/^recovery within [23]\ds$/)]);
	});

	it('are to review if the node recovers only with more requests than the probes send', async () => {
		const times: number[] = [];
		let isClosed = false;
		const breaker = ({ since }: Request) => {
			if (since === undefined) return false;
			isClosed ||= since > 20 && times.push(since) > 40 && since - times.at(-40)! < 3;
			return !isClosed && 'status 503';
		};
		expect(await outcomeOf(breaker)).toEqual(['unknown', expect.stringMatching(/^recovery within /)]);
	});

	it.each([
		[100, 'unknown'],
		[300, 'unknown'],
		[Infinity, false],
	])('of a node that needs requests for %d s without a pause give the verdict %s', async (seconds, valid) => {
		let askedAt = 0;
		let busySince = 0;
		const slowStart = ({ since }: Request) => {
			if (since === undefined) return false;
			if (Math.abs(since - askedAt) > 0.5) busySince = since;
			askedAt = since;
			return since - busySince < seconds && 'status 503';
		};
		expect((await verdictOf(slowStart)).valid).toBe(valid);
	});

	it('of such nodes are to review also if a pause has left a gap in the attempts at one of them', async () => {
		const askedAt = new Map<string, number>();
		const busySince = new Map<string, number>();
		const slowStart = ({ node, since }: Request) => {
			if (since === undefined) return false;
			if (Math.abs(since - (askedAt.get(node) ?? -1)) > 0.5) busySince.set(node, since);
			askedAt.set(node, since);
			return since - busySince.get(node)! < 100 && 'status 503';
		};
		const schedule = 'at 1s pause n2 for 2s; at 3500ms crash n1,n2 for 200ms';
		expect((await verdictOf(slowStart, { schedule, time: '4s', operationTimeout: '5s' })).valid).toBe('unknown');
	});

	it.each(['clock', 'progress'] as const)(
		'are to review if a node sheds half of its next 1,000 requests, at the pace %s',
		async (pace) => {
			let count = 0;
			const ramp = ({ since, now }: Request) => {
				if (now < 1) count = 0;
				return since !== undefined && count++ < 1000 && count % 2 === 0 && 'status 503';
			};
			expect((await verdictOf(ramp, { pace })).valid).toBe('unknown');
		},
	);

	it('may last longer after a long fault, but not for ever', async () => {
		const until = (end: number, recovery = '10s') =>
			outcomeOf(({ since }) => between(0, end, since) && 'status 503', {
				schedule: 'at 1s crash n1 for 30s',
				time: '32s',
				recovery,
			});
		expect(await until(30, '35s')).toEqual([true]);
		expect(await until(30)).toEqual(['unknown']);
		expect(await until(60)).toEqual(['unknown', expect.stringMatching(/^recovery within/)]);
		expect(await until(Infinity)).toEqual([false, 'no-recovery']);
	});

	it('are invalid if they break the limit', async () => {
		const slow = ({ since }: Request) => between(0, 6, since) && 'status 503';
		expect(await outcomeOf(slow, { recoveryLimit: '3s' })).toEqual([false, 'no-progress']);
		expect(await outcomeOf(slow, { recoveryLimit: '7s' })).toEqual([true]);
	});
});

describe('errors that never end, in a run with a size', () => {
	const crash = 'at 1s crash n1 for 200ms';

	/** @param losingFault the kind of fault after which the history has a lost write */
	async function resultsOf(losingFault: string, schedule: string) {
		let requests = 0;
		const system = failing(({ since }) => {
			requests++;
			return since !== undefined && 'status 500';
		});
		const data = defineChecker({
			name: 'data',
			description: 'no write is lost',
			prepare: () => (input) => {
				const isLost = input.faults?.some(({ fault }) => fault.kind === losingFault);
				const lost = { type: 'lost-write', message: 'A write is lost.', operations: [0] };
				return { valid: !isLost, anomalies: isLost ? [lost] : [] };
			},
		});
		const workloads = [{ ...system.workloads[0]!, checkers: [{ checker: 'data' }] }];
		const { verdict } = await run({ system: { ...system, workloads }, checkers: [data], seed: 1, schedule, size: 1e9 });
		expect(verdict.valid).toBe(false);
		return { data: verdict.checkers['data']!, recovery: verdict.checkers['recovery']!, requests };
	}

	it('are tried under load only if the verdict depends on that', async () => {
		const open = await resultsOf('pause', crash);
		expect(open).toMatchObject({ data: { valid: true }, recovery: { anomalies: [{ type: 'no-recovery' }] } });
		const decided = await resultsOf('crash', crash);
		expect(decided).toMatchObject({ data: { valid: false }, recovery: { valid: 'unknown', anomalies: [] } });
		expect(decided.recovery.reason).toMatch(/waited in vain for `\w+` and `\w+` to work again/);
		expect(decided.requests).toBeLessThan(open.requests / 4);
	});

	it('are invalid if the anomaly of the history needs a fault outside the promise', async () => {
		expect(await resultsOf('disk-lost-sync', `${crash}; at 1500ms disk-lost-sync n2 for 100ms`)).toMatchObject({
			data: { valid: 'unknown' },
			recovery: { anomalies: [{ type: 'no-recovery' }] },
		});
	});
});

describe('errors that never end are invalid', () => {
	it.each<[string, Parameters<typeof failing>[0]]>([
		['at one node', ({ since }) => since !== undefined && 'status 500'],
		['of one kind at one node', ({ since, type }) => since !== undefined && type === 'add' && 'status 500'],
		['without an outcome', ({ since }) => since !== undefined && 'no leader, HTTP 401'],
		['at a node that redirects what all nodes had served', ({ since }) => since !== undefined && 'moved'],
		['in every third second', ({ since }) => since !== undefined && since % 3 > 2 && 'status 500'],
		[
			'in outages that begin during the recovery',
			({ since }) =>
				between(0, 3, since) || ((since ?? 0) % 8 > 3.5 && (since ?? 0) % 8 < 6.5) ? 'status 503' : false,
		],
		['of one attempt in five', ({ since, chance }) => since !== undefined && chance(0.2) && 'status 500'],
	])('%s', async (_, errorOf) => {
		expect(await outcomeOf(errorOf)).toEqual([false, 'no-recovery']);
	});

	it.each(['100ms', '1s', '3s'])('also if a warm-up has as many before a fault at %s', async (time) => {
		const until = (end: number) =>
			outcomeOf(
				({ now, since, chance }) =>
					((since ?? now) < 2 ? chance(0.7) : between(0, end, since) && chance(0.2)) && 'status 503',
				{ time: '4s', schedule: `at ${time} crash n1 for 200ms`, successMin: 0 },
			);
		expect(await until(Infinity)).toEqual([false, 'no-recovery']);
		expect(await until(0)).toEqual([true]);
	});

	it('also if a warm-up takes most of the run', async () => {
		const until = (end: number) =>
			outcomeOf(
				({ now, since, chance }) => (now < 6 ? chance(0.7) : between(0, end, since) && chance(0.3)) && 'status 503',
				{ successMin: 0 },
			);
		expect((await until(Infinity))[0]).toBe(false);
		expect(await until(0)).toEqual([true]);
	});

	it('or to review if maintenance has longer bursts than the probes see, also if errors that end are allowed', async () => {
		const errorOf = ({ now, since, chance }: Request) =>
			(between(4, 7, now) || (since !== undefined && chance(0.7))) && 'status 503';
		const allow = ['errors of add: status 503', 'errors of read: status 503'];
		expect(await outcomeOf(errorOf, { allow, recovery: '30s', successMin: 0 })).toContain(
			'errors of add without end: status 503',
		);
	});

	it('in periodic outages, as soon as the run differs from that of a warm-up', async () => {
		const runWith = (period: number, recovery: string) => {
			const system = failing(({ since }) => since !== undefined && since % period < 4 && 'status 500');
			return run({ system, seed: 1, schedule: 'at 1s crash n1 for 200ms', recovery });
		};
		const historyWith = async (period: number) => [...(await runWith(period, '10s')).history.events()];
		expect(await historyWith(12)).toEqual(await historyWith(Infinity));
		expect((await runWith(12, '30s')).verdict.valid).toBe(false);
		expect((await runWith(Infinity, '30s')).verdict.valid).toBe(true);
	});

	it('also if a probe can succeed only once, but not if only the repeated probes fail', async () => {
		const until =
			(end: number) =>
			({ isRepeated, since, chance }: Request) =>
				(isRepeated || (between(0, end, since) && chance(0.5))) && 'status 500';
		expect(await outcomeOf(until(Infinity))).toEqual([false, 'no-recovery']);
		expect(await outcomeOf(until(20))).not.toContain(false);
	});

	it.each(['status 500', 'status 503'])(
		'also if the node still answers the duplicates of the load after the deadline: %s',
		async (error) => {
			const failsNew = ({ isRepeated, since = 0 }: Request) => since > 3 && !isRepeated && error;
			expect(await outcomeOf(failsNew)).toEqual([false, 'no-recovery']);
		},
	);

	it('also if the node answers duplicates, and has such errors now and then without faults', async () => {
		const failsNew = ({ isRepeated, since = 0, chance }: Request) =>
			(chance(0.05) || (since > 3 && !isRepeated)) && 'status 503';
		expect(await outcomeOf(failsNew)).toEqual([false, 'no-recovery']);
	});

	it('also if the recovery is quiet, but not if they end during the silence', async () => {
		const until =
			(end: number) =>
			({ since, chance }: Request) =>
				between(0, end, since) && chance(0.2) && 'status 500';
		const quiet = { time: '5s', recoveryLoad: 'off' } as const;
		expect(await outcomeOf(until(Infinity), quiet)).toEqual([false, 'no-recovery']);
		expect(await outcomeOf(until(6), quiet)).toEqual([true]);
	});

	it('at one node without any fault', async () => {
		const system = failing(({ node, now }) => node === 'n2' && now > 8 && 'status 500');
		const { verdict } = await run({ system, seed: 1 });
		expect(verdict.checkers['recovery']?.anomalies[0]?.message).toMatch(/failed on n2 for 72\d.*There was no fault/);
	});

	it('unless they are refusals, which may be a lockout', async () => {
		const isLockedOut = ({ type, since }: Request) => type === 'add' && since !== undefined && 'status 429';
		const outcome = await outcomeOf(isLockedOut, { schedule: 'at 1s crash n1,n2,n3 for 200ms' });
		expect(outcome).toEqual(['unknown', 'errors of add without end: status 429']);
	});

	it.each([404, 409])('or refusals with %i that begin after the recovery', async (status) => {
		const refuses = ({ type, since = 0 }: Request) => type === 'add' && since > 4 && `status ${status}`;
		const outcome = await outcomeOf(refuses, { allow: [`errors of add: status ${status}`] });
		expect(outcome).toEqual(['unknown', `errors of add without end: status ${status}`]);
	});

	it('or refusals of a kind that may always fail, unless it does so without faults', async () => {
		const verdictWith = async (errorOf: Parameters<typeof failing>[0]) => {
			const system = failing((request) => request.type === 'add' && errorOf(request));
			const workloads = system.workloads.map((workload) => ({ ...workload, mayAlwaysFail: ['add'] }));
			return (await run({ system: { ...system, workloads }, seed: 1, schedule: 'at 1s crash n1 for 200ms' })).verdict;
		};
		const stuck = await verdictWith(
			({ since, value, chance }) => (since !== undefined || chance(0.5)) && `not ${value}`,
		);
		expect(reviewItemsOf(stuck)).toMatchObject([{ behavior: 'errors of add without end: refused' }]);
		expect((await verdictWith(({ value, chance }) => chance(0.9) && `not ${value}`)).valid).toBe(true);
		expect((await verdictWith(({ now }) => now > 3 && 'sold out')).valid).toBe(true);
	});

	it('or some refusals of such a kind after an early fault', async () => {
		const verdictWith = async (hasBegun: (request: Request) => boolean) => {
			const system = failing((one) => one.type === 'add' && hasBegun(one) && one.chance(0.2) && 'declined');
			const workloads = system.workloads.map((workload) => ({ ...workload, mayAlwaysFail: ['add'] }));
			return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 20ms crash all for 200ms' });
		};
		expect(await verdictWith(({ since }) => since !== undefined)).toEqual([
			'unknown',
			'errors of add without end: refused',
		]);
		expect(await verdictWith(({ now }) => now > 2)).toEqual([true]);
	});

	it('or refusals of a part of the requests', async () => {
		const isThrottled = ({ type, since, chance }: Request) =>
			type === 'add' && since !== undefined && chance(0.4) && 'status 429';
		expect(await outcomeOf(isThrottled)).toEqual(['unknown', 'errors of add without end: status 429']);
	});

	it.each(['20ms', '1500ms'])(
		'or redirections of a kind that has none without faults, after a crash at %s',
		async (time) => {
			const redirects = (isActive: (request: Request) => boolean) =>
				outcomeOf((one) => one.type === 'read' && isActive(one) && one.chance(0.3) && 'moved', {
					schedule: `at ${time} crash all for 200ms`,
				});
			expect(await redirects(({ since }) => since !== undefined)).toEqual([
				'unknown',
				'errors of read without end: redirected',
			]);
			expect(await redirects(({ since }) => between(3, 6, since))).toEqual([true]);
			expect(await redirects(() => true)).toEqual([true]);
		},
	);

	it('or a few refusals that do not depend on the data', async () => {
		const isRare = ({ type, since = 0 }: Request) => type === 'add' && since % 4 > 3.8 && 'status 429';
		expect(await outcomeOf(isRare)).toEqual(['unknown', 'errors of add without end: status 429']);
	});

	it.each(['1500ms', '20ms'])(
		'or conflicts of a kind that has none without faults, after a crash at %s',
		async (time) => {
			const conflicts = (hasBegun: (request: Request) => boolean) =>
				outcomeOf((one) => one.type === 'read' && hasBegun(one) && one.chance(0.2) && 'status 409', {
					schedule: `at ${time} crash all for 200ms`,
				});
			expect(await conflicts(({ since }) => since !== undefined)).toEqual([
				'unknown',
				'errors of read without end: status 409',
			]);
			expect(await conflicts(({ now }) => now > 2)).toEqual([true]);
		},
	);

	it('unless there was no fault, and the system only refuses', async () => {
		const { verdict } = await run({ system: failing(({ type, now }) => type === 'add' && now > 5 && 'full'), seed: 1 });
		expect([verdict.valid, reviewItemsOf(verdict)[0]?.behavior]).toEqual([
			'unknown',
			'errors of add without end: full',
		]);
	});
});

describe.each([1, 3])('one of %d operations takes effect, but fails', (share) => {
	function outcomeWith(failsDuplicates: boolean, end: number, { seed = 1, usualShare = 0 } = {}) {
		const errorOf = ({ value, since, isRepeated, chance }: Request) =>
			((isRepeated && failsDuplicates) || (between(0, end, since) && value % share === 0) || chance(usualShare)) &&
			'status 500';
		return outcomeOf(errorOf, { system: failing(errorOf, 'info'), schedule: 'at 1s crash all for 10ms', seed });
	}

	it('for a while, which is not invalid although the probes fail as duplicates', async () => {
		expect((await outcomeWith(true, 15))[0]).toBe('unknown');
	});

	it.each([1, 2, 3, 4])('for a while, which is not invalid among ordinary errors either (seed %d)', async (seed) => {
		expect((await outcomeWith(true, 15, { seed, usualShare: 0.3 }))[0]).not.toBe(false);
	});

	it.each([false, true])('for good, which is invalid (duplicates fail too: %s)', async (failsDuplicates) => {
		expect((await outcomeWith(failsDuplicates, Infinity)).slice(0, 2)).toEqual([false, 'no-recovery']);
	});
});

describe.each([
	[1, 'status 503', 'fail'],
	[1, 'status 503', 'info'],
	[1, 'status 500', 'info'],
	[3, 'status 503', 'info'],
	[3, 'status 500', 'fail'],
] as const)('a system that stores its responses fails one of %d operations with `%s` (%s)', (share, error, type) => {
	function outcomeWith(end: number, settings: Partial<TestDefinition> = {}, usualShare = 0) {
		const errorOf = ({ value, since, firstResponse, chance }: Request) =>
			firstResponse ?? (((between(0, end, since) && value % share === 0) || chance(usualShare)) && error);
		return outcomeOf(errorOf, { system: failing(errorOf, type), schedule: 'at 1s crash all for 10ms', ...settings });
	}

	it('until after the last operation, which is to review', async () => {
		expect((await outcomeWith(15))[0]).toBe('unknown');
	});

	it('the same among ordinary errors, which is not invalid', async () => {
		expect((await outcomeWith(15, {}, 0.1))[0]).not.toBe(false);
	});

	it('the same with a quiet recovery, which is not invalid', async () => {
		expect((await outcomeWith(5, { recoveryLoad: 'off' }))[0]).not.toBe(false);
	});

	it('until after the end of a finite workload, which is invalid only if earlier successes fail too', async () => {
		const finiteOutcomeOf = (errorOf: Parameters<typeof failing>[0]) => {
			const system = failing(errorOf, type);
			const operations = () =>
				limit(
					300,
					fromFunction((_, value) => ({ f: 'add', value })),
				);
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return outcomeOf(errorOf, { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms' });
		};
		const fails = ({ value, since }: Request, end: number) => between(1, end, since) && value % share === 0 && error;
		expect((await finiteOutcomeOf((one) => one.firstResponse ?? fails(one, 8)))[0]).toBe('unknown');
		expect((await finiteOutcomeOf((one) => fails(one, Infinity))).slice(0, 2)).toEqual([false, 'no-recovery']);
	});

	it.each([0, 0.02])('for good, which is invalid (ordinary errors: %d)', async (usualShare) => {
		expect((await outcomeWith(Infinity, {}, usualShare)).slice(0, 2)).toEqual([false, 'no-recovery']);
	});
});

it.each([60, 200])(
	'some of %d keys are invalid only if they fail for good, although a node stores its errors',
	async (keys) => {
		const verdictUntil = async (end: number) => {
			const system = failing(
				({ value, since, firstResponse }) =>
					firstResponse ?? (between(0, end, since) && (value % keys) % 5 === 0 && 'status 503'),
			);
			const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % keys, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			const settings = { seed: 1, nodes: 1, time: '6s', schedule: 'at 5s crash all for 10ms' };
			return (await run({ system: { ...system, workloads }, ...settings })).verdict.valid;
		};
		expect([await verdictUntil(9), await verdictUntil(200), await verdictUntil(Infinity)]).toEqual([
			'unknown',
			'unknown',
			false,
		]);
	},
);

it('a shrunk outage of a system that stores its responses is invalid only until the bug is fixed', async () => {
	let end = Infinity;
	const system = failing(({ since, firstResponse }) => firstResponse ?? (between(0, end, since) && 'status 503'));
	const found = await run({ system, seed: 1, nodes: 1, schedule: 'at 1s crash all for 10ms' });
	const { after, run: smallest } = await shrink(found);
	expect([after.operations, smallest.result]).toEqual([1, 'invalid']);
	end = 20;
	expect(reviewItemsOf((await replay(smallest)).run.verdict)).toMatchObject([
		{ reason: expect.stringContaining('new ones worked') },
	]);
});

describe.each([
	[1, 'status 500'],
	[5, 'status 500'],
	[1, 'hangs'],
	[5, 'hangs'],
])('one of %d new operations takes effect and then gets `%s`', (share, error) => {
	function outcomeWith(duplicate: string | false, end: number) {
		const errorOf = ({ type, value, since, isRepeated }: Request) =>
			isRepeated ? duplicate : type === 'add' && between(0, end, since) && value % share === 0 && error;
		return outcomeOf(errorOf, { system: failing(errorOf, 'info'), recovery: '4s' });
	}

	it.each(['status 409', false] as const)(
		'for good, which is not valid although a duplicate gets %s',
		async (duplicate) => {
			expect(await outcomeWith(duplicate, Infinity)).toContainEqual(
				expect.stringMatching(/^errors of add without end/),
			);
		},
	);

	it('for good and without any fault, which is not valid either', async () => {
		const errorOf = ({ type, value, now, isRepeated }: Request) =>
			!isRepeated && type === 'add' && now > 5 && value % share === 0 && error;
		const { verdict } = await run({ system: failing(errorOf, 'info'), seed: 1, successMin: 0 });
		expect(verdict.valid).not.toBe(true);
	});

	it('for a few seconds, which is valid', async () => {
		expect(await outcomeWith('status 409', 7)).toEqual([true]);
	});
});

describe.each([0, 0.02])('errors that only the load brings, with a share of %d without faults,', (usual) => {
	const outcomesUntil = async (seconds: number) => {
		const conflicts = ({ idle, since, chance }: Request) =>
			idle < 0.004 && chance(between(0, seconds, since) ? 0.9 : usual) && 'status 500';
		const outcomes = [];
		for (const seed of [1, 2, 3]) outcomes.push(await outcomeOf(conflicts, { seed, rate: 300, recovery: '2s' }));
		return outcomes;
	};

	it('are not valid if a crash has made them more frequent for good', async () => {
		expect((await outcomesUntil(1_000)).map(([valid]) => valid)).toEqual(['unknown', 'unknown', 'unknown']);
	});

	it.each([4, 9])('are valid if they end after %d s', async (seconds) => {
		expect(await outcomesUntil(seconds)).toEqual([[true], [true], [true]]);
	});
});

describe('errors that only the load brings after a crash', () => {
	const lasting = ['unknown', 'errors of add without end: status 500'];
	// Only the clients use `n2`. A probe goes to the node that has failed.
	const outcomeUnderLoad = (errorOf: (since: number) => string | false, recovery = '2s') => {
		let loadAt = 0;
		const errorUnderLoad = ({ node, type, now, since, chance }: Request) => {
			if (node === 'n2') loadAt = now;
			return now - loadAt < 0.02 && type === 'add' && since !== undefined && chance(0.5) && errorOf(since);
		};
		return outcomeOf(errorUnderLoad, { rate: 300, recovery });
	};

	it('are to review if they come in bursts for good, and valid if the bursts end', async () => {
		const burstsUntil = (end: number) => (since: number) => since < end && since % 1.5 < 0.6 && 'status 500';
		expect(await outcomeUnderLoad(burstsUntil(1_000))).toEqual(lasting);
		expect(await outcomeUnderLoad(burstsUntil(2.5))).toEqual([true]);
	});

	it('are to review if another error takes their place for good', async () => {
		const changesUntil = (end: number) => (since: number) => since < end && (since < 3 ? 'status 500' : 'status 502');
		expect(await outcomeUnderLoad(changesUntil(1_000))).toEqual(lasting);
		expect(await outcomeUnderLoad(changesUntil(6))).toEqual([true]);
	});

	it('are to review if that other error had also occurred once during the recovery', async () => {
		const changesUntil = (end: number) => {
			let errors = 0;
			return (since: number) => since < end && (since < 3 && ++errors !== 5 ? 'status 500' : 'status 502');
		};
		expect(await outcomeUnderLoad(changesUntil(1_000))).toEqual(lasting);
		expect(await outcomeUnderLoad(changesUntil(6))).toEqual([true]);
	});

	it('are a slow recovery only if they end under load', async () => {
		const until = (end: number) => (since: number) => since < end && 'status 500';
		expect(await outcomeUnderLoad(until(1_000), '12s')).toEqual(lasting);
		expect(await outcomeUnderLoad(until(15), '12s')).toEqual(['unknown', 'recovery within 20s']);
	});
});

describe('an overload that serves some operations', () => {
	/** After its restart, a node fails most operations until it has had a rest, or until `end`. */
	function outcomeWith(end: number, settings: Partial<TestDefinition>) {
		const nodes = new Map<string, { readonly askedAt: number; readonly hasRested: boolean }>();
		const errorOf = ({ node, since, chance }: Request) => {
			const { askedAt = 0, hasRested = false } = nodes.get(node) ?? {};
			const isCalm = since === undefined || hasRested || since - askedAt > 2;
			if (since === undefined) nodes.clear();
			else nodes.set(node, { askedAt: since, hasRested: isCalm });
			return chance(isCalm || since > end ? 0.05 : 0.7) && 'status 503';
		};
		return outcomeOf(errorOf, { schedule: 'at 1s crash all for 10ms', rate: 20, recovery: '3s', ...settings });
	}

	it.each([1, 2, 3])('does not end with a lucky second (seed %d)', async (seed) => {
		expect(await outcomeWith(Infinity, { seed })).toEqual([false, 'no-recovery']);
		expect(await outcomeWith(100, { seed })).not.toContain(false);
	});

	it('is to review if the rate is too high for a long load', async () => {
		expect(await outcomeWith(Infinity, { rate: 2_000, concurrency: 60 })).toContain('recovery only without load');
	});
});

it('is not valid if an allowed outage has kept the run from comparing the replicas', async () => {
	const system = failing(({ type, now }) => type === 'add' && now > 9.5 && 'full');
	const settings = { seed: 1, allow: ['errors of add without end: full'] };
	expect((await run({ system, ...settings })).verdict.valid).toBe(true);
	const replicaData = { read: async () => ({ data: {} }) };
	const { verdict } = await run({ system: { ...system, replicaData }, ...settings });
	expect(verdict.checkers['recovery']).toMatchObject({ valid: 'unknown', reason: expect.stringContaining('replicas') });
});

it('probes a rare operation whose only attempt has failed during the recovery', async () => {
	const until = (end: number) => {
		const system = failing(({ type, since }) => between(0, type === 'drop' ? end : 1, since) && 'status 503');
		const operations = () => fromFunction((_, value) => ({ f: value === 90 ? 'drop' : 'add', value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms' });
	};
	expect(await until(1)).toEqual([true]);
	expect(await until(Infinity)).toEqual(['unknown', 'errors of drop without end: status 503']);
});

describe('the run without faults is the standard', () => {
	it.each([3, 4, 5])('for a slow failover, which is no overload, with %d clients', async (concurrency) => {
		for (const successor of ['n2', 'n3']) {
			const leaderAt = (since?: number) => (since === undefined ? 'n1' : since > 150 && successor);
			const settings = { schedule: 'at 1s crash all for 10ms', concurrency, successMin: 0 };
			const outcome = await outcomeOf(({ node, since }) => node !== leaderAt(since) && 'busy', settings);
			expect(outcome).toEqual(['unknown', expect.stringMatching(/^recovery within/)]);
		}
	});

	it.each([
		['progress', 17, 0.3, true],
		['progress', 25, 0.3, true],
		['progress', 32, 0.3, true],
		['long', 13, 0.3, true],
		['progress', 17, 0.9, 'unknown'],
		['progress', 25, 0.9, 'unknown'],
	] as const)('for conflicts under load (--pace %s, seed %i, %d after a restart)', async (pace, seed, share, valid) => {
		const conflicts = ({ idle, since, chance }: Request) =>
			idle < 0.03 && chance(since === undefined ? 0.3 : share) && 'status 500';
		const { verdict } = await run({ system: failing(conflicts), pace, seed, nemesis: 'crash-all', successMin: 0.2 });
		expect(verdict.valid).toBe(valid);
	});

	it('for standbys that refuse what the leader serves', async () => {
		const withSuccessor = (successor: string | undefined) =>
			outcomeOf(
				({ node, type, since }) => type === 'add' && node !== (since === undefined ? 'n1' : successor) && 'status 409',
				{ schedule: 'at 1s crash all for 10ms' },
			);
		expect(await withSuccessor('n2')).toEqual([true]);
		expect(await withSuccessor(undefined)).toEqual(['unknown', 'errors of add without end: status 409']);
	});

	it.each([409, 500])('for new keys, among ordinary failures with status %i', async (status) => {
		const isNew = (value: number): boolean => value % 29 === 0;
		const outcomeWith = (isFull: (request: Request) => boolean) => {
			const system = failing((one) => (one.chance(0.1) || (isNew(one.value) && isFull(one))) && `status ${status}`);
			const operations = () => fromFunction((_, value) => ({ f: 'put', key: isNew(value) ? value : 1, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms' });
		};
		expect(await outcomeWith(({ since }) => since !== undefined)).toEqual([
			'unknown',
			`errors of put without end: status ${status}`,
		]);
		expect(await outcomeWith(({ since }) => between(0, 3, since))).toEqual([true]);
		expect(await outcomeWith(({ now }) => now > 1)).toEqual([true]);
	});

	it('not for new keys that a read has used before the failed write succeeds', async () => {
		// The last new key begins at 1.5 s, and only its writes fail at first.
		const system = failing(
			({ type, value, since }) => type === 'put' && value % 3 === 1 && between(0, 2, since) && 'status 500',
		);
		const operations = () =>
			fromFunction(({ time }, value) => {
				if (value % 3 === 0 || time < 1.5e9) return { f: 'put', key: 0, value: 0 };
				return { f: value % 3 === 1 || time < 2.8e9 ? 'put' : 'get', key: 1, value: 1 };
			});
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		const test = { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms' };
		expect(await outcomeOf(() => false, test)).toEqual([true]);
	});

	it.each([404, 409, 429])('for a rare kind that has got only status %i', async (status) => {
		const outcomeWith = (isRefused: (request: Request) => boolean) => {
			const system = failing((one) => one.type === 'drop' && (isRefused(one) || one.chance(0.1)) && `status ${status}`);
			const operations = () => fromFunction((_, value) => ({ f: value % 40 === 39 ? 'drop' : 'add', value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 100ms crash all for 10ms' });
		};
		expect(await outcomeWith(({ since }) => since !== undefined)).toEqual([
			'unknown',
			`errors of drop without end: status ${status}`,
		]);
		expect(await outcomeWith(() => true)).toEqual([true]);
	});

	it('for a node that a fault hits before it has served', async () => {
		expect(
			await outcomeOf(({ since }) => since !== undefined && 'moved', { schedule: 'at 20ms crash n1 for 200ms' }),
		).toEqual([false, 'no-recovery']);
	});

	it.each(['moved', 'status 503', 'ask another node'])('for a kind that only the leader serves: %s', async (error) => {
		const withSuccessor = (successor: string | undefined) => {
			let hasFailedOver = false;
			return ({ node, type, since, now }: Request) => {
				hasFailedOver = now > 1 && (hasFailedOver || since !== undefined);
				return type === 'add' && node !== (hasFailedOver || since !== undefined ? successor : 'n1') && error;
			};
		};
		expect(await outcomeOf(withSuccessor('n2'), { successMin: 0.2 })).toEqual([true]);
		expect(await outcomeOf(withSuccessor(undefined), { successMin: 0.2 })).toEqual([false, 'no-recovery']);
	});

	it.each(['moved', 'status 503'])('for a leadership that changes hands and comes back: %s', async (error) => {
		let hasFailedOver = false;
		const errorOf = ({ node, type, since, now }: Request) => {
			hasFailedOver = now > 1 && (hasFailedOver || since !== undefined);
			const leader = hasFailedOver || since !== undefined ? 'n2' : `n${(Math.floor(now) % 3) + 1}`;
			return type === 'add' && node !== leader && error;
		};
		expect(await outcomeOf(errorOf, { recoveryLimit: '5s' })).toEqual([true]);
	});

	it('but a standby is none for the node that serves', async () => {
		const until = (end: number) =>
			outcomeOf(
				({ node, since, chance }) => (node !== 'n1' || (between(0, end, since) && chance(0.3))) && 'status 503',
				{ successMin: 0.1 },
			);
		expect(await until(Infinity)).toEqual([false, 'no-recovery']);
		expect(await until(3)).toEqual([true]);
	});

	it('but not if it breaks down itself', async () => {
		const verdict = await verdictOf(({ now, chance }) => now > 7 && chance(0.4) && 'status 500');
		expect(verdict.checkers['recovery']?.anomalies[0]?.message).toContain('It also happens without faults');
		expect(await outcomeOf(({ now }) => now % 3 > 2.5 && 'status 500')).toEqual([true]);
	});

	it('for status 507, which may be a quota or a leak', async () => {
		for (const schedule of [{}, { schedule: undefined }] as object[]) {
			const full = await outcomeOf(({ type, now }) => type === 'add' && now > 5 && 'status 507', schedule);
			expect(full).toEqual(['unknown', 'errors of add without end: status 507']);
		}
		const stuck = await outcomeOf(({ type, since }) => type === 'add' && since !== undefined && 'status 507');
		expect(stuck).toEqual([false, 'no-recovery']);
	});

	it('for a standby that fails in a new way', async () => {
		const errorOf = ({ node, type, since }: Request) =>
			type === 'add' && node !== 'n2' && (since === undefined ? 'moved' : 'status 500');
		expect(await outcomeOf(errorOf)).toEqual(['unknown', 'errors of add without end: status 500']);
	});

	it.each([1, 2, 3, 4, 5])('for refusals without an outcome, which a probe would get again (seed %d)', async (seed) => {
		const errorOf = ({ isRepeated, value }: Request) => (isRepeated || (value * value) % 7 === 2) && 'too little money';
		expect(await outcomeOf(errorOf, { seed })).toEqual([true]);
	});
});

describe('a key that the clients have left behind', () => {
	/** Each key gets 30 operations. The nodes restart during those of key 2. */
	const outcomeWith = (errorOf: (key: number, request: Request) => string | false, settings: object = {}) => {
		const keyOf = (value: number): number => Math.floor(value / 30);
		const system = failing((request) => errorOf(keyOf(request.value), request));
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: keyOf(value), value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return outcomeOf(() => false, {
			system: { ...system, workloads },
			schedule: 'at 1200ms crash all for 10ms',
			...settings,
		});
	};

	it('is invalid if it fails for good, and valid if it recovers', async () => {
		const until = (end: number) => outcomeWith((key, { since }) => key === 2 && between(0, end, since) && 'status 500');
		expect(await until(Infinity)).toEqual([false, 'no-recovery']);
		expect(await until(3)).toEqual([true]);
	});

	it.each(['status 403', 'status 423'])('is to review if its `%s` outlasts the recovery time', async (error) => {
		const lockedUntil = (end: number) => outcomeWith((key, { since }) => key === 17 && between(0, end, since) && error);
		expect(await lockedUntil(12)).toEqual(['unknown', expect.stringContaining(error)]);
		expect(await lockedUntil(9.5)).toEqual([true]);
	});

	it.each([1, 2, 3])(
		'is valid at a rate limit far below the load, unless it fails for good (seed %d)',
		async (seed) => {
			const withBroken = (broken?: number) => {
				const servedAt = new Map<string, number>();
				const errorOf = (key: number, { node, now, since }: Request): string | false => {
					const last = servedAt.get(node) ?? 0;
					if ((now >= last && now < last + 0.2) || (key === broken && since !== undefined)) return 'status 429';
					servedAt.set(node, now);
					return false;
				};
				const schedule = 'at 1s crash all for 200ms';
				return outcomeWith(errorOf, { seed, schedule, time: '2s', recovery: '12s', rate: 200, successMin: 0 });
			};
			expect(await withBroken()).toEqual([true]);
			expect(await withBroken(40)).not.toEqual([true]);
		},
	);

	describe.each([
		['status 503', 0.002],
		['status 429', 0.005],
	])('at nodes that answer `%s` if their requests are less than %d s apart', (error, gap) => {
		it.each([1, 2, 3])('is valid, unless it fails for good (seed %d)', async (seed) => {
			const schedule = 'at 200ms crash all for 3s';
			const withBroken = (broken?: number) =>
				outcomeWith((key, { since, idle }) => (idle < gap || (key === broken && since !== undefined)) && error, {
					seed,
					schedule,
					time: '4s',
					recovery: '12s',
					rate: 200,
				});
			expect(await withBroken()).toEqual([true]);
			expect(await withBroken(40)).not.toEqual([true]);
		});
	});

	it('is invalid if it hangs for good, although a fault hides its last attempts', async () => {
		const schedule = 'at 100ms crash all for 10ms; at 1s clock-skew';
		const afterwards = (error: string | false) =>
			outcomeWith(
				(key, { value, since = -1 }) => key === 1 && since >= 0 && (since < 2 ? value > 56 && 'hangs' : error),
				{ schedule },
			);
		expect(await afterwards('hangs')).toEqual([false, 'no-recovery']);
		expect(await afterwards(false)).toEqual([true]);
		expect((await afterwards('status 500: broken'))[0]).toBe('unknown');
	});

	it.each([
		['status 409', true],
		['status 500', 'unknown'],
	])('may only refuse the duplicate of a request that had got no reply: %s', async (error, valid) => {
		// All nodes know which requests have had their effect.
		const applied = new Set<number>();
		const errorOf = (key: number, { value, since }: Request) => {
			if (value === 0) applied.clear();
			if (applied.has(value)) return error;
			applied.add(value);
			return key === 1 && value > 56 && between(0, 2, since) && 'hangs';
		};
		const [verdict] = await outcomeWith(errorOf, { schedule: 'at 100ms crash all for 10ms; at 1s clock-skew' });
		expect(verdict).toBe(valid);
	});

	it('is not hidden by ordinary errors', async () => {
		const among = (dead: number) =>
			outcomeWith((key, { since, chance }) => ((key === dead && since !== undefined) || chance(0.05)) && 'status 500');
		expect(await among(2)).toEqual(['unknown', 'errors of put without end: status 500']);
		expect(await among(-1)).toEqual([true]);
	});

	it('is to review if it stays locked, and valid if the lock expires', async () => {
		const until = (end: number) => outcomeWith((key, { since }) => key === 2 && between(0, end, since) && 'status 403');
		expect(await until(Infinity)).toEqual(['unknown', 'errors of put without end: status 403']);
		expect(await until(9.5)).toEqual([true]);
	});

	it.each([423, 500])('is to review if only one node keeps answering it with %d', async (status) => {
		const until = (end: number) =>
			outcomeWith((key, { node, since }) => key === 2 && node === 'n1' && between(0, end, since) && `status ${status}`);
		expect(await until(Infinity)).toEqual(['unknown', `errors of put without end: status ${status}`]);
		expect(await until(3)).toEqual([true]);
	});

	it('is to review if it recovers slowly, but soon after the history', async () => {
		const outcome = await outcomeWith((key, { since }) => key === 2 && between(0, 15, since) && 'status 500');
		expect(outcome).toEqual(['unknown', expect.stringMatching(/^recovery within/)]);
	});

	it.each<[string, (request: Request) => string | false]>([
		['answers only old requests', ({ value }) => value > 80 && 'status 500'],
		['later fails without an outcome', ({ now }) => (now < 5 ? 'status 500' : 'gone')],
	])('is reported if it %s', async (_, errorOf) => {
		const outcome = await outcomeWith((key, request) => key === 2 && request.since !== undefined && errorOf(request));
		expect(outcome).toContainEqual(expect.stringMatching(/^errors of put without end/));
	});

	it('does not hide other errors if it is allowed', async () => {
		const outcome = await outcomeWith(
			(key, { since, chance }) => since !== undefined && (key === 2 ? 'status 403' : chance(0.3) && 'status 500'),
			{ allow: ['errors of put without end: status 403'] },
		);
		expect(outcome.slice(0, 2)).toEqual([false, 'no-recovery']);
	});

	it('is compared with a fresh start if there was no fault', async () => {
		const from = (start: number) =>
			outcomeWith((key, { value, now }) => key === 8 && value % 30 > 25 && now > start && 'status 500', {
				schedule: undefined,
			});
		expect(await from(0)).toEqual([true]);
		expect(await from(3)).toEqual(['unknown', 'errors of put without end: status 500']);
	});

	it('is valid if only its last inputs fail', async () => {
		expect(await outcomeWith((_, { value }) => value % 30 > 25 && 'status 500')).toEqual([true]);
	});
});

describe.each([409, 423, 503])('a key among others that get status %i now and then', (status) => {
	const outcomeWith = (isRefused: (key: number, request: Request) => boolean, at = '1s') => {
		const system = failing((one) => (one.chance(0.15) || isRefused(one.value % 7, one)) && `status ${status}`);
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 7, value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return outcomeOf(() => false, { system: { ...system, workloads }, schedule: `at ${at} crash all for 10ms` });
	};

	it.each([[['n1']], [['n1', 'n2', 'n3']]])('is reported if it stays locked at %j', async (nodes) => {
		const until = (end: number) =>
			outcomeWith((key, { node, since }) => key === 3 && nodes.includes(node) && between(0, end, since));
		expect(await until(Infinity)).toEqual(['unknown', `errors of put without end: status ${status}`]);
		expect(await until(2)).toEqual([true]);
	});

	it('is not cleared by a long lock that ends without faults', async () => {
		const isHeld = (key: number, { now }: Request) => key === 4 && between(1.5, 7.5, now);
		const outcome = await outcomeWith((key, one) => isHeld(key, one) || (key === 3 && one.since !== undefined));
		expect(outcome).toEqual(['unknown', `errors of put without end: status ${status}`]);
		expect(await outcomeWith(isHeld)).toEqual([true]);
	});

	it('is not cleared by another key that never works', async () => {
		const outcome = await outcomeWith((key, { since }) => key === 4 || (key === 3 && since !== undefined));
		expect(outcome).toContain(`errors of put without end: status ${status}`);
	});

	it('is not cleared by the few attempts before an early fault', async () => {
		const outcome = await outcomeWith(
			(key, { now, since }) => now < 0.1 || (key === 3 && since !== undefined),
			'100ms',
		);
		expect(outcome).toEqual(['unknown', `errors of put without end: status ${status}`]);
	});

	it('is valid if it gets nothing else without faults too', async () => {
		expect(await outcomeWith((key, { now }) => key === 3 && now > (status < 500 ? 5 : 0))).toEqual([true]);
	});
});

it('counts the refusals of a locked key from before the last healing', async () => {
	const until = (end: number) => {
		const system = failing(
			({ value, since, chance }) => (chance(0.4) || (value % 20 === 3 && between(0, end, since))) && 'status 409',
		);
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 20, value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		const schedule = 'at 1s crash all for 10ms; at 11s crash n1 for 900ms';
		return outcomeOf(() => false, { system: { ...system, workloads }, schedule, time: '12s', recovery: '3s' });
	};
	expect(await until(Infinity)).toEqual(['unknown', 'errors of put without end: status 409']);
	expect(await until(5)).toEqual([true]);
});

describe.each(['status 500', 'status 503', 'status 409', 'moved', 'declined'])(
	'a rare key that gets `%s` from its first use',
	(error) => {
		const outcomeWith = (isBroken: (request: Request) => boolean) => {
			const system = failing((one) => (one.chance(0.02) || (one.value % 41 === 40 && isBroken(one))) && error);
			const operations = () => fromFunction((_, value) => ({ f: value % 2 ? 'put' : 'get', key: value % 41, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 100ms crash all for 10ms' });
		};

		it('is reported if a fault has broken it, or only its writes', async () => {
			const item = expect.stringMatching(/^errors of \w+ without end/);
			expect(await outcomeWith(({ since }) => since !== undefined)).toContainEqual(item);
			expect(await outcomeWith(({ since, type }) => since !== undefined && type === 'put')).toContainEqual(item);
		});

		it('is valid if it recovers, or never works without faults either', async () => {
			expect(await outcomeWith(({ since }) => between(0, 2, since))).toEqual([true]);
			expect(await outcomeWith(() => true)).toEqual([true]);
		});
	},
);

it.each(['status 500', 'status 503'])(
	'tells a broken key with two attempts from ordinary errors with %s',
	async (error) => {
		const isRare = (value: number): boolean => value === 30 || value === 400;
		const outcomeWith = (fails: (request: Request) => boolean) => {
			const system = failing((one) => (isRare(one.value) ? fails(one) : one.chance(0.05)) && error);
			const operations = () =>
				fromFunction((_, value) => ({ f: 'put', key: isRare(value) ? 'rare' : value % 7, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 100ms crash all for 10ms' });
		};
		expect(await outcomeWith(({ since }) => since !== undefined)).toEqual([
			'unknown',
			`errors of put without end: ${error}`,
		]);
		expect(await outcomeWith(({ since, value }) => value === 400 || between(0, 1, since))).toEqual([true]);
	},
);

describe.each([0, 0.2])('a few refusals among a share of %d at random', (share) => {
	const locked = ['unknown', 'errors of put without end: status 409'];
	const outcomeWith = (operationOf: (value: number) => Invocation, isRefused: (request: Request) => boolean) => {
		const system = failing((one) => (one.chance(share) || isRefused(one)) && 'status 409');
		const operations = () => fromFunction((_, value) => operationOf(value));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return outcomeOf(() => false, { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms' });
	};
	const isRare = (value: number): boolean => value === 100 || value === 400;
	const rareKey = (value: number) => ({ f: 'put', key: isRare(value) ? 'rare' : value % 50, value });

	it.each<[string, (value: number) => Invocation]>([
		['a rare key', rareKey],
		['keys with one attempt', (value) => ({ f: 'put', key: isRare(value) ? value : value % 50, value })],
		['a rare kind', (value) => ({ f: isRare(value) ? 'put' : 'get', value })],
	])('of %s are to review only if they need the fault and outlast the recovery', async (_, operationOf) => {
		const until = (end: number) =>
			outcomeWith(operationOf, ({ value, since }) => isRare(value) && between(0, end, since));
		expect(await until(Infinity)).toEqual(locked);
		expect(await until(9.5)).toEqual([true]);
		expect(await outcomeWith(operationOf, ({ value }) => value === 400)).toEqual([true]);
	});

	it('are not cleared by the locks of other keys that expire', async () => {
		const isLocked = ({ value, since }: Request) => between(0, isRare(value) ? Infinity : 0.8, since);
		expect(await outcomeWith(rareKey, isLocked)).toEqual(locked);
	});

	it('are valid if an earlier request on the key causes them', async () => {
		let isTaken = false;
		const outcome = await outcomeWith(rareKey, ({ value }) => {
			isTaken = value > 0 && (isTaken || value === 100);
			return value === 400 && isTaken;
		});
		expect(outcome).toEqual([true]);
	});
});

describe('a rare key that a crash has locked', () => {
	const isRare = (value: number): boolean => value === 100 || value === 400;
	const verdictWith = async (errorOf: (request: Request) => string | false, rareKey = () => 'rare') => {
		const system = failing(errorOf);
		const operations = () =>
			fromFunction((_, value) => ({ f: 'put', key: isRare(value) ? rareKey() : value % 50, value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return (await run({ system: { ...system, workloads }, seed: 1, schedule: 'at 1s crash all for 10ms' })).verdict
			.valid;
	};
	const lock = (end: number, { value, since }: Request) => isRare(value) && between(0, end, since) && 'status 409';

	it.each(['status 429', 'status 412', 'oops'])('is not hidden by retries that get `%s`', async (error) => {
		const until = (end: number) =>
			verdictWith((one) => (isRare(one.value) && one.now > 9 && one.chance(0.8) ? error : lock(end, one)));
		expect(await until(Infinity)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	it.each(['declined', 'status 500'])('with `%s` is not hidden by a rate limit', async (error) => {
		const until = (end: number) =>
			verdictWith((one) =>
				isRare(one.value) && one.now > 9 && one.chance(0.8)
					? 'status 429'
					: lock(end, one)
						? error
						: one.chance(0.05) && error,
			);
		expect(await until(Infinity)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	it.each(['hangs', 'status 500'])('is reported if only the probes meet it, after its request `%s`', async (error) => {
		const until = (end: number) => verdictWith((one) => one.value === 400 && (one.now < 9 ? error : lock(end, one)));
		expect(await until(Infinity)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	it('is not mistaken for a key that refuses the probe of a hanging request as a duplicate', async () => {
		let isDone = false;
		const valid = await verdictWith(({ value }) => {
			const isDuplicate = value === 400 && isDone;
			isDone = value > 0 && (isDone || value === 400);
			return isDuplicate ? 'status 409' : value === 400 && 'hangs';
		});
		expect(valid).toBe(true);
	});

	it('gets no more time from a wait for ordinary errors', async () => {
		const until = (end: number) =>
			verdictWith((one) =>
				isRare(one.value)
					? lock(end, one)
					: one.now > 1 && between(8, 9.9, one.now % 10) && one.value % 2 === 1 && 'status 503',
			);
		expect(await until(60)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	it('is not cleared by a control run that uses other keys', async () => {
		let hasCrashed = false;
		const errorOf = (end: number) => (one: Request) => {
			hasCrashed = one.since !== undefined;
			return lock(end, one) || (one.chance(0.2) && 'status 409');
		};
		const rareKey = () => (hasCrashed ? 'one id' : 'another id');
		expect(await verdictWith(errorOf(Infinity), rareKey)).toBe('unknown');
		expect(await verdictWith(errorOf(9), rareKey)).toBe(true);
	});

	it('is reported also if its data come from another key', async () => {
		let exists = false;
		const until = (end: number) =>
			verdictWith((one) => {
				exists = one.value > 0 && (exists || one.value === 20);
				return exists ? one.value === 400 && lock(end, one) : isRare(one.value) && 'status 409';
			});
		expect(await until(Infinity)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	it('is not cleared by a sold-out key if its data come from another key', async () => {
		let exists = false;
		const until = (end: number) =>
			verdictWith((one) => {
				exists = one.value > 0 && (exists || one.value === 20);
				if (one.value % 50 === 7 && one.value > 50) return 'status 409';
				return exists ? lock(end, one) : isRare(one.value) && 'status 404';
			});
		expect(await until(Infinity)).toBe('unknown');
		expect(await until(9)).toBe(true);
	});

	describe.each<[string, (value: number) => boolean]>([
		['a key that sells out before the crash', (value) => value % 50 === 7 && value > 7],
		['a key that sells out after the crash', (value) => value % 50 === 7 && value > 200],
		['a key that is always refused', (value) => value % 50 === 7],
		['many keys that sell out', (value) => value % 5 === 2 && value > 400],
	])('with one refusal, beside %s', (_, isSoldOut) => {
		it.each([true, false])('is to review only if it stays locked (it needs no other key: %s)', async (hasData) => {
			let exists = false;
			const until = (end: number) =>
				verdictWith((one) => {
					exists = one.value > 0 && (exists || one.value === 20);
					if (isSoldOut(one.value)) return 'status 409';
					return exists || hasData ? one.value === 400 && lock(end, one) : isRare(one.value) && 'status 409';
				});
			expect(await until(Infinity)).toBe('unknown');
			expect(await until(9)).toBe(true);
		});
	});

	it('is valid if it is sold out like another key, because its restock got lost', async () => {
		let stock = 0;
		const valid = await verdictWith(({ value, since }) => {
			if (value % 50 !== 7) return value % 50 === 8 && value > 50 && 'status 409';
			if (value === 107 && since !== undefined) return 'hangs';
			stock = value === 7 ? 3 : value === 107 ? 100 : stock - 1;
			return stock < 0 && 'status 409';
		});
		expect(valid).toBe(true);
	});
});

it.each([1, 2, 3])(
	'sees a rise of errors that only all nodes together have enough attempts for (seed %d)',
	async (seed) => {
		const withShare = async (share: number) => {
			const errorOf = ({ type, since, chance }: Request) =>
				type === 'add' && chance(since === undefined ? 0.2 : share) && 'busy';
			return (await verdictOf(errorOf, { seed, rate: 20, schedule: 'at 1s crash all for 10ms', successMin: 0 })).valid;
		};
		expect(await withShare(0.5)).not.toBe(true);
		expect(await withShare(0.2)).toBe(true);
	},
);

describe.each(['busy', 'status 500', 'status 423', 'declined'])(
	'a key that often gets `%s`, as all others do now and then',
	(error) => {
		const verdictWith = async (isFlaky: (key: number, request: Request) => boolean) => {
			const system = failing((one) => one.chance(isFlaky(one.value % 19, one) ? 0.75 : 0.1) && error);
			const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 19, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			return (await verdictOf(() => false, { system: { ...system, workloads }, nodes: 1, rate: 100 })).valid;
		};

		it('is reported only if that needs the fault and outlasts the recovery', async () => {
			expect(await verdictWith((key, { since }) => key === 3 && since !== undefined)).not.toBe(true);
			expect(await verdictWith((key, { since }) => key === 3 && between(0, 3, since))).toBe(true);
			expect(await verdictWith((key) => key === 3)).toBe(true);
		});

		it('is not cleared by another key that is always like that', async () => {
			expect(await verdictWith((key, { since }) => key === 4 || (key === 3 && since !== undefined))).not.toBe(true);
		});
	},
);

describe.each(['busy', 'status 500', 'status 503', 'status 409', 'declined'])(
	'one `%s` that looks like the usual ones',
	(error) => {
		const verdictWith = async (operationOf: (value: number) => Invocation, fails: (request: Request) => boolean) =>
			(await outcomeAfterCrash(operationOf, (one) => fails(one) && error))[0];
		const isRare = (value: number): boolean => value < 60 || (value >= 400 && value < 406);
		const rareKey = (value: number): Invocation => ({ f: 'put', key: isRare(value) ? 'rare' : value % 50, value });
		const rareKind = (value: number): Invocation => ({ f: value < 200 || value === 400 ? 'put' : 'get', value });

		it('is reported if one node fails its key for good', async () => {
			const until = (end: number) =>
				verdictWith(
					rareKey,
					(one) => one.chance(0.2) || (one.node === 'n2' && isRare(one.value) && between(0, end, one.since)),
				);
			expect(await until(Infinity)).not.toBe(true);
			expect(await until(8)).toBe(true);
		});

		it('is reported if its request fails for good, unless it also does so without faults', async () => {
			expect(
				await verdictWith(rareKey, (one) =>
					one.value === 405 ? one.since !== undefined : !isRare(one.value) && one.chance(0.2),
				),
			).not.toBe(true);
			expect(await verdictWith(rareKey, (one) => one.value === 405 || (!isRare(one.value) && one.chance(0.2)))).toBe(
				true,
			);
		});

		it('is not invalid if only early inputs get it', async () => {
			const isHit = ({ value, chance }: Request) => value === 400 || (value < 180 && chance(0.2));
			expect(await verdictWith(rareKind, isHit)).not.toBe(false);
		});

		describe.each<[string, (request: Request) => boolean]>([
			['the run', ({ chance }) => chance(0.2)],
			[
				'only the control run',
				({ now, since, value }) => since === undefined && now > 1 && value < 200 && value % 3 === 0,
			],
		])('of %s', (_, isUsual) => {
			const withLast = (fails: (request: Request) => boolean) =>
				verdictWith(rareKind, (one) => (one.type === 'put' && fails(one)) || isUsual(one));

			it('is reported if its kind fails for good', async () => {
				expect(await withLast(({ since }) => between(4, Infinity, since))).not.toBe(true);
				expect(await withLast(({ since }) => between(4, 7, since))).toBe(true);
			});

			it('is valid if its input causes it', async () => {
				expect(await withLast(({ value }) => value === 400)).toBe(true);
			});
		});
	},
);

/** Runs these operations, with a crash of all nodes. */
function outcomeAfterCrash(
	operationOf: (value: number) => Invocation,
	errorOf: Parameters<typeof failing>[0],
	seed = 1,
) {
	const system = failing(errorOf);
	const operations = () => fromFunction((_, value) => operationOf(value));
	const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
	return outcomeOf(() => false, {
		system: { ...system, workloads },
		schedule: 'at 1s crash all for 10ms',
		seed,
		successMin: 0,
	});
}

it.each(['busy', 'status 500', 'status 503'])('a warm-up with `%s` that never ends is invalid', async (error) => {
	const warmsUp = ({ now, since, chance }: Request) => (now < 3 || since !== undefined) && chance(0.2) && error;
	expect(await outcomeAfterCrash((value) => ({ f: 'put', value }), warmsUp)).toContain(false);
});

it.each(['status 503', 'status 409'])(
	'a key that never loads is not cleared by the `%s` of its usual loading',
	async (error) => {
		const until = (end: number) => {
			let loadedAt: number | undefined;
			return outcomeAfterCrash(
				(value) => ({ f: 'put', key: value === 400 ? 'rare' : value % 50, value }),
				({ value, now, since, chance }) => {
					if (value === 0) loadedAt = undefined;
					if (value !== 400) return chance(0.1) && error;
					loadedAt ??= now + 2;
					return (now < loadedAt || between(0, end, since)) && error;
				},
			);
		};
		expect(await until(Infinity)).toEqual(['unknown', `errors of put without end: ${error}`]);
		expect(await until(0)).toEqual([true]);
	},
);

describe.each(['status 409', 'declined'])('a last `%s`', (error) => {
	const stuck = `errors of put without end: ${error}`;
	const isRare = (value: number): boolean => value === 100 || value === 400;
	const rareKey = (value: number): Invocation => ({ f: 'put', key: isRare(value) ? 'rare' : value % 50, value });

	it('is not cleared by usual refusals before the crash', async () => {
		const until = (end: number) =>
			outcomeAfterCrash(
				(value) => ({ f: value < 60 || value === 400 ? 'put' : 'get', value }),
				({ type, value, since, chance }) =>
					type === 'put' && ((value < 50 && chance(0.2)) || between(0, end, since)) && error,
			);
		expect(await until(Infinity)).toContain(stuck);
		expect(await until(8)).not.toContain(stuck);
	});

	it('is not cleared by passing refusals of its key without faults', async () => {
		const until = (end: number) =>
			outcomeAfterCrash(
				rareKey,
				({ value, now, since, chance }) => (isRare(value) ? now < 8 || between(0, end, since) : chance(0.2)) && error,
			);
		expect(await until(Infinity)).toEqual(['unknown', stuck]);
		expect(await until(8)).toEqual([true]);
	});

	it('is valid if a request on another key causes it', async () => {
		let isTaken = false;
		const errorOf = ({ value }: Request) => {
			isTaken = value > 0 && (isTaken || value === 333);
			return value === 400 && isTaken && error;
		};
		expect(await outcomeAfterCrash(rareKey, errorOf)).toEqual([true]);
	});

	it('is valid if a lock expires, and its request is then outdated', async () => {
		const errorOf = ({ value, since, now }: Request) =>
			value === 400 && (between(0, 7, since) ? error : now > 8 && 'status 412');
		expect(await outcomeAfterCrash(rareKey, errorOf)).not.toContainEqual(expect.stringContaining('without end'));
	});

	it('needs no replay if its key serves another request that it had refused', async () => {
		const until = (end: number) =>
			outcomeAfterCrash(
				(value) => ({ f: 'put', key: isRare(value) || (value > 100 && value < 120) ? 'rare' : value % 50, value }),
				({ value, now, since, chance }) =>
					((value === 400 && since !== undefined) ||
						(value > 99 && value < 120 ? now < 1.9 || between(5, end, since) : chance(0.2))) &&
					error,
			);
		expect(await until(Infinity)).toContain(stuck);
		expect(await until(8)).not.toContain(stuck);
	});

	it('is valid if time causes it', async () => {
		expect(await outcomeAfterCrash(rareKey, ({ value, now }) => isRare(value) && now > 5 && error)).toEqual([true]);
	});

	describe.each(['status 500', 'status 423', 'hangs'])('that a replay has too, whose retries get `%s`', (ofRetry) => {
		const outcomeWith = (fails: (request: Request) => boolean) =>
			outcomeAfterCrash(rareKey, (one) => one.value === 400 && (fails(one) ? ofRetry : error));
		const isRetry = ({ firstResponse, now }: Request): boolean => firstResponse !== undefined || now > 9;

		it.each([[['n3']], [['n1', 'n2', 'n3']]])('is to review if they get it at %j after the crash', async (nodes) => {
			const outcome = await outcomeWith((one) => nodes.includes(one.node) && one.since !== undefined && isRetry(one));
			expect(outcome).toEqual(['unknown', expect.stringMatching(/^errors of put without end/)]);
		});

		it('is valid if they get it without faults too, or only now and then', async () => {
			expect(await outcomeWith(({ firstResponse }) => firstResponse !== undefined)).toEqual([true]);
			expect(await outcomeWith((one) => one.since !== undefined && isRetry(one) && one.chance(0.3))).toEqual([true]);
		});
	});

	it('is not cleared by a replay that never serves its key', async () => {
		const errorOf = ({ value, since }: Request) => isRare(value) && (since === undefined || value === 400) && error;
		expect(await outcomeAfterCrash(rareKey, errorOf)).toContain(stuck);
	});

	it('is not cleared by a replay that hangs', async () => {
		const errorOf = ({ value, since }: Request) =>
			value === 333 && since === undefined ? 'hangs' : value === 400 && error;
		expect(await outcomeAfterCrash(rareKey, errorOf)).toContain(stuck);
	});

	it.each([1, 2, 3])(
		'is valid if the probes take locks from each other, also after a failover (seed %d)',
		async (seed) => {
			const isPut = (value: number): boolean => (value * value) % 101 < 50;
			const operationOf = (value: number) => ({ f: isPut(value) ? 'put' : 'drop', key: value % 11, value });
			const outcomeWith = (serves: (request: Request) => boolean) => {
				const held = new Set<number>();
				let askedAt = 0;
				const errorOf = (one: Request) => {
					const key = one.value % 11;
					if (one.now < askedAt) held.clear();
					askedAt = one.now;
					if (!serves(one)) return 'moved';
					if (one.type === 'drop') return !held.delete(key) && error;
					if (held.has(key)) return error;
					held.add(key);
					return false;
				};
				return outcomeAfterCrash(operationOf, errorOf, seed);
			};
			expect(await outcomeWith(() => true)).toEqual([true]);
			expect(await outcomeWith(({ node, since }) => node === (since === undefined ? 'n1' : 'n2'))).toEqual([true]);
		},
	);
});

describe.each(['moved', 'status 409'])('a rare key that gets `%s` at only one node', (error) => {
	const isRare = (value: number): boolean => value >= 400 && value < 406;
	const outcomeWith = (fails: (request: Request) => boolean, startsUntil = 0) =>
		outcomeAfterCrash(
			(value) => ({ f: 'put', key: isRare(value) ? 'rare' : value % 50, value }),
			(one) => (one.now < startsUntil || (one.node === 'n2' && isRare(one.value) && fails(one))) && error,
		);

	it('is not cleared by the same answer at the start', async () => {
		expect(await outcomeWith(({ since }) => since !== undefined, 0.3)).toContain('unknown');
		expect(await outcomeWith(({ since }) => between(0, 8, since), 0.3)).toEqual([true]);
	});

	it('is to review if that needs the fault and lasts', async () => {
		expect(await outcomeWith(({ since }) => since !== undefined)).toEqual([
			'unknown',
			expect.stringMatching(/^errors of put without end/),
		]);
	});

	it('is valid if it works again in time', async () => {
		expect(await outcomeWith(({ since }) => between(0, 8, since))).toEqual([true]);
	});

	it('is valid if that needs no fault', async () => {
		expect(await outcomeWith(() => true)).toEqual([true]);
	});
});

it('sees rare errors on all other keys beside a flaky one', async () => {
	const from = async (hasBegun: (request: Request) => boolean) => {
		const system = failing(
			(one) => (one.value % 4 === 0 ? one.chance(0.5) : hasBegun(one) && one.chance(0.03)) && 'status 500',
		);
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 4, value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return (await verdictOf(() => false, { system: { ...system, workloads }, nodes: 1, rate: 100 })).valid;
	};
	expect(await from(({ since }) => since !== undefined)).toBe('unknown');
	expect(await from(() => true)).toBe(true);
});

it.each<[string, (request: Request) => boolean]>([
	['frequent outages', ({ since = 0 }) => since % 3 > 2],
	['rare errors', ({ chance }) => chance(0.03)],
])('sees %s beside a maintenance window only if they outlast the recovery', async (_, fails) => {
	const until = async (end: number) => {
		const errorOf = (one: Request) =>
			(between(4, 8, one.now % 30) || (between(0, end, one.since) && fails(one))) && 'busy';
		return (await verdictOf(errorOf, { nodes: 1, time: '50s', schedule: 'at 49s crash n1 for 200ms', successMin: 0 }))
			.valid;
	};
	expect(await until(Infinity)).toBe('unknown');
	expect(await until(9)).toBe(true);
});

describe('errors above the usual average, but below the worst burst,', () => {
	const inBurst = ({ now, chance }: Request) => chance(between(4, 14, now) ? 0.4 : 0.02);
	const testWith = (fails: (request: Request) => boolean, operationsMax = Infinity) => {
		const system = failing((one) => (inBurst(one) || fails(one)) && 'busy');
		const operations = () =>
			limit(
				operationsMax,
				fromFunction((_, value) => ({ f: 'put', value })),
			);
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		const schedule = 'at 49s crash n1 for 200ms';
		return { system: { ...system, workloads }, seed: 1, nodes: 1, rate: 30, time: '50s', schedule };
	};
	const until =
		(end: number) =>
		({ since, chance }: Request) =>
			between(0, end, since) && chance(0.25);
	const reasonsOf = async (test: TestDefinition) =>
		reviewItemsOf((await run(test)).verdict).map(({ reason }) => reason);
	const untested = [expect.stringContaining('no longer run could show that')];

	it('are cleared by a longer run in which they end', async () => {
		expect((await run(testWith(until(9)))).verdict.valid).toBe(true);
	});

	it('are to review if the workload has no further operations', async () => {
		expect(await reasonsOf(testWith(until(Infinity), 1730))).toEqual(untested);
		expect(await reasonsOf(testWith(until(3), 1730))).toEqual([]);
	});

	it('are to review if the run cannot be made longer', async () => {
		const quiet = { time: '58s', recoveryLoad: 'off' } as const;
		expect(await reasonsOf({ ...testWith(until(Infinity)), ...quiet })).toEqual(untested);
		expect(await reasonsOf({ ...testWith(until(3)), ...quiet })).toEqual([]);
	});

	it('are to review if the node then fails everything', async () => {
		const breaksDown = (one: Request) => until(9)(one) || between(10, Infinity, one.since);
		expect(await reasonsOf(testWith(breaksDown))).toEqual([expect.stringContaining('stay more frequent')]);
	});
});

describe.each([0, 70])('a key that never works, and is used from operation %d on', (firstUse) => {
	const keyOf = (value: number): number => value % (value < firstUse ? 6 : 7);
	const verdictWith = async (hasBegun: (request: Request) => boolean, settings: object = {}) => {
		const fails = (key: number, one: Request) => key === 6 || (key === 3 && hasBegun(one) && one.chance(0.4));
		const system = failing((one) => fails(keyOf(one.value), one) && 'status 500');
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: keyOf(value), value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return (await verdictOf(() => false, { system: { ...system, workloads }, nodes: 1, ...settings })).valid;
	};

	it('does not hide the errors of another key after a fault', async () => {
		expect(await verdictWith(({ since = 0 }) => since > 2)).toBe(false);
		expect(await verdictWith(() => true)).toBe(true);
	});

	it('does not hide them without a fault', async () => {
		expect(await verdictWith(({ now }) => now > 6, { schedule: undefined })).not.toBe(true);
		expect(await verdictWith(() => true, { schedule: undefined })).toBe(true);
	});
});

describe('seven keys', () => {
	const outcomeWith = (fails: (key: number, request: Request) => boolean, settings: object) => {
		const system = failing((one) => fails(one.value % 7, one) && 'busy');
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 7, value }));
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		return outcomeOf(() => false, { system: { ...system, workloads }, ...settings });
	};

	it('of which a node loses one are to review only if all nodes had served it', async () => {
		const losing = (lost: number) =>
			outcomeWith((key, { node, since }) => (node === 'n3' ? key === 0 : key === lost && since !== undefined), {});
		expect(await losing(0)).toEqual([true]);
		expect(await losing(1)).toEqual(['unknown', 'errors of put without end: unavailable']);
	});

	it('with leases that a repeated request takes again are not invalid', async () => {
		const leasedUntil = new Map<number, number>();
		const isLeased = (key: number, { now, value }: Request) => {
			if (now < 6) leasedUntil.clear();
			if (now < (leasedUntil.get(key) ?? 0)) return true;
			if (now >= 6 && value % 20 === 0) leasedUntil.set(key, now + 180);
			return false;
		};
		expect((await outcomeWith(isLeased, { nodes: 1 }))[0]).toBe('unknown');
		const failsNew = (key: number, { since = 0, isRepeated }: Request) => since > 5 && key < 3 && !isRepeated;
		expect((await outcomeWith(failsNew, { nodes: 1 }))[0]).toBe(false);
	});

	it('with leases that the requests take again and again are not invalid, unlike errors at random', async () => {
		const leasedUntil = new Map<number, number>();
		const isLeased = (key: number, { now }: Request) => {
			if (now < 6) leasedUntil.clear();
			if (now < (leasedUntil.get(key) ?? 0)) return true;
			if (now >= 6 && key < 3 && now > (leasedUntil.get(key) ?? -60) + 60) leasedUntil.set(key, now + 100);
			return false;
		};
		const noFault = { schedule: undefined };
		expect((await outcomeWith(isLeased, noFault))[0]).toBe('unknown');
		expect((await outcomeWith((_, { now, chance }) => now > 6 && chance(0.4), noFault))[0]).toBe(false);
	});
});

describe('a key that a node redirects', () => {
	/** Each node serves some keys, and n1 gives key 0 to `heir` at its restart. */
	const withHeir = async (heir: string | undefined, servesAll = false, keys = 7, error = 'moved', atMs = 1500) => {
		let restartedAt: number | undefined;
		const errorOf = ({ node, value, since, now }: Request) => {
			if (now < atMs / 1500) restartedAt = undefined;
			else if (since !== undefined) restartedAt = now;
			const key = value % keys;
			if (key === 0 && restartedAt !== undefined) return node !== heir && error;
			return !servesAll && node !== `n${(key % 3) + 1}` && error;
		};
		const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % keys, value }));
		const system = failing(errorOf);
		const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
		const schedule = `at ${atMs}ms crash n1 for 200ms`;
		return (await run({ system: { ...system, workloads }, seed: 1, schedule, successMin: 0.1 })).verdict;
	};

	it('is valid if another node serves it', async () => {
		expect((await withHeir('n2')).valid).toBe(true);
	});

	it.each([7, 67])('is invalid if no node serves it, among %d keys', async (keys) => {
		expect((await withHeir(undefined, false, keys)).checkers['recovery']?.anomalies).toMatchObject([
			{ type: 'no-recovery', message: expect.stringContaining('for the key 0 on all nodes') },
		]);
	});

	it.each([
		['moved', 100],
		['busy', 100],
		['busy', 1500],
		['ask another node', 100],
		['status 409', 100],
		['status 503', 100],
		['status 503', 1500],
	])('is told from a lost one with `%s`, and a fault at %d ms', async (error, atMs) => {
		expect((await withHeir('n2', false, 7, error, atMs)).valid).toBe(true);
		expect((await withHeir(undefined, false, 7, error, atMs)).valid).not.toBe(true);
	});

	it.each(['busy', 'ask another node'])(
		'accuses no node that has lost most of its keys, and says `%s`',
		async (error) => {
			const system = failing(({ node, value, since }) => {
				const key = value % 13;
				return node !== (since === undefined || key < 3 ? `n${(key % 3) + 1}` : 'n2') && error;
			});
			const operations = () => fromFunction((_, value) => ({ f: 'put', key: value % 13, value }));
			const workloads = system.workloads.map((workload) => ({ ...workload, operations }));
			const settings = { system: { ...system, workloads }, schedule: 'at 1s crash all for 10ms', successMin: 0 };
			expect(await outcomeOf(() => false, settings)).not.toContain(false);
		},
	);

	it('is to review if no redirect has ever named another node', async () => {
		expect(reviewItemsOf(await withHeir(undefined, true))).toMatchObject([
			{ behavior: 'errors of put without end: redirected' },
		]);
	});
});

it('quotes the first logged error that a run without faults does not have', async () => {
	const out = mkdtempSync(join(tmpdir(), 'faultline-errors-'));
	onTestFinished(() => rmSync(out, { recursive: true }));
	const { loggedErrors } = await verdictOf(comesBack, { out });
	expect(loggedErrors).toEqual([
		expect.stringMatching(/^n1 logged \d+ times, first at 5\.\d+ s: ERROR add: status 500: oops$/),
	]);
});

it.each([
	['is valid right after a long fault', 'at 1s crash n1 for 30s', '32s', true],
	['is to review long after it', 'at 1s pause n2 for 30s; at 70s crash n1 for 1s', '72s', 'unknown'],
])('a slow recovery %s', async (_, schedule, time, valid) => {
	const errorOf = ({ since }: Request) => between(0, 25, since) && 'status 503';
	expect((await verdictOf(errorOf, { schedule, time, recovery: '30s', rate: 10 })).valid).toBe(valid);
});

it('names the fault with which a slow recovery began', async () => {
	const schedule = 'at 500ms crash n1 for 200ms; at 1500ms pause n2 for 100ms';
	const verdict = await verdictOf(({ since }) => between(0, 60, since) && 'status 503', { schedule });
	expect(reviewItemsOf(verdict)[0]?.anomaly.message).toMatch(/It began after [^.]*crash/);
});

it('a paced run goes on until the system serves again', async () => {
	const until = async (end: number, pace: 'clock' | 'progress') => {
		const settings = { schedule: 'at 1s crash all for 1s', recovery: '3s', pace };
		return (await verdictOf(({ since }) => between(0, end, since) && 'status 503', settings)).valid;
	};
	expect(await until(6, 'clock')).toBe('unknown');
	expect(await until(6, 'progress')).toBe(true);
	expect(await until(30, 'progress')).toBe('unknown');
	expect(await until(Infinity, 'progress')).toBe(false);
});

it('the probes end with a final operation, which finishes what they have left open', async () => {
	const seen: string[] = [];
	const base = failing(({ type, since }) => {
		seen.push(type);
		return type === 'add' && between(0, 12, since) && 'status 503';
	});
	const finalOperations = () => once({ f: 'commit', value: null });
	const system = { ...base, workloads: base.workloads.map((workload) => ({ ...workload, finalOperations })) };
	await run({ system, seed: 1, schedule: 'at 1s crash all for 1s' });
	expect(seen.slice(-2)).toEqual(['add', 'commit']);
});

describe.each([1, 2, 3])('a restarted node that sheds every other request (seed %d)', (seed) => {
	it.each([
		[800, 'unknown'],
		[Number.POSITIVE_INFINITY, false],
	])('for %d requests has the verdict %s', async (requests, valid) => {
		let count = 0;
		const [verdict] = await outcomeOf(
			({ node, since }) => {
				if (node !== 'n1') return false;
				count = since === undefined ? 0 : count + 1;
				return count < requests && count % 2 === 1 && 'busy';
			},
			{ seed },
		);
		expect(verdict).toBe(valid);
	});
});

it('does not count the operations that a fault ends in the moment of its injection', async () => {
	const schedule = 'at 100ms crash n1 for 10ms; at 1500ms client-crash';
	expect(await outcomeOf(() => false, { schedule, time: '2s', recovery: '1s', rate: 3000 })).toEqual([true]);
});

it.each(['busy', 'status 503'])(
	'does not take a node for down whose last inputs it never accepts: %s',
	async (error) => {
		const isForeign = ({ value }: Request): boolean => value % 60 >= 30;
		for (const seed of [1, 2, 3, 4, 5]) {
			const settings = { seed, successMin: 0 };
			expect(await outcomeOf((one) => isForeign(one) && error, settings)).not.toContain(false);
			expect(await outcomeOf((one) => (isForeign(one) || (one.since ?? 0) > 8) && error, settings)).toContain(false);
		}
	},
);
