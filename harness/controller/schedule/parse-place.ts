import { type FaultPlace, placeCalls, placePhases } from '../../model/fault/place.ts';
import { didYouMean } from '../../model/index.ts';

/** Parses a quoted place such as `"serving write wal/N.log"`. Returns what is wrong if it is not one. */
export function parsePlace(quoted: string): FaultPlace | string {
	const [, phaseWord = '', callWord = '', target] = /^\s*(\S+) +(\S+) (.+)$/s.exec(unquote(quoted)) ?? [];
	if (target === undefined)
		return `expected a phase, a call and a target, like "serving write journal", got \`${quoted}\`.`;
	const phase = placePhases.find((one) => one === phaseWord);
	if (phase === undefined) return `expected a phase, got \`${phaseWord}\`.${didYouMean(phaseWord, placePhases)}`;
	const call = placeCalls.find((one) => one === callWord);
	if (call === undefined) return `expected a call, got \`${callWord}\`.${didYouMean(callWord, placeCalls)}`;
	return { phase, call, target };
}

function unquote(quoted: string): string {
	try {
		return JSON.parse(quoted);
	} catch {
		// A backslash that begins no escape sequence stands for itself.
		return quoted.slice(1, -1);
	}
}
