/** Hashes a string to four well-mixed words (MurmurHash3's finalizer over four differently seeded FNV-1a hashes). */
export function stateFrom(text: string): [number, number, number, number] {
	const words = [0x9e3779b9, 0x7f4a7c15, 0xbf58476d, 0x94d049bb].map((basis) => {
		let hash = basis | 0;
		for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
		hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
		hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
		return hash ^ (hash >>> 16);
	}) as [number, number, number, number];
	// Xoroshiro never leaves the state of all zeroes.
	return words.every((word) => word === 0) ? [1, 0, 0, 0] : words;
}
