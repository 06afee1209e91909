import type { History, JsonValue, Operation } from '../../../../harness/model/index.ts';
import { type Poll, pollAt } from '../answers.ts';

/** Counts the anomalies of each type directly by their definitions, comparing everything with everything. */
export function slowCount(history: History): { readonly [type: string]: number } {
	const operations = [...history.operations()];
	const pollOf = ({ invoked }: Operation) => pollAt(history.columns, invoked);
	const counts: Record<string, number> = {};
	const count = (type: string, number: number): void => {
		if (number > 0) counts[type] = (counts[type] ?? 0) + number;
	};
	for (const key of ['a', 'b'])
		for (const [type, number] of Object.entries(countOfKey(operations, pollOf, key))) count(type, number);
	return counts;
}

interface Sighting {
	readonly offset: number;
	readonly message: JsonValue;
	readonly f: string;
}

function countOfKey(
	operations: readonly Operation[],
	pollOf: (operation: Operation) => Poll,
	key: string,
): { readonly [type: string]: number } {
	const sends = operations.filter((operation) => operation.f === 'send' && operation.key === key);
	const acknowledged = sends.filter(({ type }) => type === 'ok');
	const polls = operations.filter(({ f, type }) => f.endsWith('poll') && type === 'ok').map(pollOf);
	const sightings = operations.flatMap((operation): Sighting[] => {
		const { f, type, output } = operation;
		if (type !== 'ok') return [];
		if (f === 'send') return operation.key === key ? [sighting(f, output as [number, JsonValue])] : [];
		return f.endsWith('poll') ? (pollOf(operation).records[key] ?? []).map((pair) => sighting(f, pair)) : [];
	});
	/** An offset belongs to the first message that was seen there. */
	const ownerOf = (offset: number) => sightings.find((one) => one.offset === offset)?.message;
	const known = [...new Set(sightings.map(({ offset }) => offset))].sort((a, b) => a - b);
	const messages = [...new Set(sightings.map(({ message }) => message))];
	const isPolled = (message: JsonValue | undefined) =>
		sightings.some((one) => one.message === message && one.f !== 'send');
	const polledOffsets = known.filter((offset) => isPolled(ownerOf(offset)));
	const owned = (message: JsonValue) => known.filter((offset) => ownerOf(offset) === message);
	const firstOffset = (message: JsonValue) =>
		sightings.find((one) => one.message === message && ownerOf(one.offset) === message)?.offset;
	return {
		'inconsistent-offset': known.filter((offset) =>
			sightings.some((one) => one.offset === offset && one.message !== ownerOf(offset)),
		).length,
		'duplicate-record': messages.reduce((total: number, message) => total + Math.max(0, owned(message).length - 1), 0),
		'unexpected-record': messages.filter(
			(message) => isPolled(message) && !sends.some(({ input, type }) => input === message && type !== 'fail'),
		).length,
		'lost-write': acknowledged.filter(({ input }) => {
			const offset = firstOffset(input);
			return offset !== undefined && !isPolled(input) && polledOffsets.some((other) => other > offset);
		}).length,
		...countOfPolls(polls, key, polledOffsets),
		'unseen-record': countUnseen(operations, polls, key, acknowledged, firstOffset),
		'committed-offset-went-back': countForgotten(operations, key),
	};
}

const sighting = (f: string, [offset, message]: readonly [number, JsonValue]): Sighting => ({ f, offset, message });

type Polls = readonly Poll[];

function countOfPolls(polls: Polls, key: string, polledOffsets: readonly number[]) {
	let skipped = 0;
	let disordered = 0;
	for (const { from, records } of polls) {
		const offsets = (records[key] ?? []).map(([offset]) => offset);
		let next = from[key] ?? offsets[0] ?? 0;
		for (const offset of offsets) {
			if (offset < next) {
				disordered++;
				break;
			}
			if (polledOffsets.some((other) => other >= next && other < offset)) skipped++;
			next = offset + 1;
		}
	}
	return { 'skipped-record': skipped, 'nonmonotonic-poll': disordered };
}

function countUnseen(
	operations: readonly Operation[],
	polls: Polls,
	key: string,
	acknowledged: readonly Operation[],
	firstOffset: (message: JsonValue) => number | undefined,
): number {
	const begin =
		operations.find(({ f, type }) => f === 'final-poll' && type === 'ok')?.invoked ?? Number.POSITIVE_INFINITY;
	const ends = ['n1', 'n2'].flatMap((node) => {
		const last = polls.filter((poll) => poll.node === node && poll.from[key] !== undefined).at(-1);
		return last !== undefined && (last.records[key] ?? []).length === 0 ? [last.from[key]!] : [];
	});
	return acknowledged.filter(({ input, completed }) => {
		const offset = firstOffset(input);
		return offset !== undefined && completed < begin && ends.some((end) => end <= offset);
	}).length;
}

function countForgotten(operations: readonly Operation[], key: string): number {
	const commits = operations
		.filter(({ f, type }) => f === 'commit_offsets' && type !== 'fail')
		.map((operation) => ({ ...operation, offset: (operation.input as Record<string, number>)[key] }))
		.filter(({ offset }) => offset !== undefined) as (Operation & { readonly offset: number })[];
	const lists = operations.filter(({ f, type }) => f === 'list_committed_offsets' && type === 'ok');
	return lists.filter(({ input, output, invoked, completed }) => {
		if (!(input as readonly string[]).includes(key)) return false;
		const listed = (output as Record<string, number>)[key] ?? -1;
		const reasons = commits.filter(
			({ offset, invoked: begun }) => [listed, listed - 1].includes(offset) && begun < completed,
		);
		return commits.some(
			(later) =>
				later.type === 'ok' &&
				later.completed < invoked &&
				later.offset > listed &&
				reasons.every((reason) => reason.completed < later.invoked),
		);
	}).length;
}
