import { didYouMean, type JsonValue, type Shard, UsageError } from '../model/index.ts';

/** Milliseconds per duration unit. */
const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Parses `500ms`, `60s`, `1.5m`, `2h` to milliseconds. A number without a unit is an error. */
export function parseDurationMs(option: string, text: string): number {
	const match = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text.trim());
	if (match === null) throw expected(option, 'look like 500ms, 60s, 2m or 1h', text);
	return Number(match[1]) * unitMs[match[2]!]!;
}

/** Parses `512mb` or `2gb` to megabytes, up to the 4 GB that WebAssembly can address. */
export function parseMegabytes(option: string, text: string): number {
	const match = /^(\d+(?:\.\d+)?)(mb|gb)$/i.exec(text.trim());
	const megabytes = match === null ? 0 : Number(match[1]) * (match[2]?.toLowerCase() === 'gb' ? 1024 : 1);
	if (!(megabytes >= 1 && megabytes <= 4000)) throw expected(option, 'look like 512mb or 2gb, up to 4000mb', text);
	return megabytes;
}

/** Parses an integer from `min` to `max`. */
export function parseCount(option: string, text: string, min = 1, max: number = Number.MAX_SAFE_INTEGER): number {
	const count = /^\d+$/.test(text.trim()) ? Number(text) : Number.NaN;
	if (count >= min && count <= max) return count;
	const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
	throw expected(option, `be a whole number ${range}`, text);
}

/** The number of nodes, and the number of the first one if the option contains names. */
export interface ParsedNodes {
	readonly nodeCount: number;
	readonly firstNode?: 0 | 1;
}

/** Parses `5`, or names `n0..n4` or `n1,n2,n3`, which must start at n0 or n1. */
export function parseNodes(text: string): ParsedNodes {
	if (/^\d+$/.test(text.trim())) return { nodeCount: parseCount('--nodes', text) };
	const [, first, last] = /^n([01])\.\.n(\d+)$/.exec(text.trim()) ?? [];
	if (Number(last) >= Number(first)) {
		return { nodeCount: Number(last) - Number(first) + 1, firstNode: first === '0' ? 0 : 1 };
	}
	const numbers = text.split(',').map((name) => Number(/^\s*n(\d+)\s*$/.exec(name)?.[1]));
	const firstNode = numbers[0];
	const isInOrder = numbers.every((number, i) => number === i + (firstNode ?? 0));
	if ((firstNode === 0 || firstNode === 1) && isInOrder) return { nodeCount: numbers.length, firstNode };
	throw expected('--nodes', 'be a number, or names like n0..n4 or n1,n2,n3', text);
}

/** Parses a positive number. */
export function parsePositive(option: string, text: string): number {
	const value = /^\d+(\.\d+)?$/.test(text.trim()) ? Number(text) : Number.NaN;
	if (!(Number.isFinite(value) && value > 0)) throw expected(option, 'be a number above 0', text);
	return value;
}

/** Parses `50%` or `0.5` to a fraction from 0 to 1. */
export function parseShare(option: string, text: string): number {
	const match = /^(\d+(?:\.\d+)?)(%?)$/.exec(text.trim());
	const share = match === null ? Number.NaN : Number(match[1]) / (match[2] === '%' ? 100 : 1);
	if (!(share >= 0 && share <= 1)) throw expected(option, 'be a percentage from 0% to 100%', text);
	return share;
}

/** Parses `10`, or `3n` for three clients per node. */
export function parseConcurrency(text: string, nodeCount: number): number {
	const match = /^(\d+)(n?)$/.exec(text.trim());
	const count = match === null ? 0 : Number(match[1]) * (match[2] === 'n' ? nodeCount : 1);
	if (count < 1) throw expected('--concurrency', 'be a number of clients like 10, or 3n for three per node', text);
	return count;
}

/** Parses a comma-separated list and removes duplicates. */
export function parseList(option: string, text: string): readonly string[] {
	const words = text.split(',').map((word) => word.trim());
	if (words.includes('')) throw expected(option, 'be names separated by commas', text);
	return [...new Set(words)];
}

/** Parses names of nemeses; `none` is an empty list. */
export function parseNemeses(text: string): readonly string[] {
	const names = parseList('--nemesis', text);
	if (!names.includes('none')) return names;
	if (names.length > 1) throw expected('--nemesis', 'be `none`, or names separated by commas', text);
	return [];
}

/** The first and the last seed; without a last seed, as many as the budget allows. */
export interface ParsedSeeds {
	readonly first: bigint;
	readonly last: bigint | null;
}

const wantedSeeds = 'look like 1..200, 7, 3,5,8 or 1.. (as many as the budget allows)';

/**
 * Parses `1..200`, `7`, `3,5,8`, or `1..` for as many seeds as the budget allows. The returned ranges do not overlap.
 */
export function parseSeeds(text: string): readonly ParsedSeeds[] {
	const ranges: readonly ParsedSeeds[] = text.split(',').map((range) => parseSeedRange(range.trim(), text));
	if (ranges.slice(0, -1).some(({ last }) => last === null)) {
		throw expected('--seeds', `${wantedSeeds}, with the open-ended range at the end`, text);
	}
	// Removes earlier ranges from later ones: `8,1..` is seed 8 first and then all others.
	return ranges.flatMap((range, index) => ranges.slice(0, index).reduce<readonly ParsedSeeds[]>(without, [range]));
}

/** Removes a range from each of several ranges. */
function without(ranges: readonly ParsedSeeds[], { first, last }: ParsedSeeds): readonly ParsedSeeds[] {
	return ranges.flatMap((range) => {
		const isApart = (last !== null && last < range.first) || (range.last !== null && range.last < first);
		if (isApart) return [range];
		const before = range.first < first ? [{ first: range.first, last: first - 1n }] : [];
		const isBeyond = last !== null && (range.last === null || last < range.last);
		return isBeyond ? [...before, { first: last + 1n, last: range.last }] : before;
	});
}

function parseSeedRange(range: string, text: string): ParsedSeeds {
	const match = /^(\d+)(?:(\.\.)(\d+)?)?$/.exec(range);
	if (match === null) throw expected('--seeds', wantedSeeds, text);
	const first = parseSeedBound(match[1]!, text);
	if (match[2] === undefined) return { first, last: first };
	const last = match[3] === undefined ? null : parseSeedBound(match[3], text);
	if (last !== null && last < first) throw expected('--seeds', `${wantedSeeds}, with the smaller one first`, text);
	return { first, last };
}

function parseSeedBound(digits: string, text: string): bigint {
	const seed = BigInt(digits);
	if (seed >= 2n ** 64n) throw expected('--seeds', 'stay below 2^64', text);
	return seed;
}

const shardsMax = 10_000;

/** Parses `2/5`: the second of five shards. */
export function parseShard(text: string): Shard {
	const match = /^(\d+)\/(\d+)$/.exec(text.trim());
	const index = Number(match?.[1]);
	const of = Number(match?.[2]);
	if (match === null) throw expected('--shard', 'look like 2/5', text);
	if (index < 1 || index > of)
		throw expected('--shard', 'look like 2/5, with a shard from 1 to the number of shards', text);
	if (of > shardsMax) throw expected('--shard', `have at most ${shardsMax} shards`, text);
	return { index, of };
}

/** Parses one of several words. */
export function parseChoice<Choice extends string>(option: string, text: string, choices: readonly Choice[]): Choice {
	if ((choices as readonly string[]).includes(text)) return text as Choice;
	throw new UsageError(
		`Expected \`${option}\` to be one of ${choices.join(', ')}, got \`${text}\`.${didYouMean(text, choices)}`,
	);
}

/** ``Expected `--shard` to look like 2/5, got `x` `` */
export function expected(option: string, toBe: string, text: string): UsageError {
	return new UsageError(`Expected \`${option}\` to ${toBe}, got \`${text}\``);
}

/** Parses a JSON object of option values by name. */
export function parseValues(option: string, text: string): { readonly [name: string]: JsonValue } {
	let values: unknown;
	try {
		values = JSON.parse(text);
	} catch (cause) {
		throw wrongValues(option, text, cause);
	}
	if (typeof values === 'object' && values !== null && !Array.isArray(values)) {
		return values as { readonly [name: string]: JsonValue };
	}
	throw wrongValues(option, text);
}

function wrongValues(option: string, text: string, cause?: unknown): UsageError {
	return new UsageError(`Expected \`${option}\` to be JSON such as '{"initial":0}', got \`${text}\``, { cause });
}

/**
 * Parses names of environment variables: `A,B`. The error does not echo the input, because an invalid name is often a secret value.
 */
export function parseVariableNames(option: string, text: string): readonly string[] | undefined {
	if (text === '') return undefined;
	const names = text.split(',').map((name) => name.trim());
	if (names.every((name) => /^[A-Za-z_][\w.-]*$/.test(name))) return [...new Set(names)].sort();
	throw new UsageError(
		`Expected \`${option}\` to name variables without their values, which are never recorded: \`NAME=value npx faultline … ${option} NAME\``,
	);
}
