/** A hash of 64 bits, with the rounds of MurmurHash3 on two lanes. It tells states apart; it does not resist an attacker. */
export class Digest {
	#low = 0x9747b28c;
	#high = 0x3c6ef372;

	/** @param word 32 bits */
	word(word: number): this {
		const low = this.#low ^ Math.imul(rotate(Math.imul(word, 0xcc9e2d51), 15), 0x1b873593);
		const high = this.#high ^ Math.imul(rotate(Math.imul(word, 0x239b961b), 17), 0xab0e9789);
		this.#low = (Math.imul(rotate(low, 13) + high, 5) + 0xe6546b64) | 0;
		this.#high = (Math.imul(rotate(high, 19) + this.#low, 5) + 0x561ccd1b) | 0;
		return this;
	}

	text(text: string): this {
		for (let i = 0; i < text.length; i++) this.word(text.charCodeAt(i));
		return this.word(~text.length);
	}

	/** 16 hexadecimal digits. */
	toString(): string {
		return [this.#low, this.#high].map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
	}
}

function rotate(word: number, bits: number): number {
	return (word << bits) | (word >>> (32 - bits));
}
