import { type Anomaly, isSameJson, type JsonValue, type Operation } from '../../../harness/model/index.ts';
import { formatSeconds } from '../../../harness/model/support/words.ts';
import type { GetViolation } from './possible-values.ts';

/** @param refused the puts of the key that certainly had no effect */
export function anomalyOf(get: Operation, violation: GetViolation, refused: readonly Operation[]): Anomaly {
	if (violation === 'unwritten') return unwrittenValue(get, refused);
	const { missed, source } = violation;
	const proof = {
		operations: [source, missed, get].flatMap((operation) => operation?.invoked ?? []),
		missed: { change: missed.invoked, by: get.invoked },
	};
	const acknowledged = `\`${describe(missed)}\` was acknowledged at ${formatSeconds(missed.completedAt)}`;
	const order = get.invoked < missed.completed ? ' The store executed that request afterwards.' : '';
	if (source === undefined)
		return { type: 'lost-write', message: `${acknowledged}, but ${returned(get, 'nothing')}.${order}`, ...proof };
	const what = missed.f === 'delete' ? 'the deleted value' : 'the older value';
	return {
		type: 'stale-value',
		meaning: 'An acknowledged put or delete was undone: the key has an older value again.',
		message: `${acknowledged}, but ${returned(get, `${what} ${text(get.output)}`)}.${order}`,
		...proof,
	};
}

/** @param gets the last reads of a key, which all failed */
export function unreadableKey(gets: readonly Operation[], written: Operation): Anomaly {
	const last = gets.at(-1)!;
	return {
		type: 'unreadable-key',
		meaning: 'An acknowledged value cannot be read any more, although the store serves other keys.',
		message: `\`${describe(written)}\` was acknowledged, but the last ${gets.length} reads of the key failed while no fault was active: ${last.error}`,
		operations: [written, ...gets].map(({ invoked }) => invoked),
	};
}

function unwrittenValue(get: Operation, refused: readonly Operation[]): Anomaly {
	const put = refused.find(({ input, invoked }) => invoked < get.completed && isSameJson(input, get.output));
	if (put !== undefined) {
		return {
			type: 'refused-write',
			meaning: 'A write took effect although its client reported `fail`. After an error, a client must report `info`.',
			message: `\`${describe(put)}\` failed (${put.error}), but ${returned(get, 'its value')}.`,
			operations: [put.invoked, get.invoked],
		};
	}
	return {
		type: 'corrupt-value',
		meaning: 'A read returned data that was never written to its key.',
		message: `No put had written what ${returned(get, '').trimEnd()}: ${text(get.output)}`,
		operations: [get.invoked],
	};
}

function returned(get: Operation, what: string): string {
	return `\`${describe(get)}\` at ${formatSeconds(get.invokedAt)} returned ${what}`;
}

function describe({ f, key = null, input }: Operation): string {
	return `${f} ${text(key)}${f === 'put' ? ` ${text(input)}` : ''}`;
}

function text(value: JsonValue): string {
	return typeof value === 'string' ? value : JSON.stringify(value);
}
