import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CheckerResult, History, type HistoryEvent, type JsonValue } from '../../harness/model/index.ts';
import { ModelError } from '../shared/model-error.ts';
import { isLinearizableByBruteForce } from './brute-force.ts';
import { checkHistory } from './check-history.ts';
import { simulateAppends } from './fixtures/simulate-appends.ts';
import { type SimulatedHistoryOptions, simulateHistory } from './fixtures/simulate-history.ts';
import { inconsistent, type Model } from './model.ts';
import { findModel } from './models.ts';
import { splitIntoParts } from './search/parts.ts';

const model = (name: string): Model => findModel(name)!;
const casRegister = model('cas-register');

function check(history: History, chosen = casRegister, timeoutMs = 20_000): CheckerResult {
	return checkHistory(history, { model: chosen, timeoutMs });
}

/** A short form of events: `[process, type, f, value, key]`. */
type Short = readonly [process: number, type: HistoryEvent['type'], f: string, value: JsonValue, key?: JsonValue];

function historyOf(...events: readonly Short[]): History {
	return History.of(
		events.map(([process, type, f, value, key], time) => ({
			time,
			process,
			type,
			f,
			value,
			...(key !== undefined && { key }),
		})),
	);
}

it.each([
	['queue', 'enqueue', 'dequeue'],
	['stack', 'push', 'pop'],
	['priority-queue', 'insert', 'poll'],
])('a %s returns a value twice that was added again while the second removal waited', (name, put, take) => {
	const history = historyOf(
		[0, 'invoke', put, 5],
		[0, 'ok', put, null],
		[1, 'invoke', take, null],
		[2, 'invoke', take, null],
		[1, 'ok', take, 5],
		[0, 'invoke', put, 5],
		[0, 'ok', put, null],
		[2, 'ok', take, 5],
	);
	expect(check(history, model(name)).valid).toBe(true);
});

describe('simulated registers', () => {
	const settings: readonly (Partial<SimulatedHistoryOptions> & { readonly label: string })[] = [
		{ label: 'five values', concurrency: 5 },
		{ label: 'two values, crowded', values: 2, concurrency: 12 },
		{ label: 'unique values', values: 0, concurrency: 8, cas: 0 },
		{ label: 'crashes', crashProbability: 0.08, concurrency: 6 },
		{ label: 'many crashes of unique values', values: 0, crashProbability: 0.15, cas: 0, operations: 120 },
		{ label: 'keys and crashes', keys: 3, crashProbability: 0.05, operations: 200, concurrency: 10 },
		{ label: 'mostly cas', cas: 0.7, reads: 0.2, crashProbability: 0.05 },
	];

	it.each(settings)('are accepted: $label', ({ label: _, ...setting }) => {
		for (let seed = 1; seed <= 60; seed++) {
			const result = check(simulateHistory({ operations: 150, ...setting, seed }));
			expect([seed, result.valid, result.reason]).toEqual([seed, true, undefined]);
		}
	});

	it.each(settings)(
		'are refused after a read returns a value that was never written: $label',
		({ label: _, ...setting }) => {
			for (let seed = 1; seed <= 10; seed++) {
				const history = withOneRead(simulateHistory({ operations: 150, ...setting, seed }), seed, () => -1);
				const result = check(history);
				expect([seed, result.valid]).toEqual([seed, false]);
				expectWitnessesToHold(history, result);
			}
		},
	);

	it.each(settings)(
		'have the same verdict without the optional properties of the model: $label',
		({ label: _, ...setting }) => {
			const { isReadOnly: _r, isBlind: _b, values: _v, ...bare } = casRegister;
			let refused = 0;
			for (let seed = 1; seed <= 60; seed++) {
				const random = seed * 31;
				const values = setting.values === 0 ? 100 : 5;
				const history = withOneRead(
					simulateHistory({ ...setting, operations: 60, concurrency: 5, seed }),
					seed,
					() => random % values,
				);
				const result = check(history);
				expect([seed, check(history, bare).valid]).toEqual([seed, result.valid]);
				if (result.valid === false) refused++;
				expectWitnessesToHold(history, result);
			}
			expect(refused).toBeGreaterThan(2);
		},
	);

	it.each(settings)('with one wrong read are refused because of this read: $label', ({ label: _, ...setting }) => {
		let accused = 0;
		for (let seed = 1; seed <= 25; seed++) {
			const values = setting.values === 0 ? 60 : 5;
			const correct = simulateHistory({ operations: 120, ...setting, seed });
			const history = withOneRead(correct, seed, () => (seed * 13) % values);
			const wrong = chooseRead(correct, seed);
			for (const { operations, witness } of check(history).anomalies) {
				// Without the wrong read the history is linearizable, and the reduction only makes deletions that
				// keep it so. A witness without this read would prove nothing. A witness that starts later may depend
				// on the read through its first state.
				const { before } = witness!;
				if (before.length > 1 || before[0]?.state !== 'null') continue;
				const processes = operations.map((index) => [history.event(index).process, history.operation(index).completed]);
				expect([seed, processes]).toEqual([seed, expect.arrayContaining([[wrong.process, wrong.index]])]);
				accused++;
			}
		}
		expect(accused).toBeGreaterThan(0);
	});
});

/** Returns the same history with another result for one read. */
function withOneRead(history: History, seed: number, change: (value: JsonValue) => JsonValue): History {
	const chosen = chooseRead(history, seed).index;
	return History.of(
		[...history.events()].map(({ index, ...event }) =>
			index === chosen ? { ...event, value: change(event.value) } : event,
		),
	);
}

/** The event of the read that `withOneRead` changes. */
function chooseRead(history: History, seed: number): HistoryEvent {
	const reads = [...history.events()].filter(({ f, type }) => f === 'read' && type === 'ok');
	return reads[(seed * 7) % reads.length]!;
}

describe('against brute force', () => {
	const value = fc.integer({ min: 0, max: 2 });
	const call = fc.oneof(
		fc.record({ f: fc.constant('read'), input: fc.constant(null), output: fc.option(value) }),
		fc.record({ f: fc.constant('write'), input: value, output: fc.constant(null) }),
		fc.record({ f: fc.constant('cas'), input: fc.tuple(value, value), output: fc.constant(null) }),
	);
	const token = fc.constantFrom('a', 'b');
	const text = fc.constantFrom('', 'a', 'b', 'ab', 'ba', 'aab', 'abab');
	const stringCall = fc.oneof(
		fc.record({ f: fc.constant('get'), input: fc.constant(null), output: text }),
		fc.record({ f: fc.constant('append'), input: token, output: fc.constant(null) }),
		fc.record({ f: fc.constantFrom('append', 'append', 'put'), input: token, output: fc.constant(null) }),
	);
	const items = fc.constantFrom<JsonValue[]>([], [1], [2], [1, 2], [2, 1], [1, 1, 2]);
	const listCall = fc.oneof(
		fc.record({ f: fc.constant('read'), input: fc.constant(null), output: items }),
		fc.record({ f: fc.constant('append'), input: fc.constantFrom(1, 2), output: fc.constant(null) }),
	);

	/** Which process takes the next step (an invocation or a completion), and how an operation ends. */
	const stepOf = (calls: fc.Arbitrary<{ f: string; input: JsonValue; output: JsonValue }>) =>
		fc.record({
			process: fc.nat({ max: 3 }),
			call: calls,
			ending: fc.constantFrom('ok', 'ok', 'ok', 'fail', 'info'),
			key: fc.nat({ max: 1 }),
		});
	type Step = ReturnType<typeof stepOf> extends fc.Arbitrary<infer S> ? S : never;

	function build(steps: readonly Step[], keyed: boolean): History {
		const history = new History();
		const open = new Map<number, { f: string; output: JsonValue; key: number }>();
		const numbers = [0, 1, 2, 3];
		let fresh = 4;
		for (const [time, { process, call: next, ending, key }] of steps.entries()) {
			const number = numbers[process]!;
			const current = open.get(number);
			const event = { time, process: number };
			if (current === undefined) {
				open.set(number, { ...next, key });
				history.append({ ...event, type: 'invoke', f: next.f, value: next.input, ...(keyed && { key }) });
				continue;
			}
			open.delete(number);
			const type = ending as HistoryEvent['type'];
			history.append({ ...event, type, f: current.f, value: current.output, ...(keyed && { key: current.key }) });
			if (ending === 'info') numbers[process] = fresh++;
		}
		return history;
	}

	it.each([
		{ name: 'cas-register', calls: call, keyed: false, sizeMax: 18, numRuns: 2000 },
		{ name: 'cas-register', calls: call, keyed: true, sizeMax: 24, numRuns: 1000 },
		{ name: 'kv', calls: stringCall, keyed: false, sizeMax: 18, numRuns: 3000 },
		{ name: 'append-list', calls: listCall, keyed: false, sizeMax: 18, numRuns: 1500 },
	])('agrees on small histories, and every witness is a proof: $name, keys: $keyed', ({ name, calls, ...setting }) => {
		const { keyed, sizeMax, numRuns } = setting;
		const chosen = model(name);
		const found = { true: 0, false: 0 };
		const steps = fc.array(stepOf(calls as never), { minLength: 2, maxLength: sizeMax, size: 'max' });
		fc.assert(
			fc.property(steps, (some) => {
				const history = build(some, keyed);
				const expected = splitIntoParts(history, chosen).every((part) =>
					isLinearizableByBruteForce(part.operations, part.model.stateId(chosen.initial), (state, id) =>
						part.model.step(state, id),
					),
				);
				const result = check(history, chosen);
				expect(result.valid).toBe(expected);
				expectWitnessesToHold(history, result, chosen);
				found[`${expected}`]++;
			}),
			{ numRuns },
		);
		expect(found.true).toBeGreaterThan(100);
		expect(found.false).toBeGreaterThan(100);
	});
});

/**
 * Verifies each witness: from each of its start states, its operations have no order. Uses brute force for small
 * ones.
 */
function expectWitnessesToHold(history: History, result: CheckerResult, of: Model = casRegister): void {
	if (result.valid !== false) return;
	expect(result.anomalies.length).toBeGreaterThan(0);
	for (const { operations, witness, kind } of result.anomalies) {
		const { before, failing, window, key } = witness!;
		expect(operations).toContain(failing);
		// A violation that is described in words has no start state: no order from the initial state explains it.
		const starts =
			kind !== undefined && before.length === 0 ? [{ state: JSON.stringify(of.initial), applied: [] }] : before;
		expect(starts.length).toBeGreaterThan(0);
		expect(window[0]).toBe(operations[0]);
		expect(window[1]).toBe(history.operation(failing).completed);
		const part = splitIntoParts(history, of).find((one) => (one.key ?? null) === key);
		if (part === undefined) throw new Error('Expected the key of the witness to be in the history');
		const chosen = part.operations.filter(({ invoked }) => operations.includes(invoked));
		expect(chosen.map(({ invoked }) => invoked)).toEqual(operations);
		// Brute force is too slow for more.
		if (chosen.length > 9) continue;
		for (const { state, applied } of starts) {
			const rest = chosen
				.filter(({ invoked }) => !applied.includes(invoked))
				// An operation that is still pending when the witness ends may have happened or not.
				.map((one) => (one.completed > window[1] ? { ...one, completed: Number.POSITIVE_INFINITY } : one));
			const start = part.model.stateId(JSON.parse(state));
			expect(isLinearizableByBruteForce(rest, start, (from, id) => part.model.step(from, id))).toBe(false);
		}
	}
}

describe('fifty clients that append', () => {
	const kv = model('kv');

	it.each([1, 2, 4])(
		'and lose an acknowledged append are explained by a handful of operations, with seed %i',
		(seed) => {
			const events = [...simulateAppends(seed, 50, 2000, 10).events()];
			const shows = ({ f, type, value }: HistoryEvent, token: string) =>
				f === 'get' && type === 'ok' && `${value}`.includes(token);
			const lost = events.find(
				({ f, type, value, index }) =>
					f === 'append' && type === 'ok' && events.some((event) => event.index > index && shows(event, `${value}`)),
			);
			const token = `${lost?.value}`;
			const history = History.of(
				events.map((event) => (shows(event, token) ? { ...event, value: `${event.value}`.replace(token, '') } : event)),
			);
			for (const algorithm of ['polynomial', 'search'] as const) {
				const { valid, anomalies } = checkHistory(history, { model: kv, algorithm, timeoutMs: 20_000 });
				expect([valid, anomalies.length]).toEqual([false, 1]);
				expect(anomalies[0]?.operations.length).toBeLessThan(6);
				expect(anomalies[0]?.message).toContain(`append of "${token}"`);
				expectWitnessesToHold(history, { valid, anomalies, millis: 0 }, kv);
			}
		},
	);

	it.each([1, 2, 4])('are decided within seconds, with seed %i', (seed) => {
		const history = simulateAppends(seed, 50, 340, 10);
		expect(check(history, kv).valid).toBe(true);
		// The longest get has two tokens in the wrong order, which contradicts real time or other gets of the key.
		const gets = [...history.events()].filter(({ f, type }) => f === 'get' && type === 'ok');
		const longest = gets.reduce((a, b) => (`${b.value}`.length > `${a.value}`.length ? b : a));
		const [first, second, ...rest] = `${longest.value}`.split(/(?<=y)/);
		const swapped = [...rest, second, first].join('');
		const wrong = [...history.events()].map(({ index, ...event }) =>
			index === longest.index ? { ...event, value: swapped } : event,
		);
		const result = check(History.of(wrong), kv);
		expect(result.valid).toBe(false);
		// If too many orders exist to explain the violation in time, the anomaly only names the operations.
		const isExplained = result.anomalies.every(({ witness }) => witness !== undefined);
		if (isExplained) expectWitnessesToHold(History.of(wrong), result, kv);
		else expect(result.anomalies[0]?.message).toContain('Time ran out');
	});
});

describe('a witness', () => {
	it('is the stale read with the writes that prove it', () => {
		const history = historyOf(
			[0, 'invoke', 'write', 1],
			[0, 'ok', 'write', 1],
			[1, 'invoke', 'read', null],
			[1, 'ok', 'read', 1],
			[0, 'invoke', 'write', 7],
			[0, 'ok', 'write', 7],
			[0, 'invoke', 'write', 2],
			[0, 'ok', 'write', 2],
			[2, 'invoke', 'write', 9],
			[1, 'invoke', 'read', null],
			[1, 'ok', 'read', 1],
			[0, 'invoke', 'read', null],
			[0, 'ok', 'read', 2],
		);
		const [anomaly, ...others] = check(history).anomalies;
		expect(others).toEqual([]);
		expect(anomaly?.type).toBe('nonlinearizable');
		expect(anomaly?.operations).toHaveLength(3);
		expect(anomaly?.operations[0]).toBe(0);
		expect(anomaly?.operations.at(-1)).toBe(9);
		expect(anomaly?.message).toMatch(
			/^Stale read: client 1 read 1, \d+ ns after client 0's write of 2 was acknowledged\.$/,
		);
		const witness = anomaly?.witness;
		expect(witness).toMatchObject({
			model: 'cas-register',
			key: null,
			failing: 9,
			failingText: 'read → 1',
			minimized: true,
		});
		expect(witness?.before).toEqual([{ state: 'null', applied: [] }]);
		expect(witness?.finalPaths[0]?.order.map(({ text }) => text.replace(/\d/, 'n'))).toEqual(['write n', 'write n']);
		expect(witness?.finalPaths[0]?.stuck).toBe(9);
	});

	it('contains the relevant crashed operation and no others', () => {
		const history = historyOf(
			[3, 'invoke', 'write', 5],
			[4, 'invoke', 'write', 6],
			[0, 'invoke', 'write', 1],
			[0, 'ok', 'write', 1],
			[1, 'invoke', 'read', null],
			[1, 'ok', 'read', 5],
			[1, 'invoke', 'read', null],
			[1, 'ok', 'read', 1],
			[1, 'invoke', 'read', null],
			[1, 'ok', 'read', 5],
		);
		const result = check(history);
		expect(result.valid).toBe(false);
		expect(result.anomalies[0]?.operations).toEqual([0, 2, 4, 6]);
	});

	it('keeps an unused operation if another one would be unnecessary without it', () => {
		const history = historyOf(
			[0, 'invoke', 'cas', [null, 1]],
			[2, 'invoke', 'write', 3],
			[2, 'ok', 'write', 3],
			[1, 'invoke', 'cas', [1, 2]],
			[1, 'ok', 'cas', [1, 2]],
			[0, 'ok', 'cas', [null, 1]],
		);
		for (const algorithm of ['polynomial', 'search'] as const) {
			const { anomalies } = checkHistory(history, { model: casRegister, algorithm, timeoutMs: 20_000 });
			expect([algorithm, anomalies[0]?.operations]).toEqual([algorithm, [0, 1, 3]]);
		}
		const crashedBetween = historyOf(
			[0, 'invoke', 'cas', [null, 1]],
			[1, 'invoke', 'cas', [1, 2]],
			[2, 'invoke', 'cas', [1, 3]],
			[0, 'ok', 'cas', [null, 1]],
			[2, 'ok', 'cas', [1, 3]],
			[3, 'invoke', 'read', null],
			[3, 'ok', 'read', 2],
		);
		expect(check(crashedBetween).anomalies[0]?.operations).toEqual([0, 1, 2, 5]);
	});

	it('of a long history with few values starts late', () => {
		const history = withOneRead(
			simulateHistory({ operations: 400, cas: 0.4, crashProbability: 0.01, seed: 5 }),
			40,
			() => -1,
		);
		const result = check(history);
		expect(result.anomalies[0]?.operations.length).toBeLessThan(12);
		expectWitnessesToHold(history, result);
	});
});

describe('limits', () => {
	/** Concurrent enqueues, and a dequeue of an element that was never enqueued: a search must try every order. */
	function explosion(keys: number): History {
		const events: Short[] = [];
		for (let key = 0; key < keys; key++) {
			const processes = Array.from({ length: 14 }, (_, i) => 20 * key + i);
			for (const process of processes) events.push([process, 'invoke', 'enqueue', process, key]);
			for (const process of processes) events.push([process, 'ok', 'enqueue', process, key]);
			events.push([20 * key, 'invoke', 'dequeue', null, key], [20 * key, 'ok', 'dequeue', -1, key]);
		}
		return historyOf(...events);
	}

	const search = (history: History, limits: { readonly timeoutMs: number; readonly memoryMb?: number }) =>
		checkHistory(history, { model: model('queue'), algorithm: 'search', ...limits });

	it('returns unknown shortly after the time limit', () => {
		const started = performance.now();
		const result = search(explosion(1), { timeoutMs: 400 });
		expect(performance.now() - started).toBeLessThan(1500);
		expect(result).toMatchObject({ valid: 'unknown', anomalies: [] });
		expect(result.reason).toMatch(
			/time ran out after 400 ms, with \d+ configurations tried: key 0 has 15 operations, 0 of them crashed/,
		);
	});

	it('returns unknown when memory runs out', () => {
		const result = search(explosion(1), { timeoutMs: 60_000, memoryMb: 8 });
		expect(result).toMatchObject({ valid: 'unknown', anomalies: [] });
		expect(result.reason).toMatch(/needs more than 8 MB of memory/);
	});

	it('finds a violation although another part is too hard', () => {
		const easy: Short[] = [
			[9000, 'invoke', 'dequeue', null, 'easy'],
			[9000, 'ok', 'dequeue', 3, 'easy'],
		];
		const hard = [...explosion(2).events()].map((e): Short => [e.process, e.type, e.f, e.value, e.key as JsonValue]);
		const result = search(historyOf(...hard, ...easy), { timeoutMs: 10_000 });
		expect(result.valid).toBe(false);
		expect(result.millis).toBeLessThan(10_000);
		expect(result.anomalies.map(({ witness }) => witness?.key)).toEqual(['easy']);
	});

	it('decides a history that used to be too hard: crashed cas between all values, and a read that no order explains', () => {
		const crashed = Array.from({ length: 12 }, (_, from) => from).flatMap((from) =>
			Array.from({ length: 12 }, (_, to): Short => [12 * from + to, 'invoke', 'cas', [from, to]]),
		);
		const write: Short[] = [
			[200, 'invoke', 'write', 0],
			[200, 'ok', 'write', 0],
		];
		const read = (value: number): Short[] => [
			[201, 'invoke', 'read', null],
			[201, 'ok', 'read', value],
		];
		expect(check(historyOf(...crashed, ...write, ...read(11))).valid).toBe(true);
		expect(check(historyOf(...crashed, ...write, ...read(-1))).valid).toBe(false);
	});

	it.each([65, 100, 200])('decides with %i concurrent operations', (width) => {
		const processes = Array.from({ length: width }, (_, process) => process);
		const begin: Short[] = processes.map((process) => [process, 'invoke', 'write', process]);
		const end: Short[] = processes.map((process) => [process, 'ok', 'write', process]);
		const read = (value: JsonValue): Short[] => [
			[width, 'invoke', 'read', null],
			[width, 'ok', 'read', value],
		];
		// During the writes a read may return any value. But no value may be read before its write, or after it was
		// overwritten.
		expect(check(historyOf(...begin, ...read(width - 1), ...read(3), ...read(40), ...end)).valid).toBe(true);
		expect(check(historyOf(...read(64), ...begin, ...end)).valid).toBe(false);
		expect(check(historyOf(...begin, ...read(64), ...read(3), ...read(64), ...end), casRegister, 300).valid).not.toBe(
			true,
		);
	});
});

describe('models', () => {
	it('can be defined by users, with any state', () => {
		const bank: Model<Map<string, number>> = {
			name: 'bank',
			description: 'transfers between two accounts',
			initial: new Map([['a', 10]]),
			partitionable: false,
			identify: (accounts) => JSON.stringify([...accounts].sort()),
			step(accounts, { f, input, output, type, key }) {
				if (f === 'total') {
					const total = [...accounts.values()].reduce((sum, amount) => sum + amount, 0);
					return type === 'info' || output === total ? accounts : inconsistent;
				}
				const amount = accounts.get(key as string) ?? 0;
				return new Map([...accounts, [key as string, amount + (input as number)]]);
			},
		};
		const history = (total: number) =>
			historyOf(
				[0, 'invoke', 'add', 5, 'b'],
				[1, 'invoke', 'total', null, 'all'],
				[1, 'ok', 'total', total, 'all'],
				[0, 'ok', 'add', 5, 'b'],
			);
		const judge = (total: number) => checkHistory(history(total), { model: bank, timeoutMs: 1000 }).valid;
		expect([10, 15, 5].map(judge)).toEqual([true, true, false]);
	});

	it('are checked against the properties that they declare', () => {
		const history = historyOf(
			[0, 'invoke', 'write', 1],
			[0, 'ok', 'write', 1],
			[0, 'invoke', 'cas', [1, 2]],
			[0, 'ok', 'cas', [1, 2]],
			[0, 'invoke', 'cas', [1, 2]],
			[0, 'ok', 'cas', [1, 2]],
		);
		expect(() => check(history, { ...casRegister, isReadOnly: () => true })).toThrow(ModelError);
		expect(() => check(history, { ...casRegister, isBlind: () => true })).toThrow(/as isBlind promises/);
	});

	it('whose states have no text form are refused', () => {
		const history = historyOf([0, 'invoke', 'write', 1], [0, 'ok', 'write', 1]);
		expect(() => check(history, { ...casRegister, initial: new Map() })).toThrow(
			/got a Map: give the model an identify/,
		);
	});

	it('refuse unknown operations, and histories in which only some operations have keys', () => {
		const pop = historyOf([0, 'invoke', 'pop', null], [0, 'ok', 'pop', null]);
		expect(() => check(pop)).toThrow(/Expected an operation of the model cas-register \(read, write, cas\), got `pop`/);
		const mixed = historyOf([0, 'invoke', 'write', 1, 'x'], [1, 'invoke', 'write', 1]);
		expect(() => check(mixed)).toThrow(/Expected every operation to have a key/);
	});

	it('accept an empty history, and one in which nothing happened', () => {
		expect(check(new History()).valid).toBe(true);
		expect(
			check(historyOf([0, 'invoke', 'write', 1], [0, 'fail', 'write', 1], [1, 'invoke', 'read', null])).valid,
		).toBe(true);
	});
});
