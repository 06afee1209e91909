import type { Generator, GeneratorContext, Invocation, Random } from '../../../../harness/model/index.ts';
import { type CallRecipe, isWrite, methodOf, needsOf, templateOf } from '../call.ts';
import { isUnavailable } from '../script.ts';

/** The longest pause between two rounds, in milliseconds. */
const pauseMs = 20;
/** The pause after a round in which the service was unavailable. */
const outageMs = 200;
const roundSizeMax = 6;

interface State {
	readonly calls: readonly CallRecipe[];
	/** The rounds that have not ended. The first has the requests of the current round that have not started. */
	readonly rounds: readonly (readonly Invocation[])[];
	/** The number of requests in flight. */
	readonly open: number;
	readonly wasAnswered: boolean;
	readonly group: number;
	readonly notBefore: number;
}

/** The operation of a call. Its value names the group of calls with which it shares its objects, if any. */
export function invocationOf(call: CallRecipe, group?: number): Invocation {
	return { f: methodOf(call), key: templateOf(call), value: group === undefined ? null : `on objects #${group}` };
}

export function groupOf({ value }: Invocation): number | undefined {
	return typeof value === 'string' ? Number(/\d+$/.exec(value)?.[0]) : undefined;
}

/** The calls that run on their own. */
export function repeatable(calls: readonly CallRecipe[]): readonly CallRecipe[] {
	return calls.filter(({ use }) => use === 'repeated');
}

/** Calls each operation once, and then random ones in rounds. The calls of a round start together, and the next round waits for all. */
export function callRounds(all: readonly CallRecipe[]): Generator {
	const calls = repeatable(all);
	const rounds = calls.map((call) => [invocationOf(call)]);
	return from({ calls, rounds, open: 0, wasAnswered: true, group: 0, notBefore: 0 });
}

function from(state: State): Generator {
	const self: Generator = {
		next(context) {
			if (state.calls.length === 0) return { type: 'exhausted' };
			const [[invocation, ...waiting] = [], ...later] = state.rounds;
			if (invocation === undefined) {
				if (state.open > 0) return { type: 'pending', rest: self };
				const next = nextRound(state, context);
				return { type: 'pending', rest: from(next), until: next.notBefore };
			}
			const { freeProcesses, random } = context;
			if (freeProcesses.length === 0) return { type: 'pending', rest: self };
			const operation = {
				process: random.pick(freeProcesses),
				time: Math.max(context.time, state.notBefore),
				invocation,
			};
			return { type: 'operation', operation, rest: from({ ...state, rounds: [waiting, ...later] }) };
		},
		update(_, event) {
			if (event.type === 'invoke') return from({ ...state, open: state.open + 1 });
			return from({ ...state, open: state.open - 1, wasAnswered: state.wasAnswered || !isUnavailable(event) });
		},
	};
	return self;
}

function nextRound(state: State, { random, time, concurrency }: GeneratorContext): State {
	const pause = state.wasAnswered ? random.integer(0, pauseMs) : outageMs;
	const base = { ...state, wasAnswered: false, notBefore: time + pause * 1e6 };
	if (state.rounds.length > 1) return { ...base, rounds: state.rounds.slice(1) };
	const size = (): number => random.integer(2, Math.max(2, Math.min(concurrency, roundSizeMax)));
	const first = random.pick(state.calls);
	const group = state.group + 1;
	if (needsOf(first).some((operation) => isWrite({ operation })) && random.chance(0.5))
		return { ...base, group, rounds: onSharedObjects(first, state.calls, group, size, random) };
	const round = Array.from({ length: size() }, () =>
		invocationOf(random.chance(0.5) ? first : random.pick(state.calls)),
	);
	return { ...base, rounds: [round] };
}

/** A call races with itself, and then with the other calls that need its objects. Deletions come last. */
function onSharedObjects(
	first: CallRecipe,
	calls: readonly CallRecipe[],
	group: number,
	size: () => number,
	random: Random,
): State['rounds'] {
	const related = calls.filter((call) => needsOf(call).some((operation) => needsOf(first).includes(operation)));
	const roundOf = (some: readonly CallRecipe[]) =>
		Array.from({ length: size() }, () => invocationOf(random.pick(some), group));
	const lasting = related.filter((call) => methodOf(call) !== 'DELETE');
	const isDeletion = !lasting.includes(first);
	const rounds = isDeletion ? [lasting, [first, ...related]] : [[first], lasting, related];
	return rounds.filter((some) => some.length > 0).map(roundOf);
}
