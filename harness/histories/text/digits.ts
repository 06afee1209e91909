const ZERO = 0x30;
const NINE = 0x39;

/** A double represents every integer with this number of digits exactly. */
export const exactDigits = 15;

export function isDigit(byte: number): boolean {
	return byte >= ZERO && byte <= NINE;
}
