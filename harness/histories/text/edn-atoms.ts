import type { JsonValue } from '../../model/index.ts';
import { MalformedText, type TextLocation } from './malformed-text.ts';

/** Numbers without digits, as Clojure writes them. */
export const specialNumbers: readonly string[] = ['##Inf', '##-Inf', '##NaN'];

const words: ReadonlyMap<string, JsonValue> = new Map<string, JsonValue>([
	['nil', null],
	['true', true],
	['false', false],
]);

/**
 * A symbol does not begin with a digit, or with a sign or a point before one; a keyword may. Both may have a
 * namespace. Names of classes that Java generates have digits after any number of slashes.
 */
const later = "[\\p{L}\\p{N}.*+!_?$%&=<>|'#:-]*";
const name = `(?:[\\p{L}*!_?$%&=<>|]|[-+.](?!\\p{Nd}))${later}`;
const keyName = `[\\p{L}\\p{N}.*+!_?$%&=<>|'#-]${later}`;
const symbol = new RegExp(`^(?:${name}(?:/${later})*|/)$`, 'u');
const keyword = new RegExp(`^:(?:${keyName}/)?${keyName}$`, 'u');

/** Returns the value of a token that is not a collection, a string or a character. */
export function atomOf(token: string, location: TextLocation): JsonValue {
	const meant = words.get(token);
	if (meant !== undefined) return meant;
	if (/^[+-]?\d/.test(token)) return numberOf(token, location);
	if (/::|:$/.test(token)) throw new MalformedText(location, 'a value', token);
	if (keyword.test(token)) return token.slice(1);
	if (symbol.test(token)) return token;
	throw new MalformedText(location, 'a value', token);
}

const whole = /^[+-]?(?:0|[1-9]\d*)N?$/;
const floating = /^[+-]?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d+)?$/;
const decimal = /^[+-]?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d+)?M$/;
const hexadecimal = /^([+-]?)(0[xX][0-9a-fA-F]+)N?$/;
const ratio = /^\+?(-?(?:0|[1-9]\d*))\/([1-9]\d*)$/;

function numberOf(token: string, location: TextLocation): number | string {
	if (whole.test(token)) return exactInteger(token.replace(/^\+|N$/g, ''));
	if (floating.test(token)) {
		const number = Number(token);
		if (Number.isFinite(number)) return number + 0;
		throw new MalformedText(location, 'a number that a double can represent', token);
	}
	if (decimal.test(token)) return token;
	const [, sign, digits] = hexadecimal.exec(token) ?? [];
	if (digits !== undefined) return exactInteger(`${sign === '-' ? '-' : ''}${BigInt(digits)}`);
	const [, numerator, denominator] = ratio.exec(token) ?? [];
	if (numerator !== undefined && denominator !== undefined) return reduced(BigInt(numerator), BigInt(denominator));
	throw new MalformedText(location, 'a number', token);
}

function exactInteger(digits: string): number | string {
	const number = Number(digits);
	return Number.isSafeInteger(number) ? number + 0 : digits;
}

/** Returns a ratio in lowest terms, as Clojure prints it, or an integer. */
function reduced(numerator: bigint, denominator: bigint): number | string {
	let a = numerator < 0n ? -numerator : numerator;
	let b = denominator;
	while (b > 0n) [a, b] = [b, a % b];
	return denominator === a ? exactInteger(String(numerator / a)) : `${numerator / a}/${denominator / a}`;
}

const characters: { readonly [name: string]: string } = {
	newline: '\n',
	return: '\r',
	space: ' ',
	tab: '\t',
	formfeed: '\f',
	backspace: '\b',
};

/** Returns the character for the text after a backslash. */
export function characterOf(written: string, location: TextLocation): string {
	if (/^u[0-9a-fA-F]{4}$/.test(written)) return String.fromCharCode(Number.parseInt(written.slice(1), 16));
	if (/^\S$/u.test(written)) return written;
	const meant = Object.hasOwn(characters, written) ? characters[written] : undefined;
	if (meant !== undefined) return meant;
	throw new MalformedText(location, 'a character such as \\a or \\newline', `\\${written}`);
}

const escapes: { readonly [letter: string]: string } = {
	t: '\t',
	r: '\r',
	n: '\n',
	b: '\b',
	f: '\f',
	'\\': '\\',
	'"': '"',
};

/** Returns the string for the text between quotes at this position. */
export function unescaped(text: string, location: TextLocation): string {
	return text.replace(/\\(?:u([0-9a-fA-F]{4})|(.?))/gs, (written, code, letter, offset: number) => {
		if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
		const meant = Object.hasOwn(escapes, letter) ? escapes[letter] : undefined;
		if (meant !== undefined) return meant;
		const expected =
			letter === 'u' ? 'four hexadecimal digits after \\u' : 'an escape \\t, \\r, \\n, \\b, \\f, \\\\, \\" or \\u';
		throw new MalformedText(locationWithin(text.slice(0, offset), location), expected, written);
	});
}

/** Returns the position after a text that begins after the quote at this position. */
function locationWithin(text: string, { line, column }: TextLocation): TextLocation {
	const lines = text.split('\n');
	const last = [...lines.at(-1)!].length;
	return { line: line + lines.length - 1, column: lines.length === 1 ? column + 1 + last : 1 + last };
}
