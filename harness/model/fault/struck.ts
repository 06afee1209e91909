/** What faults at places have tried, in one run and in the earlier runs of a campaign. */

import { UsageError } from '../support/errors.ts';
import { stateFrom } from '../support/hash-words.ts';
import { type AimedFault, type FaultEvent, isAimed } from './fault.ts';
import { describePlace } from './place.ts';

/** What is new about a strike: its place, or only its combination of place, kind of fault, and other active fault. */
export type Novelty = 'place' | 'combination' | 'nothing';

/** The strikes that a run knows: its own, and those of the option `struck`. */
export class Struck {
	/** The keys of the run's own strikes: see `struckIn`. */
	readonly keys: Set<string> = new Set();
	readonly #places = new Set<string>();
	readonly #active = new Map<number, string>();
	readonly #seed: string;
	readonly #filters: readonly string[];

	/** Throws a `UsageError` if `struck` is not a result of `encodeStruck`. */
	constructor({ seed, struck = ':' }: { readonly seed: string; readonly struck?: string }) {
		if (!/^[\w+]*:[\w+]*$/.test(struck))
			throw new UsageError(`Expected \`--struck\` as a campaign has printed it, got \`${struck}\``);
		this.#seed = seed;
		this.#filters = struck.split(':');
	}

	hear({ type, id, fault }: FaultEvent): void {
		if (type === 'heal') {
			this.#active.delete(id);
			return;
		}
		if (isAimed(fault)) {
			this.keys.add(this.#keyOf(fault));
			this.#places.add(describePlace(fault.at));
		}
		this.#active.set(id, fault.kind === 'action' ? fault.name : fault.kind);
	}

	/** What would be new about this fault if it struck now. */
	noveltyOf(fault: AimedFault): Novelty {
		const [place, key] = [describePlace(fault.at), this.#keyOf(fault)];
		const [places = '', keys = ''] = this.#filters;
		if (!this.#places.has(place) && !hasItem(places, place, this.#seed)) return 'place';
		return this.keys.has(key) || hasItem(keys, key, this.#seed) ? 'nothing' : 'combination';
	}

	#keyOf(fault: AimedFault): string {
		const kind = fault.kind !== 'crash' ? fault.kind : fault.unsynced === undefined ? 'kill' : 'power-failure';
		const other = [...this.#active.values()].at(-1);
		return `${describePlace(fault.at)}\n${kind} ${other === undefined ? 'alone' : `during ${other}`}`;
	}
}

/**
 * The distinct strikes at places in a run. A key is the place as `describePlace` has it, a newline, the kind of fault, and the last
 * other fault or action that was active: `serving sync journal\npower-failure during cut`.
 */
export function struckIn({ faults }: { readonly faults: readonly FaultEvent[] }): readonly string[] {
	const struck = new Struck({ seed: '0' });
	for (const event of faults) struck.hear(event);
	return [...struck.keys];
}

/**
 * The value of the option `struck` for the run with this seed: two Bloom filters with one hash function, of the places and of the
 * whole keys. It has at most 385 characters. A filter takes some untried strikes for tried ones, but other ones for each seed.
 *
 * @param keys results of `struckIn`
 */
export function encodeStruck(keys: Iterable<string>, seed: string): string {
	const all = new Set(keys);
	const places = new Set([...all].map((key) => key.slice(0, key.lastIndexOf('\n'))));
	return `${filterOf(places, seed)}:${filterOf(all, seed)}`;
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
