/** What triggered faults have tried, in one run and in the earlier runs of a campaign. */

import { UsageError } from '../support/errors.ts';
import { stateFrom } from '../support/hash-words.ts';
import { type AimedFault, type FaultEvent, isAimed } from './fault.ts';
import { describeFaultPoint } from './fault-point.ts';

/** What is new about an injection: its fault point, its kind of fault at that fault point, or only the other active fault. */
export type Novelty = 'faultPoint' | 'kind' | 'combination' | 'nothing';

/** The triggered faults that a run knows: its own, and those of the option `triedFaults`. */
export class TriedFaults {
	/** The keys of the run's own injections: see `triedFaultsIn`. */
	readonly keys: Set<string> = new Set();
	/** Their `prefixesOf`. */
	readonly #prefixes = new Set<string>();
	readonly #active = new Map<number, string>();
	readonly #seed: string;
	readonly #filters: readonly string[];

	/** Throws a `UsageError` if `triedFaults` is not a result of `encodeTriedFaults`. */
	constructor({ seed, triedFaults = ':' }: { readonly seed: string; readonly triedFaults?: string }) {
		if (!/^[\w+]*:[\w+]*$/.test(triedFaults))
			throw new UsageError(`Expected \`triedFaults\` as a campaign has written it, got \`${triedFaults}\``);
		this.#seed = seed;
		this.#filters = triedFaults.split(':');
	}

	onFault({ type, id, fault }: FaultEvent): void {
		if (type === 'heal') {
			this.#active.delete(id);
			return;
		}
		if (isAimed(fault)) {
			const key = this.#keyOf(fault);
			this.keys.add(key);
			for (const prefix of prefixesOf(key)) this.#prefixes.add(prefix);
		}
		this.#active.set(id, fault.kind === 'action' ? fault.name : fault.kind);
	}

	/** What would be new about this fault if it was injected now. */
	noveltyOf(fault: AimedFault): Novelty {
		const key = this.#keyOf(fault);
		const [prefixes = '', keys = ''] = this.#filters;
		const isNew = (prefix: string): boolean => !this.#prefixes.has(prefix) && !hasItem(prefixes, prefix, this.#seed);
		const [faultPoint, withKind] = prefixesOf(key);
		if (isNew(faultPoint)) return 'faultPoint';
		if (isNew(withKind)) return 'kind';
		return this.keys.has(key) || hasItem(keys, key, this.#seed) ? 'nothing' : 'combination';
	}

	#keyOf(fault: AimedFault): string {
		const kind = fault.kind !== 'crash' ? fault.kind : fault.unsynced === undefined ? 'kill' : 'power-failure';
		const other = [...this.#active.values()].at(-1);
		return `${describeFaultPoint(fault.at)}\n${kind} ${other === undefined ? 'alone' : `during ${other}`}`;
	}
}

/**
 * The distinct triggered faults in a run. A key is the fault point as `describeFaultPoint` has it, a newline, the kind of fault, and the last
 * other fault or action that was active: `serving sync journal\npower-failure during cut`.
 */
export function triedFaultsIn({ faults }: { readonly faults: readonly FaultEvent[] }): readonly string[] {
	const triedFaults = new TriedFaults({ seed: '0' });
	for (const event of faults) triedFaults.onFault(event);
	return [...triedFaults.keys];
}

/** The fault point of a key of `triedFaultsIn`, alone and with the kind of fault. */
export function prefixesOf(key: string): readonly [faultPoint: string, withKind: string] {
	const end = key.lastIndexOf('\n');
	return [key.slice(0, end), key.slice(0, key.indexOf(' ', end))];
}

/** The number of distinct fault points that these runs have hit. */
export function countHitFaultPoints(runs: Iterable<{ readonly triedFaults?: readonly string[] }>): number {
	return new Set([...runs].flatMap(({ triedFaults = [] }) => triedFaults.map((key) => prefixesOf(key)[0]))).size;
}

/**
 * The value of the option `triedFaults` for the run with this seed: two Bloom filters with one hash function, of the prefixes and of the
 * whole keys. It has at most 385 characters. A filter takes some untried injections for tried ones, but other ones for each seed.
 *
 * @param keys results of `triedFaultsIn`
 */
export function encodeTriedFaults(keys: Iterable<string>, seed: string): string {
	const all = new Set(keys);
	const prefixes = new Set([...all].flatMap(prefixesOf));
	return `${filterOf(prefixes, seed)}:${filterOf(all, seed)}`;
}

const digits = '_ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+';
const bitsPerDigit = 6;
const digitsPerItem = 3;
const digitsMax = 192;

function filterOf(items: ReadonlySet<string>, seed: string): string {
	const values = new Uint8Array(Math.min(digitsMax, digitsPerItem * items.size));
	for (const item of items) {
		const { index, mask } = bitOf(item, seed, values.length);
		values[index]! |= mask;
	}
	return Array.from(values, (value) => digits[value]).join('');
}

function hasItem(filter: string, item: string, seed: string): boolean {
	if (filter === '') return false;
	const { index, mask } = bitOf(item, seed, filter.length);
	return (digits.indexOf(filter[index]!) & mask) !== 0;
}

function bitOf(item: string, seed: string, length: number): { readonly index: number; readonly mask: number } {
	const bit = (stateFrom(`${seed}/${item}`)[0] >>> 0) % (length * bitsPerDigit);
	return { index: Math.floor(bit / bitsPerDigit), mask: 1 << (bit % bitsPerDigit) };
}
