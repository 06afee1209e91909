import { describe, expect, it } from 'vitest';
import {
	type ApiResource,
	acceptedResult,
	apiAnomalyTypes,
	type CheckerResult,
	type Fields,
	type JsonValue,
} from '../../harness/model/index.ts';
import { apiObjects } from './index.ts';
import { ApiHistory, item } from './testing/api-history.ts';

type Steps = (history: ApiHistory) => ApiHistory;

const unavailable = new Error('status 503');

/** A control run that keeps every rule. */
const flawless: Steps = (h) =>
	h
		.create(1)
		.buy(1)
		.change(1, { color: 'blue' })
		.read(1, { color: 'blue', stock: 0 })
		.delete(1)
		.list()
		.create(2)
		.list(2);

function check(
	steps: Steps,
	control: Steps | null = flawless,
	rules: Partial<ApiResource> = {},
): Promise<CheckerResult> {
	const { history, faults } = steps(new ApiHistory(rules));
	const controlRun = control?.(new ApiHistory(rules)).history;
	return apiObjects.check({ history, faults, ...(controlRun && { controlRun }) }, { timeoutMs: 60_000 });
}

async function typesOf(...parameters: Parameters<typeof check>): Promise<readonly string[]> {
	const { valid, anomalies } = await check(...parameters);
	expect(valid).toBe(anomalies.length === 0);
	return anomalies.map(({ type }) => type);
}

async function toReviewOf(...parameters: Parameters<typeof check>): Promise<readonly string[]> {
	const { valid, toReview = [] } = await check(...parameters);
	expect(valid).toBe(true);
	return toReview.map(({ behavior }) => behavior);
}

const provableTypes = apiAnomalyTypes.filter(
	(type) => type !== 'merged-update' && type !== 'refused-write' && type !== 'wrong-response',
);

/** For each type of anomaly a history that has it, and the most similar correct one. */
const cases: Record<(typeof provableTypes)[number], { readonly wrong: Steps; readonly correct: Steps }> = {
	'lost-update': {
		wrong: (h) => h.create(1).change(1, { color: 'blue' }).read(1),
		correct: (h) => h.create(1).change(1, { color: 'blue' }, unavailable).read(1),
	},
	'stale-read': {
		wrong: (h) => h.create(1).change(1, { color: 'blue' }).read(1).read(1, { color: 'blue' }),
		correct: (h) =>
			h.create(1).begin('PATCH /items/1', { color: 'blue' })(unavailable).read(1).read(1, { color: 'blue' }),
	},
	oversold: {
		wrong: (h) => h.create(1).read(1).buy(1).buy(1),
		correct: (h) => h.create(1).read(1).buy(1).buy(1, new Error('status 409')).read(1, { stock: 0 }),
	},
	'lost-object': {
		wrong: (h) => h.create(1).read(1, null),
		correct: (h) => h.create(1).begin('DELETE /items/1')(unavailable).read(1, null),
	},
	'deleted-object': {
		wrong: (h) => h.create(1).delete(1).read(1),
		correct: (h) => h.create(1).delete(1).create(1, 'next').read(1, { name: 'next' }),
	},
	'duplicated-id': {
		wrong: (h) => h.create(1).create(1, 'next').read(1),
		correct: (h) => h.create(1).begin('DELETE /items/1')(unavailable).create(1, 'next').read(1, { name: 'next' }),
	},
	'duplicated-value': {
		wrong: (h) => h.create(1).create(2, 'item 1').read(1),
		correct: (h) => h.create(1).read(1).change(1, { name: 'free' }).create(2, 'item 1'),
	},
	'missing-object': {
		wrong: (h) => h.create(1).create(2).list(2).read(1).create(3).list(2, 3),
		correct: (h) => h.create(1).create(2).list(2).read(1).create(3).list(3),
	},
	'doubled-object': {
		wrong: (h) => h.create(1).read(1).list(1, 1),
		correct: (h) => h.create(1).read(1).list(1, 2),
	},
	'doubled-creation': {
		wrong: (h) =>
			h
				.create(1)
				.read(1)
				.list(1, item(2, { name: 'item 1', color: 'blue' })),
		correct: (h) =>
			h
				.begin('POST /items', { name: 'item 1' })(unavailable)
				.create(1)
				.read(1)
				.list(1, item(2, { name: 'item 1', color: 'blue' })),
	},
	'impossible-answers': {
		wrong: (h) =>
			h
				.begin('POST /items', { name: 'item 1' })(acceptedResult(item(1)))
				.read(1)
				.read(1, null),
		correct: (h) =>
			h
				.begin('POST /items', { name: 'item 1' })(acceptedResult(item(1)))
				.read(1, null)
				.read(1),
	},
};

describe.each(provableTypes)('%s', (type) => {
	const { wrong, correct } = cases[type];

	it('is found, with a write in its proof', async () => {
		expect(await typesOf(wrong)).toEqual([type]);
		const { history } = wrong(new ApiHistory());
		const [anomaly] = (await check(wrong)).anomalies;
		expect(anomaly?.operations.map((index) => history.operation(index).f).join()).toMatch(/POST|PATCH|DELETE/);
	});

	it('is not found in the correct history', async () => {
		expect(await typesOf(correct)).toEqual([]);
	});

	it('is unknown without a control run', async () => {
		expect(await check(wrong, null)).toMatchObject({ valid: 'unknown', anomalies: [], unconfirmed: [{ type }] });
	});

	it('is left to review if the control run has it too, and its two hints decide', async () => {
		const { valid, toReview: [review, ...others] = [] } = await check(wrong, wrong);
		expect([valid, review?.anomaly.type, others]).toEqual([true, type, []]);
		expect(review?.behavior).toMatch(new RegExp(`^${type} in items`));
		const field = review?.behavior.split('.')[1];
		const behaviors = [field === undefined ? { type } : { type, field }];
		const allowed = await check(wrong, null, { requirements: { allowed: behaviors } });
		expect([allowed.valid, allowed.toReview]).toEqual([true, undefined]);
		expect(allowed.remark).toContain(review?.behavior);
		expect(await typesOf(wrong, wrong, { requirements: { forbidden: behaviors } })).toEqual([type]);
	});
});

describe('merged-update', () => {
	const concurrently = (result: readonly string[]) => (h: ApiHistory) => {
		const end = h.create(1).begin('PATCH /items/1', { color: ['a'] });
		h.change(1, { color: ['b'] });
		return end(null).read(1, { color: result });
	};

	it('is left to review, and a hint forbids it', async () => {
		const merged = concurrently(['a', 'b']);
		expect(await check(merged)).toMatchObject({
			valid: true,
			toReview: [{ behavior: 'merged-update in items.color' }],
		});
		expect(await typesOf(merged, flawless, { requirements: { forbidden: [{ type: 'merged-update' }] } })).toEqual([
			'merged-update',
		]);
	});

	it('is not the name for a winner, for an invented element, or for sequential changes', async () => {
		expect(await check(concurrently(['a']))).not.toHaveProperty('toReview');
		expect(await typesOf(concurrently(['a', 'c']))).toEqual(['lost-update']);
		const sequential: Steps = (h) =>
			h
				.create(1)
				.change(1, { color: ['a'] })
				.change(1, { color: ['b'] })
				.read(1, { color: ['a', 'b'] });
		expect(await typesOf(sequential)).toEqual(['lost-update']);
	});
});

describe('a control run', () => {
	const lostColor = cases['lost-update'].wrong;
	const timerChangesColor: Steps = (h) => flawless(h).read(2).read(2, { color: 'green' });

	it('leaves out a field that changes by itself, and names it', async () => {
		const result = await check(lostColor, timerChangesColor);
		expect([result.valid, result.toReview]).toEqual([true, undefined]);
		expect(result.remark).toContain('Skipped items.color: it changes without a request');
	});

	describe.each([401, 429])('in which status %d has an effect', (status) => {
		const rejected = new Error(`status ${status}`);

		it.each<[string, string, Steps]>([
			['a change', 'color', (h) => h.read(7).change(7, { color: 'blue' }, rejected).read(7, { color: 'blue' })],
			['a first purchase', 'stock', (h) => h.read(7).buy(7, rejected).read(7, { stock: 0 })],
			[
				'a later purchase',
				'stock',
				(h) => h.change(7, { stock: 5 }).buy(7).read(7, { stock: 4 }).buy(7, rejected).read(7, { stock: 3 }),
			],
		])('leaves %s to review', async (_, field, steps) => {
			const result = await check(
				(h) => steps(h.create(7)),
				(h) => steps(flawless(h).create(7)),
			);
			expect(result.toReview).toMatchObject([{ behavior: `lost-update in items.${field}` }]);
			expect(result.remark).not.toContain('Skipped');
		});
	});

	it('is not needed to name a stale read whose value a rejected request has sent too', async () => {
		const stale: Steps = (h) => {
			h.create(1).change(1, { color: 'green' }).change(1, { color: 'blue' });
			h.change(1, { color: 'green' }, new Error('status 429'));
			return h.read(1, { color: 'green' }).read(1, { color: 'blue' });
		};
		expect(await typesOf(stale)).toEqual(['stale-read']);
	});

	it('leaves out a field that changes by itself beside a rate limit', async () => {
		const limited = new Error('status 429');
		const steps: Steps = (h) => flawless(h).read(2).change(2, { color: 'blue' }, limited).read(2, { color: 'green' });
		const result = await check(steps, steps);
		expect([result.valid, result.toReview]).toEqual([true, undefined]);
	});

	it('excuses no other field and no other rule', async () => {
		const both: Steps = (h) => h.create(1).change(1, { name: 'new' }).read(1, { color: 'green' });
		expect((await check(both, timerChangesColor)).anomalies).toMatchObject([
			{ message: expect.stringContaining('name "item 1"') },
		]);
		const expires: Steps = (h) => flawless(h).read(2, null);
		expect(await typesOf(lostColor, expires)).toEqual(['lost-update']);
		expect(await typesOf(cases['deleted-object'].wrong, expires)).toEqual(['deleted-object']);
	});

	it('with stale reads excuses an object that is read after its deletion', async () => {
		const result = await check(cases['deleted-object'].wrong, cases['stale-read'].wrong);
		expect(result).toMatchObject({ valid: true, toReview: [{ behavior: 'stale-read in items' }] });
	});

	it('whose deletions leave the object excuses an old value only after a deletion', async () => {
		const keeps: Steps = (h) => flawless(h).create(9).delete(9).read(9);
		const reverted: Steps = (h) => {
			h.create(1).change(1, { color: 'blue' }).begin('DELETE /items/1')(unavailable);
			return h.read(1);
		};
		expect(await check(reverted, keeps)).toMatchObject({
			valid: true,
			toReview: [{ behavior: 'deleted-object in items' }],
		});
		expect((await check(reverted)).valid).toBe(false);
		expect((await check(lostColor, keeps)).valid).toBe(false);
		const revertedTwice: Steps = (h) =>
			reverted(h).change(1, { color: 'green' }).read(1).change(1, { color: 'pink' }).read(1);
		expect((await check(revertedTwice, keeps)).valid).toBe(false);
	});

	it('with stale reads does not excuse a change that succeeds after a deletion', async () => {
		const changed: Steps = (h) => h.create(1).read(1).delete(1).change(1, { color: 'blue' });
		expect(await typesOf(changed, (h) => cases['stale-read'].wrong(h).delete(1))).toEqual(['deleted-object']);
	});

	it('with stale reads does not excuse purchases beyond the stock', async () => {
		const cached: Steps = (h) => cases['stale-read'].wrong(h).create(2).buy(2).read(2);
		expect(await typesOf((h) => cached(h).buy(2), cached)).toEqual(['oversold']);
	});

	it('tells a quota from a service that has stopped taking writes', async () => {
		const readOnly: Steps = (h) => h.create(1).read(1).begin('POST /items', { name: 'last' })(new Error('status 403'));
		const wedged: Steps = (h) => h.create(1).change(1, { color: 'blue' }, new Error('status 409')).read(1);
		for (const steps of [readOnly, wedged]) {
			expect((await check(steps, null)).unconfirmed).toMatchObject([{ type: 'lasting-refusal' }]);
			expect((await check(steps)).toReview).toMatchObject([{ behavior: expect.stringMatching(/^refusals of /) }]);
			expect((await check(steps, steps)).toReview).toBeUndefined();
		}
		expect((await check(readOnly, readOnly)).remark).toContain('Skipped the last writes');
	});

	it('confirms nothing if its requests of that kind have failed', async () => {
		const result = await check(lostColor, (h) => h.create(1).change(1, { color: 'blue' }, unavailable).read(1));
		expect(result).toMatchObject({ valid: 'unknown', reason: expect.stringContaining('did not test that rule') });
	});

	it('shows whether a list that does not grow after a fault is one page', async () => {
		const cut: Steps = (h) =>
			h
				.create(1)
				.create(2)
				.during({ kind: 'pause', nodes: ['n1'] }, () => {})
				.list(1)
				.read(2)
				.create(3)
				.list(1);
		const whole: Steps = (h) => h.create(1).create(2).list(1, 2).read(2).create(3).list(1, 2, 3);
		const page: Steps = (h) => h.create(1).create(2).list(1).read(2).create(3).list(1);
		expect(await typesOf(cut, whole)).toEqual(['missing-object']);
		expect(await typesOf(cut, page)).toEqual([]);
	});

	it('confirms no missing object if its own list is one page', async () => {
		const result = await check(cases['missing-object'].wrong, cases['missing-object'].correct);
		expect(result).toMatchObject({ valid: true, remark: expect.stringContaining('may be paginated') });
	});
});

describe('a request with an uncertain outcome', () => {
	it('may take effect late or never after status 202', async () => {
		const accepted = (h: ApiHistory) => h.create(1).change(1, { color: 'blue' }, acceptedResult(null)).read(1);
		expect((await check(accepted)).remark).toContain('status 202');
		expect(await typesOf((h) => accepted(h).read(1, { color: 'blue' }))).toEqual([]);
		expect(await typesOf((h) => accepted(h).read(1, { color: 'blue' }).read(1))).toHaveLength(1);
	});

	it('may be a refusal if its 2xx has an unfamiliar body', async () => {
		const rules = { responseForms: ['object', '{ok: true}'] };
		const answered = (ok: boolean) => (h: ApiHistory) =>
			h.create(1).change(1, { color: 'blue' }, { ok }).read(1).create(2);
		expect(await typesOf(answered(true), flawless, rules)).toEqual(['lost-update']);
		expect(await check(answered(false), flawless, rules)).toMatchObject({
			valid: true,
			remark: expect.stringContaining('{ok: false}'),
		});
	});

	it.each([
		['status 404', []],
		['status 429', ['lost-update']],
		['connection refused', ['lost-update']],
	])('has an effect after `%s` only if the service may have handled it', async (error, types) => {
		expect(
			await typesOf((h) => h.create(1).change(1, { color: 'blue' }, new Error(error)).read(1, { color: 'blue' })),
		).toEqual(types);
	});

	it('belongs only to an object that one of its own values identifies', async () => {
		const lost = (h: ApiHistory) =>
			h.create(1).delete(1).begin('POST /items', { name: 'next', color: 'red', stock: 1 })(unavailable);
		expect(await typesOf((h) => lost(h).read(1, { name: 'next' }))).toEqual([]);
		expect(await typesOf((h) => lost(h).read(1))).toEqual(['deleted-object']);
	});
});

describe('a request with a 4xx', () => {
	const conflict = new Error('status 409');
	const absent = new Error('status 404');
	const refusedChange = (h: ApiHistory) => h.create(1).change(1, { color: 'blue' }, conflict);
	const refusedPurchase = (h: ApiHistory) => h.create(1).buy(1, conflict);
	const refusedDeletion = (h: ApiHistory) => h.create(1).begin('DELETE /items/1')(absent);
	const refusedCreation = (h: ApiHistory) => h.begin('POST /items', { name: 'item 2' })(conflict).create(1).read(1);
	const changed: Steps = (h) => refusedChange(h).read(1, { color: 'blue' }).change(1, { color: 'green' });

	describe.each<[string, string, Steps, Steps]>([
		['a change', 'items.color', changed, (h) => refusedChange(h).read(1).change(1, { color: 'green' })],
		[
			'a purchase',
			'items.stock',
			(h) => refusedPurchase(h).read(1, { stock: 0 }),
			(h) => refusedPurchase(h).read(1).buy(1),
		],
		['a deletion', 'items', (h) => refusedDeletion(h).read(1, null), (h) => refusedDeletion(h).read(1).delete(1)],
		['a creation', 'items.name', (h) => refusedCreation(h).list(1, 2), (h) => refusedCreation(h).list(1)],
	])('that is %s', (_, subject, withEffect, withoutEffect) => {
		it('is to review if it has an effect, whether or not the control run has that too', async () => {
			expect(await toReviewOf(withEffect)).toEqual([`refused-write in ${subject}`]);
			expect(await toReviewOf(withEffect, withEffect)).toEqual([`refused-write in ${subject}`]);
			expect((await check(withEffect)).toReview?.[0]?.anomaly.message).toMatch(/^Refused write: .* got status 40/);
		});

		it('is not reported if it has none', async () => {
			expect(await toReviewOf(withoutEffect)).toEqual([]);
		});

		it('is decided by its two hints', async () => {
			const behaviors = [{ type: 'refused-write' }] as const;
			expect(await toReviewOf(withEffect, flawless, { requirements: { allowed: behaviors } })).toEqual([]);
			expect(await typesOf(withEffect, flawless, { requirements: { forbidden: behaviors } })).toEqual([
				'refused-write',
			]);
		});
	});

	it('may have an effect if it overlaps a deletion', async () => {
		const racing: Steps = (h) => {
			const end = h.create(1).begin('PATCH /items/1', { color: 'blue' });
			h.read(1, { color: 'blue' }).delete(1);
			return end(absent).read(1, null);
		};
		expect(await toReviewOf(racing)).toEqual([]);
	});

	it('may show in a list before it has rolled back', async () => {
		const rollsBack: Steps = (h) => {
			const end = h.begin('POST /items', { name: 'item 2' });
			h.create(1).read(1).list(1, 2);
			return end(conflict);
		};
		expect(await toReviewOf(rollsBack)).toEqual([]);
	});

	it('excuses no lost update if it has an effect in the control run', async () => {
		expect(await typesOf(cases['lost-update'].wrong, changed)).toEqual(['lost-update']);
	});

	it('is not blamed for an object that expires', async () => {
		const expires: Steps = (h) => flawless(h).read(2, null);
		expect(await toReviewOf((h) => refusedDeletion(h).read(1, null), expires)).toEqual(['lost-object in items']);
	});
});

describe('a field that the service computes', () => {
	const rules = { requirements: { durable: true } };
	const restarts =
		(before: JsonValue, after: JsonValue): Steps =>
		(h) =>
			h.create(1).read(1, { secret: before }).crash().read(1, { secret: after });
	const behaviorsOf = async (steps: Steps, control: Steps = flawless): Promise<readonly string[]> =>
		((await check(steps, control, rules)).toReview ?? []).map(({ behavior }) => behavior);

	it('is to review if a restart changes it', async () => {
		expect(await behaviorsOf(restarts('a', 'b'))).toEqual(['items.secret lost in a restart']);
		expect(await behaviorsOf(restarts(['a', 'b'], ['a']))).toEqual(['items.secret lost in a restart']);
		expect((await check(restarts('a', 'b'), null, rules)).unconfirmed).toMatchObject([{ type: 'lost-field' }]);
	});

	it('is named in the verdict, and not reported if it keeps its content', async () => {
		expect((await check(restarts('a', 'a'), null, rules)).remark).toContain(
			'Skipped computed fields of items (secret)',
		);
		expect(await behaviorsOf(restarts('a', 'a'))).toEqual([]);
		expect(await behaviorsOf(restarts(['a', 'b'], ['b', 'a']))).toEqual([]);
	});

	it('is not reported if it also changes in the control run', async () => {
		const ticks: Steps = (h) => h.create(1).read(1, { secret: 'a' }).read(1, { secret: 'b' });
		expect(await behaviorsOf(restarts('a', 'b'), ticks)).toEqual([]);
	});

	it('may change after a request without a response', async () => {
		const lost: Steps = (h) =>
			h.create(1).buy(1, unavailable).read(1, { secret: 'a' }).crash().read(1, { secret: 'b' });
		expect(await behaviorsOf(lost)).toEqual([]);
	});
});

describe('the response to an addition', () => {
	/** Two concurrent purchases from a stock of 5, and the stock in their responses. */
	function purchases(first: number | Error, second: number): Steps {
		return (h) => {
			const end = h.create(1, 'item 1', 5).begin('POST /items/1/buy');
			h.buy(1, item(1, { stock: second }));
			const isDeclined = first instanceof Error;
			return end(isDeclined ? first : item(1, { stock: first })).read(1, { stock: isDeclined ? 4 : 3 });
		};
	}

	it.each([
		[4, 4],
		[5, 4],
		[2, 3],
	])('is to review if no order gives the results %d and %d', async (first, second) => {
		expect(await toReviewOf(purchases(first, second))).toEqual(['wrong-response in items.stock']);
		const { toReview } = await check(purchases(first, second));
		expect(toReview?.[0]?.anomaly.message).toMatch(new RegExp(`returns ${first}, .* returns ${second}\\.`));
	});

	it.each([
		[4, 3],
		[3, 4],
		[3, 3],
	])('may have any value since the addition, such as %d and %d', async (first, second) => {
		expect(await toReviewOf(purchases(first, second))).toEqual([]);
	});

	it.each([new Error('status 402'), unavailable])('may show an addition that is rolled back with %s', async (error) => {
		expect(await toReviewOf(purchases(error, 3))).toEqual([]);
	});

	it.each([new Error('status 402'), unavailable])('is checked beside an addition that fails with %s', async (error) => {
		expect(await toReviewOf(purchases(error, 5))).toEqual(['wrong-response in items.stock']);
		expect(await toReviewOf(purchases(error, 2))).toEqual(['wrong-response in items.stock']);
	});

	it('may show an addition with an unknown outcome until it is rolled back, which happens once', async () => {
		const buys =
			(stocks: readonly number[], last: number): Steps =>
			(h) => {
				h.create(1, 'item 1', 9).buy(1, unavailable);
				for (const stock of stocks) h.buy(1, item(1, { stock }));
				return h.read(1, { stock: last });
			};
		expect(await toReviewOf(buys([7, 6, 5], 5))).toEqual([]);
		expect(await toReviewOf(buys([7, 7, 6], 6))).toEqual([]);
		expect(await toReviewOf(buys([7, 7, 5], 5))).toEqual(['wrong-response in items.stock']);
	});

	it('does not show a refused addition after its response', async () => {
		const late: Steps = (h) =>
			h.create(1, 'item 1', 5).buy(1, new Error('status 402')).buy(1, { stock: 3 }).read(1, { stock: 4 });
		expect(await toReviewOf(late)).toEqual(['wrong-response in items.stock']);
	});

	it('is decided for many concurrent additions after several with an unknown outcome', async () => {
		const crowded: Steps = (h) => {
			h.create(1, 'item 1', 100);
			for (let i = 0; i < 6; i++) h.buy(1, unavailable);
			const ends = Array.from({ length: 12 }, () => h.begin('POST /items/1/buy'));
			for (const [index, end] of ends.entries()) end(item(1, { stock: 85 + index }));
			return h.read(1, { stock: 85 });
		};
		expect(await toReviewOf(crowded)).toEqual([]);
	});

	it('is checked after a refusal has ended', async () => {
		const declined = (h: ApiHistory) => h.create(1, 'item 1', 5).buy(1, new Error('status 402'));
		const wrong: Steps = (h) => declined(h).buy(1, { stock: 5 }).read(1, { stock: 4 });
		expect(await toReviewOf(wrong)).toEqual(['wrong-response in items.stock']);
	});

	it('is checked although stale reads are allowed', async () => {
		const stale: Steps = (h) => purchases(4, 4)(h).read(1, { stock: 5 }).read(1, { stock: 3 });
		const requirements = { allowed: [{ type: 'stale-read' }] } as const;
		expect(await toReviewOf(stale, flawless, { requirements })).toEqual(['wrong-response in items.stock']);
	});

	it('is not reported beside the lost update that causes it', async () => {
		const lost: Steps = (h) => h.create(1, 'item 1', 5).buy(1, { stock: 4 }).buy(1, { stock: 4 }).read(1, { stock: 4 });
		const { anomalies, toReview } = await check(lost);
		expect([anomalies.map(({ type }) => type), toReview]).toEqual([['lost-update'], undefined]);
	});

	it('is decided by its two hints', async () => {
		const behaviors = [{ type: 'wrong-response', field: 'stock' }] as const;
		expect(await toReviewOf(purchases(4, 4), flawless, { requirements: { allowed: behaviors } })).toEqual([]);
		expect(await typesOf(purchases(4, 4), flawless, { requirements: { forbidden: behaviors } })).toEqual([
			'wrong-response',
		]);
	});
});

describe('durability', () => {
	const sampled = (h: ApiHistory) => h.create(9).wait(2).crash();
	const loses = (h: ApiHistory, kind?: 'power failure') => h.create(1).crash(kind).read(1, null);

	it('is required of data that survives a crash of the idle service', async () => {
		expect(await typesOf((h) => loses(sampled(h).read(9)))).toEqual(['lost-object']);
	});

	it('is also learned from a later read, unless that finds another object', async () => {
		const steps: Steps = (h) => sampled(h).create(1).change(1, { color: 'blue' }).crash().read(1);
		expect(await typesOf((h) => steps(h).read(9))).toEqual(['lost-update']);
		expect(await typesOf((h) => steps(h).read(9, { name: 'other' }).create(2).read(2))).toEqual([]);
	});

	it('is not required of data that does not, unless disabled by a hint', async () => {
		const steps: Steps = (h) => loses(sampled(h).read(9, null)).create(2).read(2);
		expect(await check(steps)).toMatchObject({ valid: true, remark: expect.stringContaining('`items durable`') });
		expect(await typesOf(steps, flawless, { requirements: { durable: true } })).toEqual(['lost-object', 'lost-object']);
	});

	it('is learned for each kind of crash, and not required without evidence', async () => {
		expect(await typesOf((h) => loses(sampled(h).read(9), 'power failure'))).toEqual([]);
		expect(await typesOf((h) => loses(h.create(9).crash().read(9)).create(2).read(2))).toEqual([]);
	});

	it('is stated in the result, so that a shrunk run needs no idle crash', async () => {
		const { statistics } = await check((h) => sampled(h).read(9, { color: 'grey' }));
		expect(statistics?.['survived']).toEqual({ '/items': { kill: ['color'] } });
		const rules = { survived: { kill: ['color'] } };
		expect(await typesOf(loses, flawless, rules)).toEqual(['lost-object']);
		expect(await typesOf((h) => loses(h, 'power failure').create(2).read(2), flawless, rules)).toEqual([]);
		expect(await typesOf((h) => h.create(1).crash().read(1, { color: 'grey' }), flawless, rules)).toEqual([]);
	});

	const at = { phase: 'serving', call: 'write', target: 'log', occurrence: 1 } as const;

	it('is learned from the idle service even if a crash at a fault point came first, and applies to such crashes', async () => {
		const injected = (h: ApiHistory) => h.during({ kind: 'crash', nodes: ['n1'], at }, () => {});
		expect(await typesOf((h) => injected(sampled(injected(h)).read(9).create(1)).read(1, null))).toEqual([
			'lost-object',
		]);
	});

	it('applies to an injected error, because the service may exit on it', async () => {
		const error = { kind: 'syscall-error', nodes: ['n1'], error: 'ENOSPC', at } as const;
		const exits = (h: ApiHistory) =>
			h
				.create(2)
				.read(2)
				.create(1)
				.during(error, () => {})
				.read(1, null);
		expect(await typesOf((h) => exits(sampled(h).read(9, null)))).toEqual([]);
		expect(await typesOf((h) => exits(sampled(h).read(9)))).toEqual(['lost-object']);
	});

	it('is not required of a field that a restart resets', async () => {
		const restarted = (h: ApiHistory) => sampled(h).read(9, { color: 'grey' }).create(1).crash();
		expect(await typesOf((h) => restarted(h).read(1, { color: 'grey' }))).toEqual([]);
		expect(await typesOf((h) => restarted(h).read(1, { name: 'other' }))).toEqual(['lost-update']);
	});

	it('allows a read that spans a crash to find nothing', async () => {
		const spanning: Steps = (h) => {
			const end = sampled(h).read(9, null).create(1).read(1).begin('GET /items/1');
			h.crash();
			return end(null);
		};
		expect(await typesOf(spanning)).toEqual([]);
	});

	it('allows a write that spans a crash to reach the next object with its id', async () => {
		const spanning: Steps = (h) => {
			const end = sampled(h).read(9, null).create(1).begin('PATCH /items/1', { color: 'blue' });
			h.crash().create(1, 'next');
			return end(null).read(1, { name: 'next', color: 'blue' });
		};
		expect(await typesOf(spanning)).toEqual([]);
	});
});

it('names an oversold stock of an object whose id is used again', async () => {
	expect(await typesOf((h) => h.create(1).read(1).delete(1).create(1, 'next').buy(1).buy(1))).toEqual(['oversold']);
});

it('finds a lost update in an object that later returns after its deletion', async () => {
	expect(await typesOf((h) => cases['lost-update'].wrong(h).delete(1).read(1))).toEqual([
		'deleted-object',
		'lost-update',
	]);
});

it('does not blame a creation for a copy that a change may have made', async () => {
	const conflict: Steps = (h) => h.create(1).change(1, { color: 'blue' }, new Error('status 409')).read(1).create(3);
	expect(await typesOf((h) => conflict(h).list(1, item(2, { name: 'item 1', color: 'blue' })))).toEqual([]);
});

it('skips a field that a response omits, and says so', async () => {
	const result = await check((h) => h.create(1).begin('GET /items/1')({ id: 1, name: 'item 1', stock: 1 }));
	expect(result).toMatchObject({
		valid: true,
		remark: expect.stringContaining('items.color in some responses: they omit it'),
	});
});

it('lets a list omit an object that was created under a wrong clock', async () => {
	const step = { kind: 'clock-step', nodes: ['n1'], offsetMs: -100_000 } as const;
	expect(
		await typesOf((h) =>
			h
				.during(step, () => h.create(1))
				.create(2)
				.list(2)
				.read(1)
				.create(3)
				.list(2, 3),
		),
	).toEqual([]);
});

it('does not miss a deleted object in a list if it returns afterwards', async () => {
	expect(await typesOf((h) => h.create(1).create(2).delete(1).list(2).read(1).create(3).list(1, 2, 3))).toEqual([
		'deleted-object',
	]);
});

it('is unknown if no object was created and read', async () => {
	expect(await check((h) => h.create(1))).toMatchObject({
		valid: 'unknown',
		reason: expect.stringContaining('nothing was tested'),
	});
});

it('counts only operations that have succeeded as tested', async () => {
	const { remark } = await check((h) => h.create(1).change(1, { color: 'blue' }, unavailable).read(1));
	expect(remark).toContain('6 operations of the API: 2 checked against a model');
});

describe('a zero that the service replaces by a default', () => {
	const name = { name: 'item 1' };

	it('is no lost update, if the response shows the default', async () => {
		const steps: Steps = (h) =>
			h
				.create(1)
				.change(1, { name: '' }, item(1, { name: 'unnamed' }))
				.read(1, { name: 'unnamed' });
		expect(await typesOf(steps)).toEqual([]);
		expect((await check(steps)).remark).toContain('Skipped 0 and "" in items.name: no response has them');
	});

	it('is still checked', async () => {
		const steps: Steps = (h) =>
			h
				.create(1)
				.change(1, { name: '' }, item(1, { name: 'unnamed' }))
				.read(1, name);
		expect(await typesOf(steps)).toEqual(['lost-update']);
	});
});

describe('data that a successful response lacks', () => {
	const error = { error: 'cannot decode' };
	const restarted = (h: ApiHistory) => h.create(1).wait(2).crash();
	const withoutColor = (h: ApiHistory) => h.begin('GET /items/1')({ id: 1, name: 'item 1', stock: 1 });

	it.each<[string, Steps, Steps]>([
		[
			'answers without the object in items',
			(h) => restarted(h).begin('GET /items/1')(error),
			(h) => h.create(1).delete(1).begin('GET /items/1')(error),
		],
		['items.color lost in a restart', (h) => restarted(h).read(1, { color: '' }), (h) => restarted(h).read(1)],
		[
			'items.color lost in a restart',
			(h) => withoutColor(restarted(h)),
			(h) =>
				withoutColor(
					h
						.begin('POST /items', { name: 'item 1', color: '', stock: 1 })(item(1, { color: '' }))
						.wait(2)
						.crash(),
				),
		],
		[
			'answers without items.color',
			(h) => withoutColor(h.create(1)),
			(h) => withoutColor(h.create(1).change(1, { color: '' })),
		],
		['list without objects in items', (h) => h.create(1).list().read(1), (h) => h.create(1).create(2).list(2).read(1)],
		[
			'list without objects in items',
			(h) => h.create(1).begin('GET /items')(error).read(1),
			(h) => h.create(1).delete(1).begin('GET /items')(error).read(1, null),
		],
		[
			'stale list of items',
			(h) => h.create(1).change(1, { color: 'blue' }).list(1).read(1, { color: 'blue' }),
			(h) => h.create(1).change(1, { color: 'blue' }, unavailable).list(1).read(1, { color: 'blue' }),
		],
		[
			'stale list of items',
			(h) => h.create(1).delete(1).list(1).read(1, null),
			(h) => h.create(1).begin('DELETE /items/1')(unavailable).list(1).read(1, null),
		],
	])('is to review: %s', async (behavior, wrong, correct) => {
		expect((await check(wrong)).toReview).toMatchObject([{ behavior }]);
		expect((await check(correct)).toReview).toBeUndefined();
	});

	it('shows that writes have stopped working', async () => {
		const { toReview } = await check((h) => h.create(1).read(1).begin('POST /items', { name: 'last' })(error));
		expect(toReview?.map(({ behavior }) => behavior)).toContain('refusals of creations in items: unfamiliar response');
	});
});

describe('a response that contradicts the others', () => {
	const withoutId = { name: 'item 1', color: 'red', stock: 1 };
	const listing = (h: ApiHistory, fields: Fields) => h.list(item(1, fields)).read(1);

	it.each<[string, Steps]>([
		['wrong id in items', (h) => h.create(1).read(1, { id: 2 })],
		['wrong id in items', (h) => h.create(1).begin('GET /items/1')(withoutId)],
		['list without id in items', (h) => h.create(1).list(withoutId).read(1)],
		['wrong list of items.color', (h) => listing(h.create(1), { color: 'r…' })],
		['wrong list of items.stock', (h) => listing(h.create(1), { stock: -9 })],
	])('is to review unless the control run has it too: %s', async (behavior, steps) => {
		expect((await check(steps, null)).unconfirmed).toMatchObject([{ type: 'contradicting-answer' }]);
		expect(await toReviewOf(steps)).toEqual([behavior]);
		expect(await toReviewOf(steps, steps)).toEqual([]);
	});

	it.each<[string, Steps]>([
		['an id as a URL', (h) => h.create(1).read(1, { id: 'http://n1/items/1/' })],
		[
			'reads that never have an id',
			(h) => h.begin('POST /items', withoutId)({ id: 1 }).begin('GET /items/1')(withoutId),
		],
		['a list that omits fields', (h) => h.create(1).list({ id: 1 }).read(1)],
		[
			'a purchase that takes effect after the list',
			(h) =>
				h
					.create(1, 'item 1', 2)
					.buy(1)
					.buy(1, unavailable)
					.list(item(1, { stock: 1 }))
					.read(1, { stock: 0 }),
		],
	])('is not suspected in %s', async (_, steps) => {
		const { valid, unconfirmed, toReview } = await check(steps, null);
		expect([valid, unconfirmed, toReview]).toEqual([true, undefined, undefined]);
	});
});

describe('a write that is refused after a fault', () => {
	const conflict = new Error('status 409');
	const restarted = (h: ApiHistory) => h.create(1).wait(2).crash().read(1).create(2);
	const locked: Steps = (h) => restarted(h).change(1, { color: 'blue' }, conflict).read(1);
	const behaviorsOf = async (steps: Steps, control?: Steps) =>
		(await check(steps, control)).toReview?.map(({ behavior }) => behavior);

	it('is to review, unless the control run has such a refusal, or the object works again', async () => {
		expect(await behaviorsOf(locked)).toEqual(['refusals of PATCH in items: status 409']);
		expect((await check(locked, null)).unconfirmed).toMatchObject([{ type: 'lasting-refusal' }]);
		expect(await behaviorsOf(locked, locked)).toBeUndefined();
		expect(await behaviorsOf((h) => locked(h).change(1, { color: 'green' }))).toBeUndefined();
	});

	it('is explained by a write with an unknown result only until it is repeated after a read', async () => {
		const once: Steps = (h) =>
			restarted(h)
				.begin('PATCH /items/1', { color: 'red' })(unavailable)
				.change(1, { color: 'blue' }, conflict)
				.change(1, { color: 'pink' }, conflict)
				.read(1);
		expect(await behaviorsOf(once)).toBeUndefined();
		expect(await behaviorsOf((h) => once(h).change(1, { color: 'green' }, conflict).read(1))).toEqual([
			'refusals of PATCH in items: status 409',
		]);
	});

	it('is to review with status 404 if the object still exists', async () => {
		const notFound = new Error('status 404');
		const undeletable: Steps = (h) => {
			const end = restarted(h).begin('DELETE /items/1');
			h.change(1, { color: 'red' });
			return end(notFound);
		};
		expect(await behaviorsOf((h) => undeletable(h).read(1))).toEqual(['refusals of DELETE in items: status 404']);
		expect(await behaviorsOf((h) => restarted(h).buy(1, notFound).read(1))).toEqual([
			'refusals of POST in items: status 404',
		]);
	});

	it('is ordinary with status 404 after a deletion', async () => {
		const missed: Steps = (h) => restarted(h).delete(1).buy(1, new Error('status 404'));
		expect(await behaviorsOf((h) => missed(h).read(1, null))).toBeUndefined();
		expect(await behaviorsOf((h) => missed(h).create(1).read(1))).toBeUndefined();
	});

	it('is ordinary if the stock is gone, or a unique value is taken', async () => {
		const soldOut: Steps = (h) => restarted(h).buy(1).buy(1, conflict).read(1, { stock: 0 });
		expect(await behaviorsOf(soldOut)).toBeUndefined();
		expect(await behaviorsOf((h) => restarted(h).change(1, { name: 'item 2' }, conflict).read(1))).toBeUndefined();
		expect(await behaviorsOf((h) => restarted(h).buy(1, conflict).read(1), soldOut)).toEqual([
			'refusals of POST in items: status 409',
		]);
	});
});

it('tells a list that a crash has frozen from a page', async () => {
	const frozen: Steps = (h) => h.create(1).wait(2).crash().read(1).create(2).list(1).read(2).create(3).list(1);
	expect(await typesOf(frozen, (h) => h.create(1).list(1).read(1).create(2).list(1, 2))).toEqual(['missing-object']);
	expect(await typesOf(frozen, (h) => h.create(1).list(1).read(1).create(2).list(1))).toEqual([]);
	expect(await typesOf(frozen, flawless)).toEqual([]);
});
