import { describe, expect, it } from 'vitest';
import { defineSystem, run } from '../../../index.ts';
import { mix, once, repeat } from '../../generator/index.ts';
import type { FinalCheckContext, Message } from '../../model/index.ts';

type Violations = (seconds: number) => readonly unknown[];

const increments = repeat({ f: 'increment', value: null });

interface Counter {
	/** Reads show the increments only from this time on. */
	readonly appliedAtMs?: number;
	/** It loses an increment, which the clients can read before the final operations. */
	readonly losesIncrement?: boolean;
}

/** Runs a counter whose final check returns the violations at each time. */
async function verdictOf(
	violations: Violations | Record<string, Violations>,
	more: { recoveryLimit?: string } = {},
	{ appliedAtMs = 0, losesIncrement = false }: Counter = {},
) {
	const checks = Object.entries(typeof violations === 'function' ? { done: violations } : violations);
	const system = defineSystem({
		name: 'backlog',
		nodeCount: 1,
		nemeses: [],
		createNode(node) {
			let count = 0;
			let isApplied = false;
			if (losesIncrement) node.setTimer('lose', 500, () => void count--);
			node.setTimer('apply', appliedAtMs, () => {
				isApplied = true;
			});
			return (message: Message) => {
				if (message.body.type === 'read') node.reply(message, { type: 'read_ok', value: isApplied ? count : 0 });
				else node.reply(message, { type: 'increment_ok', value: ++count });
			};
		},
		operations: () => (losesIncrement ? mix([increments, repeat({ f: 'read', value: null })]) : increments),
		finalOperations: () => once({ f: 'read', value: null }),
		check: [{ checker: 'linearizability', options: { model: 'counter' } }],
		finalChecks: Object.fromEntries(
			checks.map(([name, at]) => [name, { eventually: async ({ now }: FinalCheckContext) => at(now() / 1000) }]),
		),
	});
	return (await run({ system, time: '1s', recovery: '0s', seed: 1, ...more })).verdict;
}

/** A worker finishes one of `size` jobs every 8 s. */
function pending(size: number, seconds: number): readonly number[] {
	return Array.from({ length: size }, (_, id) => id).slice(Math.floor(seconds / 8));
}

const firstTen: Violations = (seconds) => pending(200, seconds).slice(0, 10);
const count: Violations = (seconds) => [{ pending: pending(200, seconds).length }].filter((row) => row.pending > 0);

describe('a backlog that outlasts the deadline', () => {
	it('is valid if the check lists all of it', async () => {
		expect((await verdictOf((seconds) => pending(100, seconds))).valid).toBe(true);
	});

	it.each([firstTen, count])('is to review if the check shows only a change', async (violations) => {
		expect(await verdictOf(violations)).toMatchObject({
			valid: 'unknown',
			checkers: { 'final-checks': { toReview: [{ behavior: 'unfinished work: done' }] } },
		});
	});

	it('is late if it ends during the further wait', async () => {
		const { checkers } = await verdictOf((seconds) => pending(70, seconds).slice(0, 10));
		expect(checkers['final-checks']?.toReview).toMatchObject([{ anomaly: { type: 'late-work' } }]);
	});

	it('is invalid with a deadline of the user', async () => {
		expect((await verdictOf(count, { recoveryLimit: '30s' })).checkers['final-checks']?.valid).toBe(false);
	});

	it('makes a final read that has missed its effects to review', async () => {
		const verdict = await verdictOf(count, {}, { appliedAtMs: 1_600_000 });
		expect(verdict.valid).toBe('unknown');
		expect(verdict.checkers['linearizability']?.toReview).toHaveLength(1);
		const settled = await verdictOf(() => [], {}, { appliedAtMs: 1_600_000 });
		expect(settled.checkers['linearizability']?.valid).toBe(false);
	});

	it('does not excuse an anomaly from before the final operations', async () => {
		expect((await verdictOf(count, {}, { losesIncrement: true })).checkers['linearizability']?.valid).toBe(false);
	});
});

it.each<[string, Violations]>([
	['among jobs that come and go', (seconds) => ['stuck', `job ${seconds}`]],
	['behind a backlog', (seconds) => [...pending(30, seconds), 'stuck'].slice(0, 1)],
	['after a change of its state', (seconds) => [{ id: 1, state: seconds < 60 ? 'running' : 'failed' }]],
])('a job that is stuck %s is invalid', async (_, violations) => {
	expect((await verdictOf(violations)).checkers['final-checks']?.anomalies).toMatchObject([
		{ type: 'final-check-failed' },
	]);
});

describe.each(['first', 'last'])('a check that is listed %s', (place) => {
	const backlog: Violations = (seconds) => pending(70, seconds);
	const resultOf = async (check: Violations, other = backlog) =>
		(await verdictOf(place === 'first' ? { check, other } : { other, check })).checkers['final-checks'];

	it('may wait for the backlog of another one', async () => {
		expect(
			(
				await resultOf((seconds) =>
					backlog(seconds)
						.map(() => 'report')
						.slice(0, 1),
				)
			)?.valid,
		).toBe(true);
	});

	it('is invalid if it still fails a deadline after that backlog', async () => {
		expect((await resultOf(() => ['report']))?.anomalies).toMatchObject([{ details: { check: 'check' } }]);
	});

	it('is invalid if the work of another one breaks it', async () => {
		const result = await resultOf((seconds) => (backlog(seconds).length === 0 ? ['row'] : []));
		expect(result?.anomalies).toMatchObject([{ details: { check: 'check' } }]);
	});

	it('is not late because another one is', async () => {
		const result = await resultOf(
			(seconds) => (seconds < 3 ? ['job'] : []),
			(seconds) => (seconds < 200 ? ['job'] : []),
		);
		expect(result?.toReview?.map(({ behavior }) => behavior)).toEqual([expect.stringMatching(/^other /)]);
	});
});

describe('a check that passes after a violation', () => {
	/** The requests go to two workers in turn, of which one lacks a row until a time. */
	function lagging(untilSeconds: number): Violations {
		let requests = 0;
		return (seconds) => (requests++ % 2 === 0 && seconds < untilSeconds ? ['row 7'] : []);
	}

	it.each([{}, { recoveryLimit: '30s' }])('is to review if the violation keeps coming back, with %o', async (more) => {
		expect(await verdictOf(lagging(Number.POSITIVE_INFINITY), more)).toMatchObject({
			valid: 'unknown',
			checkers: { 'final-checks': { toReview: [{ behavior: 'flapping check: done' }] } },
		});
	});

	it('is valid if all workers catch up in time', async () => {
		expect((await verdictOf(lagging(3))).valid).toBe(true);
	});

	it('is late if one of them needs long', async () => {
		const { checkers } = await verdictOf(lagging(100));
		expect(checkers['final-checks']?.toReview).toMatchObject([{ anomaly: { type: 'late-work' } }]);
	});

	it('is valid if a rate limit interrupts the confirmation', async () => {
		let requests = 0;
		const limited: Violations = () => {
			if (++requests % 10 === 0) throw new Error('too many requests');
			return requests === 1 ? ['row 7'] : [];
		};
		expect((await verdictOf(limited)).valid).toBe(true);
	});

	it('does not excuse another check that is stuck', async () => {
		const { checkers } = await verdictOf({ rows: lagging(Number.POSITIVE_INFINITY), stuck: () => ['job 1'] });
		expect(checkers['final-checks']?.anomalies).toMatchObject([{ details: { check: 'stuck' } }]);
	});
});
