/** Splits messages into their constant text and the values that may be ids. */
import type { Protocol } from '../../wire/conversation.ts';
import { insertedRows } from '../overlap/accesses.ts';

/** A number or a random id in a message. */
export interface TrailValue {
	/** Its column, field or position. It is the same in all messages of one shape: `item`. */
	readonly label: string;
	readonly text: string;
}

/** A UUID, the id of an entry in a Redis stream, a random word, or a number. Dates and sizes are matched only to be skipped. */
const token = new RegExp(
	[
		/(?<skipped><\d+ bytes?>|\d{4}-\d\d-\d\d(?:[T ][\d:.+Z-]+)?|\d+(?:\.\d+)+)/,
		/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{10,}-\d+/,
		/(?<![a-z\d])(?:[\da-f]{12,}|[a-z\d]{6}…|(?=[a-z]*\d+[a-z])[a-z\d]{8,})/,
		/\d+/,
	]
		.map(({ source }) => source)
		.join('|'),
	'gi',
);
/** What precedes a bound, an amount or a limit. */
const beforeQuantity = /(?:[<>]=? ?'?| [-+*] ?|\b(?:LIMIT|OFFSET|COUNT|BLOCK|PX|EX|MAXLEN(?: ~)?) )$/i;
/** The arguments of these Redis commands that are plain numbers are positions, amounts or timeouts. */
const withQuantities = /^(?:LTRIM|LINDEX|\w*RANGE\w*|P?EXPIRE\w*|\w*POP\w*|B?LMOVE|(?:INCR|DECR)BY|SELECT|WAIT) /;

/** The text without its values. Lists of any length have the same shape: `DELETE FROM jobs WHERE id IN (?)`. */
export function shapeOf(text: string): string {
	return text
		.replace(/(?<=\(Idempotency-Key: )[^)]*/, '?')
		.replace(token, '?')
		.replace(/('?\?'?)(?:, ?\1)+/g, '$1')
		.replace(/([({][^(){}]*[)}])(?:, ?\1)+/g, '$1');
}

/** The values of a request, by row. Only an `INSERT` has several rows. */
export function valuesOfRequest(protocol: Protocol, text: string): readonly (readonly TrailValue[])[] {
	if (protocol === 'redis' && withQuantities.test(text)) return [valuesIn(text.replace(/ -?\d+(?= |$)/g, ''), true)];
	// The hash of a script and the number of its keys come first.
	if (protocol === 'redis') return [valuesIn(text.replace(/^EVAL\w* (<.*?>|\S+) \d+/, ''), true)];
	const rows = insertedRows(text).map((row) => [...row].map(([column, value]) => `${column}=${value}`).join(', '));
	return rows.length > 0 ? rows.map((row) => valuesIn(row, true)) : [valuesIn(text, true)];
}

/** @param hasLists whether values with only a comma between them are a list. Otherwise they are a tuple */
export function valuesIn(text: string, hasLists = false): readonly TrailValue[] {
	const values: TrailValue[] = [];
	let label = '';
	let end = 0;
	for (const { 0: found, index, groups } of text.matchAll(token)) {
		const before = text.slice(end, index);
		end = index + found.length;
		label = before.match(/[a-z][a-z_]*/gi)?.at(-1) ?? (hasLists && before.includes(',') ? label : `${label}+`);
		const isCut = text.slice(end) === '…';
		if (groups?.['skipped'] === undefined && !isCut && !beforeQuantity.test(before))
			values.push({ label, text: found });
	}
	return values;
}

/** Whether a value looks like the id of a row or a message: by its length, by its name, or as a part of a Redis key. */
export function looksLikeId({ label, text }: TrailValue, shape: string): boolean {
	return text.length > 6 || /(?:^|_)(?:id|ID|pk|seq)$|[a-z]Id$/.test(label) || shape.includes(`${label}:?`);
}
