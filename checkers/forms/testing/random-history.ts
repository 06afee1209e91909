import { History, type JsonValue } from '../../../harness/model/index.ts';
import { createRandom } from '../../linearizability/fixtures/simulate-history.ts';
import { overlappingHistory } from '../../testing/overlapping-history.ts';
import { objects, type ValueSource } from './objects.ts';

export interface RandomFormHistory {
	/** The model, as `check --model` names it. */
	readonly model: string;
	readonly history: History;
}

const words = ['ant', 'bee', 'cat', 'dog', 'eel'];

/**
 * A history of three clients and a correct object. With `isCorrupted`, one answer is another one of the same kind, so that most such
 * histories are invalid. The seed decides everything, also whether values are numbers or words.
 */
export function randomHistory(object: string, seed: number, isCorrupted: boolean): RandomFormHistory {
	const random = createRandom(seed);
	const draw = drawFrom(random, seed % 3 === 0 && object !== 'priority-queue' ? words : undefined);
	const { calls, run } = objects[object]!();
	const functions = Object.keys(calls);
	const steps = Array.from({ length: 6 + draw.below(12) }, () => {
		const f = functions[draw.below(functions.length)]!;
		return {
			process: draw.below(3),
			f,
			ends: draw.below(12) === 0 ? ('info' as const) : ('ok' as const),
			input: calls[f]?.(draw) ?? null,
		};
	});
	const history = overlappingHistory(
		steps,
		({ input }) => input,
		({ f, input, ends }) => {
			const answer = run(f, input);
			return ends === 'info' ? null : answer;
		},
	);
	const model = object === 'kv of strings' ? 'kv' : object;
	return { model, history: isCorrupted ? corrupted(history, draw) : history };
}

function drawFrom(random: () => number, texts: readonly string[] | undefined): ValueSource {
	const below = (limit: number) => Math.floor(random() * limit);
	let last = 9;
	return {
		below,
		value: () => texts?.[below(texts.length)] ?? below(5),
		fresh: () => (texts === undefined ? ++last : `${texts[++last % texts.length]}-${last}`),
	};
}

/** Replaces one answer by that of another operation of the same function, or by a slightly different one. */
function corrupted(history: History, draw: ValueSource): History {
	const answers = [...history.events()].filter(({ type, value }) => type === 'ok' && value !== null);
	const chosen = answers[draw.below(answers.length)];
	if (chosen === undefined) return history;
	const others = answers.filter(({ f, value }) => f !== 'txn' && f === chosen.f && value !== chosen.value);
	const other = others[draw.below(others.length)];
	const value = other === undefined || draw.below(3) === 0 ? changed(chosen.value) : other.value;
	return History.of([...history.events()].map((event) => (event.index === chosen.index ? { ...event, value } : event)));
}

function changed(value: JsonValue): JsonValue {
	if (typeof value === 'boolean') return !value;
	if (typeof value === 'number') return value + 1;
	if (isTransaction(value))
		return value.map(([f, key, result]) => (f === 'r' ? [f, key, changed(result ?? null)] : [f, key, result]));
	if (value === null) return null;
	if (Array.isArray(value)) return value.slice(1);
	return typeof value === 'string' ? `${value}x` : { ...(value as object), a: 999 };
}

function isTransaction(value: JsonValue): value is [string, JsonValue, JsonValue][] {
	return (
		Array.isArray(value) &&
		value.length > 0 &&
		value.every((step) => Array.isArray(step) && typeof step[0] === 'string' && step.length === 3)
	);
}
