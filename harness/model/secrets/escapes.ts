/** Finds texts in which each character may be literal, percent-encoded or JSON-escaped. Encoders differ in which ones they escape. */

const shortEscapes: Readonly<Record<string, string>> = {
	'"': '"',
	"'": "'",
	'/': '/',
	'\\': '\\',
	'\b': 'b',
	'\f': 'f',
	'\n': 'n',
	'\r': 'r',
	'\t': 't',
};
const cache = new Map<string, readonly string[]>();

/** The ways to write a character, longest first: RFC 3986 section 2.1 up to two times, and RFC 8259 section 7 up to three times. */
function spellingsOf(character: string): readonly string[] {
	const cached = cache.get(character);
	if (cached !== undefined) return cached;
	const bytes = [...new TextEncoder().encode(character)];
	const units = character.split('').map((unit) => unit.charCodeAt(0));
	const short = shortEscapes[character];
	const all = [
		// The trace shows bytes as Latin-1.
		...[character, String.fromCharCode(...bytes)],
		...(character === ' ' ? ['+', '%2B', '%2b'] : []),
		...['%', '%25'].flatMap((prefix) => inHex(prefix, bytes, 2)),
		...[1, 2, 4].flatMap((count) => inHex(`${'\\'.repeat(count)}u`, units, 4)),
		...(short === undefined ? [] : [1, 2, 3, 4, 5, 6, 7].map((count) => '\\'.repeat(count) + short)),
	];
	const spellings = [...new Set(all)].sort((a, b) => b.length - a.length);
	cache.set(character, spellings);
	return spellings;
}

function inHex(prefix: string, codes: readonly number[], width: number): readonly string[] {
	const lower = codes.map((code) => code.toString(16).padStart(width, '0'));
	return [lower, lower.map((digits) => digits.toUpperCase())].map((all) => prefix + all.join(prefix));
}

/** Returns the pattern to search a text with. */
export type PatternFor = (text: string) => RegExp;

/** Matches each of some short sequences of characters, in any spelling. */
export function patternsOf(sequences: readonly (readonly string[])[]): PatternFor {
	// Encoders rarely escape letters and digits, and a pattern without those escapes is several times faster.
	const usual = patternOf(sequences, (character) =>
		/[a-z\d]/i.test(character) ? [character] : spellingsOf(character),
	);
	const full = patternOf(sequences, spellingsOf);
	return (text) => (/(?:%(?:25)?|\\u00)(?:3\d|[46][1-9a-f]|[57][\da])/i.test(text) ? full : usual);
}

function patternOf(sequences: readonly (readonly string[])[], spell: typeof spellingsOf): RegExp {
	const literal = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
	const sourceOf = (character: string): string => {
		const spellings = spell(character).map(literal);
		return spellings.length === 1 ? spellings.join('') : `(?:${spellings.join('|')})`;
	};
	// Sequences with the same first character share its test, which runs at every index of a text.
	const rests = new Map<string, Set<string>>();
	for (const [first = '', ...rest] of sequences)
		rests.set(first, (rests.get(first) ?? new Set<string>()).add(rest.map(sourceOf).join('')));
	return new RegExp([...rests].map(([first, rest]) => `${sourceOf(first)}(?:${[...rest].join('|')})`).join('|'), 'g');
}

export interface Match {
	/** The index where the match stops, if the text has all the characters. */
	readonly end: number | undefined;
	/** How many of the characters the text has before it is cut off. Zero if it is not cut off. */
	readonly countBeforeCut: number;
}

/** Compares a text with characters in any spelling, from an index: forward, or backward from the last character. Never backtracks. */
export function matchAt(text: string, index: number, characters: readonly string[], direction: 1 | -1): Match {
	// Most comparisons fail at once. No escape starts with a letter or a digit.
	const first = text[index] ?? '';
	if (direction > 0 && first !== characters[0] && /[a-z\d]/i.test(first)) return { end: undefined, countBeforeCut: 0 };
	let places = [index];
	let countBeforeCut = 0;
	for (let count = 0; count < characters.length && places.length > 0; count++) {
		const spellings = spellingsOf(characters.at(direction > 0 ? count : -1 - count)!);
		const next: number[] = [];
		for (const place of places)
			for (const spelling of spellings) {
				const end = place + direction * spelling.length;
				if (end < 0 || end > text.length) {
					const rest = direction > 0 ? text.slice(place) : text.slice(0, place);
					if (direction > 0 ? spelling.startsWith(rest) : spelling.endsWith(rest))
						countBeforeCut = rest === '' ? count : count + 1;
				} else if (text.startsWith(spelling, Math.min(place, end)) && !next.includes(end)) next.push(end);
			}
		places = next;
	}
	return { end: places.length === 0 ? undefined : (direction > 0 ? Math.max : Math.min)(...places), countBeforeCut };
}
