/** A string or a number in JSON text. */
const token = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
const largeInteger = /^-?\d{16,}$/;
/** Integers with fewer digits are safe. */
const longNumber = 16;

/**
 * Converts integers in JSON that JavaScript cannot represent to strings. Nodes generate 64-bit ids, and two ids that
 * differ only in the last digits must remain different.
 *
 * @param mark is written before the digits, for `unquoteLargeIntegers`
 */
export function quoteLargeIntegers(json: string, mark = ''): string {
	if (!hasLongNumber(json)) return json;
	return json.replace(token, (text) =>
		largeInteger.test(text) && !Number.isSafeInteger(Number(text)) ? `"${mark}${text}"` : text,
	);
}

/** Converts marked strings in JSON back to integers. */
export function unquoteLargeIntegers(json: string, mark: string): string {
	return json.includes(mark) ? json.replaceAll(new RegExp(`"${mark}(-?\\d+)"`, 'g'), '$1') : json;
}

/** Whether there are 16 digits in a row. One of them is at a multiple of 16, so this looks at few characters. */
function hasLongNumber(json: string): boolean {
	for (let at = 0; at < json.length; at += longNumber) {
		if (isDigit(json, at) && digitsAround(json, at) >= longNumber) return true;
	}
	return false;
}

function digitsAround(json: string, at: number): number {
	let first = at;
	let last = at;
	while (isDigit(json, first - 1)) first--;
	while (isDigit(json, last + 1)) last++;
	return last - first + 1;
}

function isDigit(json: string, at: number): boolean {
	const code = json.charCodeAt(at);
	return code >= 48 && code <= 57;
}
