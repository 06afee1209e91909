import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { History, JsonValue } from '../../../harness/model/index.ts';
import { checkLinearizable } from '../../check-linearizable.ts';
import { hasAnyOrder, type ServeRequest } from '../../testing/any-order.ts';
import { overlappingHistory } from '../../testing/overlapping-history.ts';

const runs = Number(process.env['FAULTLINE_FUZZ'] ?? 1000);

const step = fc.record({
	process: fc.nat(3),
	kind: fc.nat(4),
	number: fc.nat(2),
	other: fc.nat(2),
	ends: fc.constantFrom('ok' as const, 'ok', 'ok', 'info'),
	error: fc.constantFrom(...new Array<undefined>(10).fill(undefined), 'old', 'forgotten'),
});
type Step = typeof step extends fc.Arbitrary<infer One> ? One : never;

/** Histories of an object that applies each operation at its return, and sometimes reads a stale state or loses a write. */
function histories<State>(
	initial: State,
	serve: ServeRequest<State>,
	requestOf: (step: Step) => { readonly f: string; readonly input: JsonValue },
): fc.Arbitrary<History> {
	return fc.array(step, { minLength: 3, maxLength: 9 }).map((steps) => {
		let state = initial;
		let before = initial;
		const requests = steps.map((one) => ({ ...one, ...requestOf(one) }));
		return overlappingHistory(
			requests,
			({ input }) => input,
			(one) => {
				const { state: next, answer } = serve(one.error === 'old' ? before : state, one);
				before = state;
				if (one.error !== 'forgotten' && !(one.ends === 'info' && one.other === 0)) state = next;
				return one.ends === 'info' ? null : answer;
			},
		);
	});
}

async function expectSameVerdicts<State>(
	model: string,
	initial: State,
	serve: ServeRequest<State>,
	some: fc.Arbitrary<History>,
) {
	const seen = { valid: 0, invalid: 0 };
	await fc.assert(
		fc.asyncProperty(some, async (history) => {
			const expected = hasAnyOrder(history, initial, serve);
			seen[expected ? 'valid' : 'invalid']++;
			expect((await checkLinearizable(history, { model, timeoutMs: 10_000 })).valid).toBe(expected);
		}),
		{ numRuns: runs },
	);
	expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(runs / 50);
}

it('versioned-kv agrees with all orders of small histories', async () => {
	const serve: ServeRequest<{ readonly value: JsonValue; readonly version: number }> = (state, { f, input }) => {
		if (f === 'get') return { state, answer: state };
		const { value, version } = input as { readonly value: JsonValue; readonly version?: number };
		if (version !== undefined && version !== state.version) return { state, answer: false };
		return { state: { value, version: state.version + 1 }, answer: true };
	};
	const initial = { value: null, version: 0 };
	const requestOf = ({ kind, number, other }: Step) => {
		if (kind < 2) return { f: 'get', input: null };
		return { f: 'put', input: { value: other, ...(kind < 4 && { version: number }) } };
	};
	await expectSameVerdicts('versioned-kv', initial, serve, histories(initial, serve, requestOf));
});

it('multi-register agrees with all orders of small histories', async () => {
	const serve: ServeRequest<readonly JsonValue[]> = (state, { input }) => {
		const next = [...state];
		const answer = (input as readonly (readonly [string, number, JsonValue])[]).map(([f, key, value]) => {
			if (f === 'w') next[key] = value;
			return [f, key, next[key] as JsonValue];
		});
		return { state: next, answer };
	};
	const requestOf = ({ kind, number, other }: Step) => {
		const read = (key: number) => ['r', key, null];
		const write = (key: number) => ['w', key, other];
		const steps = [
			[read(0), read(1)],
			[read(number), write(0)],
			[write(0), write(1)],
			[write(2), read(2)],
			[read(number)],
		];
		return { f: 'txn', input: steps[kind] as JsonValue };
	};
	const initial = [null, null, null];
	await expectSameVerdicts('multi-register', initial, serve, histories(initial, serve, requestOf));
});
