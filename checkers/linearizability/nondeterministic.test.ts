import { expect, it } from 'vitest';
import { History, type Operation } from '../../harness/model/index.ts';
import { checkLinearizable, inconsistent, type NondeterministicModel, nondeterministic } from '../index.ts';
import { shortHistory } from '../testing/short-history.ts';
import { createRandom } from './fixtures/simulate-history.ts';

const seeds = Number(process.env['FAULTLINE_FUZZ'] ?? 600);
const states = [0, 1, 2, 3];
const functions = ['a', 'b', 'c'];

/** A random automaton: each state, function and output has any subset of the states as its successors. */
function randomModel(random: () => number): NondeterministicModel<number> {
	const table = new Map<string, readonly number[]>();
	const successors = (state: number, f: string, output: unknown) => table.get(`${state} ${f} ${output}`) ?? [];
	for (const state of states) {
		for (const f of functions) {
			for (const output of [0, 1])
				table.set(
					`${state} ${f} ${output}`,
					states.filter(() => random() < 0.3),
				);
		}
	}
	return {
		name: 'automaton',
		description: 'random transitions',
		initial: 0,
		step: (state, { f, type, output }) =>
			(type === 'ok' ? [output] : [0, 1]).flatMap((one) => successors(state, f, one)),
	};
}

/** Three clients with concurrent operations, some of which fail or crash. */
function randomHistory(random: () => number): History {
	const below = (limit: number) => Math.floor(random() * limit);
	const history = new History();
	const clients = [0, 1, 2].map((process) => ({ process, f: undefined as string | undefined }));
	for (let time = 0; time < 15; time++) {
		const client = clients[below(3)]!;
		const { process, f } = client;
		client.f = f === undefined ? functions[below(3)] : undefined;
		const type = f === undefined ? 'invoke' : ((['info', 'fail'] as const)[below(10)] ?? 'ok');
		history.append({ time, process, type, f: f ?? client.f!, value: type === 'ok' ? below(2) : null });
		if (type === 'info') client.process += 3;
	}
	return history;
}

/** The definition: some order of the operations and some choice of each next state explain the history. */
function bruteForce(model: NondeterministicModel<number>, state: number, rest: readonly Operation[]): boolean {
	if (rest.every(({ type }) => type === 'info')) return true;
	const firstReturn = Math.min(...rest.map(({ completed }) => completed));
	return rest.some((operation) => {
		const { f, input, output, type, invoked } = operation;
		if (invoked > firstReturn) return false;
		const next = model.step(
			state,
			type === 'ok' ? { type, f, input, output } : { type: 'info', f, input, output: undefined },
		);
		const others = rest.filter((other) => other !== operation);
		return next !== inconsistent && [...new Set(next)].some((one) => bruteForce(model, one, others));
	});
}

it('agrees with brute force on random models and histories', async () => {
	let valids = 0;
	for (let seed = 1; seed <= seeds; seed++) {
		const random = createRandom(seed);
		const model = randomModel(random);
		const history = randomHistory(random);
		const expected = bruteForce(
			model,
			model.initial,
			[...history.operations()].filter(({ type }) => type !== 'fail'),
		);
		const { valid, anomalies } = await checkLinearizable(history, { model: nondeterministic(model) });
		expect([seed, valid, anomalies.length > 0]).toEqual([seed, expected, !expected]);
		if (expected) valids++;
	}
	expect(Math.min(valids, seeds - valids)).toBeGreaterThan(seeds / 10);
});

it('uses `identify` and `describe` for each state', async () => {
	const model = nondeterministic<ReadonlySet<string>>({
		name: 'lossy-set',
		description: 'an add may be lost',
		initial: new Set(),
		step(items, { f, input, output }) {
			if (f === 'add') return [items, new Set([...items, String(input)])];
			return output === items.size ? [items] : inconsistent;
		},
		identify: (items) => [...items].sort().join(),
		describe: (items) => `${items.size} items`,
	});
	const sizeIs = (output: number) =>
		checkLinearizable(shortHistory({ process: 0, f: 'add', input: 'a' }, { process: 0, f: 'size', output }), { model });
	expect([(await sizeIs(0)).valid, (await sizeIs(1)).valid, (await sizeIs(2)).valid]).toEqual([true, true, false]);
	expect(model.describe?.([new Set(), new Set(['a'])])).toBe('0 items or 1 items');
});

it('refuses a step that returns one state instead of a list', async () => {
	const model = nondeterministic({ name: 'wrong', description: '', initial: 0, step: () => JSON.parse('1') });
	await expect(checkLinearizable(shortHistory({ process: 0, f: 'next' }), { model })).rejects.toThrow(
		'Expected `next` in the model wrong to return a list of next states, got 1',
	);
});
