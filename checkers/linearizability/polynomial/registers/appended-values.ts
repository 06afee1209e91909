import { type MonitorEvidence, NONE } from '../monitor.ts';
import type { Timeline } from '../timeline.ts';
import { type ChainedValues, emptyChains, INITIAL, noteRead } from './chains.ts';

/**
 * Strings and lists that grow by tokens, each put or appended once. For every token, a read shows the text before it.
 * So an observed append is a cas from the text before it to this text plus the token. An unobserved token is like a
 * write.
 */
export class AppendedValues {
	readonly chains: ChainedValues & { count: number };
	/** Indexed by token: 1 if it was put and so replaced the previous text. */
	readonly #puts: Uint8Array;
	/** Indexed by token: the first read that contains it. */
	readonly #shownBy: Int32Array;

	/** Indexed by read: its last token. */
	readonly #valueOf = new Map<number, number>();

	/** @param tokens the maximum number of tokens, without the initial value */
	constructor(tokens: number) {
		this.chains = emptyChains(tokens + 1);
		this.chains.count = 1;
		this.#puts = new Uint8Array(tokens + 1);
		this.#shownBy = new Int32Array(tokens + 1).fill(NONE);
	}

	/** Returns the token that the operation in this row puts or appends. */
	write(row: number, isPut: boolean): number {
		const token = this.chains.count++;
		this.chains.writer[token] = row;
		this.#puts[token] = isPut ? 1 : 0;
		return token;
	}

	/**
	 * Records that a read contains `token` right after `before` (`NONE`: at the beginning). Returns false if this
	 * contradicts another read, or the way in which the token was written.
	 */
	follows(token: number, before: number, row: number, startsEmpty: boolean): boolean {
		if (token === INITIAL) return before === NONE;
		if (this.#puts[token] === 1) return before === NONE;
		const source = before === NONE && startsEmpty ? INITIAL : before;
		if (source === NONE) return false;
		if (this.#shownBy[token] === NONE) {
			this.#shownBy[token] = row;
			this.chains.from[token] = source;
			return true;
		}
		return this.chains.from[token] === source;
	}

	/** Records that a read returned this value, which is its last token. */
	note(row: number, value: number, timeline: Timeline): void {
		noteRead(this.chains, value, row, timeline);
		this.#valueOf.set(row, value);
	}

	/** See `ChainNames.shownBy`. */
	shownBy(token: number): { readonly row: number; readonly value: number } {
		const row = this.#shownBy[token]!;
		return { row, value: this.#valueOf.get(row)! };
	}

	/** A read and an earlier read that contradicts it, with all writes of their tokens. */
	contradiction(row: number, tokens: readonly number[], sentence: string): MonitorEvidence {
		const other = this.#shownBy[tokens.at(-1)!]!;
		const writers = new Set<number>();
		for (let token = tokens.at(-1)!; token > INITIAL; token = this.chains.from[token]!) {
			const writer = this.chains.writer[token]!;
			if (writers.has(writer)) break;
			writers.add(writer);
		}
		for (const token of tokens) if (token !== INITIAL) writers.add(this.chains.writer[token]!);
		return { rows: [row, ...(other === NONE ? [] : [other]), ...writers], sentence };
	}
}
