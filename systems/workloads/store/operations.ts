import { followedBy, nothing, once, sequence } from '../../../harness/generator/index.ts';
import { storeLabel } from '../../../harness/model/client/store-values.ts';
import type { Generator, Invocation, Random } from '../../../harness/model/index.ts';

/** These keys are written once, at the beginning. Only a compaction moves them, so they show what it loses. */
const keptKeys = ['kept1', 'kept2'];
/** Each round writes these several times, which hides what the store has lost of earlier rounds. */
const hotKeys = ['key1', 'key2', 'key3', 'key4'];
/**
 * Each round reads and then writes one of these, in the Tower of Hanoi rotation of backups: each key half as often as the one before.
 * So their values have all ages, and show a lost memtable or log segment of any size.
 */
const coldKeys = ['cold1', 'cold2', 'cold3', 'cold4', 'cold5', 'cold6', 'cold7', 'cold8'];

/** Sizes of values in bytes: a fraction of a sector, a fraction of a page, several pages. */
const small = [20, 100] as const;
const medium = [300, 3_000] as const;
const large = [4_500, 14_000] as const;

const finalRoundsMax = 3;
/** After this many failed reads, changes continue: the store may be up, and unable to read one key. */
const failedReadsMax = 20;

/** What a seed draws once. */
interface Style {
	readonly keys: readonly string[];
	readonly sizes: readonly (readonly [min: number, max: number])[];
	readonly putsPerRound: number;
}

interface State {
	readonly style: Style | undefined;
	/** The rest of the current round. */
	readonly planned: readonly Invocation[];
	/** The number of rounds that were planned. */
	readonly roundCount: number;
	/** The number of values that were planned. */
	readonly valueCount: number;
	/** The keys to read before the next change. */
	readonly unread: readonly string[];
	/** The reads that have failed since the last change. */
	readonly failedReads: number;
}

/**
 * Rounds of about a dozen operations, each with writes, "write, write, delete" of one key, reads and a compaction. An
 * operation that does not succeed is the sign of a crash, so all keys are read next: a write would hide what was lost.
 */
export function storeOperations(): Generator {
	return generatorOf({ style: undefined, planned: [], roundCount: 0, valueCount: 0, unread: [], failedReads: 0 });
}

/** Reads all keys. If a read fails, it reads all again, so that the checker can tell one bad key from a store that is down. */
export function readAllKeys(rounds: number = finalRoundsMax): Generator {
	const keys = [...keptKeys, ...hotKeys, ...coldKeys];
	return followedBy(sequence(keys.map((key) => once(get(key)))), (events) =>
		rounds > 1 && events.some(({ type }) => type === 'fail' || type === 'info') ? readAllKeys(rounds - 1) : nothing,
	);
}

function generatorOf(state: State): Generator {
	const self: Generator = {
		next(context) {
			const [invocation, rest] = step(state, context.random);
			const next = once(invocation).next(context);
			return next.type === 'operation' ? { ...next, rest: generatorOf(rest) } : { type: 'pending', rest: self };
		},
		update(_context, { type, f }) {
			if (type === 'invoke') return self;
			if (type === 'ok')
				return f === 'get' || state.failedReads === 0 ? self : generatorOf({ ...state, failedReads: 0 });
			if (f === 'get' && state.failedReads >= failedReadsMax) return self;
			return generatorOf({ ...state, unread: keysInUse(state), failedReads: f === 'get' ? state.failedReads + 1 : 0 });
		},
	};
	return self;
}

function keysInUse({ style, roundCount }: State): readonly string[] {
	const isWritten = (_key: string, level: number): boolean => roundCount >= 2 ** level;
	return [...keptKeys, ...(style?.keys ?? []), ...coldKeys.filter(isWritten)];
}

/** @param round from 1 */
function coldKeyOf(round: number): string {
	return coldKeys.findLast((_key, level) => round % 2 ** level === 0)!;
}

function step(state: State, random: Random): readonly [Invocation, State] {
	const [key, ...unread] = state.unread;
	if (key !== undefined) return [get(key), { ...state, unread }];
	const [invocation, ...planned] = state.planned;
	return invocation === undefined ? step(withRound(state, random), random) : [invocation, { ...state, planned }];
}

function withRound(state: State, random: Random): State {
	const style = state.style ?? drawStyle(random);
	const roundCount = state.roundCount + 1;
	let { valueCount } = state;
	const anyKey = (): string => random.pick(style.keys);
	const put = (key: string): Invocation => ({
		f: 'put',
		key,
		value: storeLabel(++valueCount, random.integer(...random.pick(style.sizes))),
	});
	const remove = (key: string): Invocation => ({ f: 'delete', key, value: null });
	const episodes: (() => readonly Invocation[])[] = [
		...Array.from({ length: style.putsPerRound }, () => () => [put(anyKey())]),
		(key = anyKey()) => [put(key), put(key), remove(key)],
		() => [random.chance(0.5) ? remove(anyKey()) : put(anyKey())],
		() => [get(random.pick([...keptKeys, ...style.keys]))],
		(key = coldKeyOf(roundCount)) => [get(key), put(key)],
		() => [{ f: 'compact', value: null }],
	];
	const opening = state.style === undefined ? [...keptKeys, anyKey()].map(put) : [];
	const planned = [...opening, ...random.shuffle(episodes).flatMap((episode) => episode())];
	return { ...state, style, planned, roundCount, valueCount };
}

function drawStyle(random: Random): Style {
	return {
		keys: hotKeys.slice(0, random.integer(2, hotKeys.length)),
		sizes: random.pick([
			[small, medium, large],
			[small, small, medium, large],
			[small, medium, medium, medium, large],
			[small, large, large],
		]),
		putsPerRound: random.integer(2, 6),
	};
}

function get(key: string): Invocation {
	return { f: 'get', key, value: null };
}
