import {
	type FaultPoint,
	faultPointCalls,
	faultPointPhases,
	type TriggerVerb,
} from '../../../model/fault/fault-point.ts';
import { didYouMean } from '../../../model/index.ts';

/** Parses a quoted fault point such as `"serving write wal/N.log"`. Returns what is wrong if it is not one. */
export function parseFaultPoint(quoted: string): FaultPoint | string {
	const [, phaseWord = '', callWord = '', target] = /^\s*(\S+) +(\S+) (.+)$/s.exec(unquote(quoted)) ?? [];
	if (target === undefined)
		return `expected a phase, a call and a target, like "serving write journal", got \`${quoted}\`.`;
	const phase = faultPointPhases.find((one) => one === phaseWord);
	if (phase === undefined) return `expected a phase, got \`${phaseWord}\`.${didYouMean(phaseWord, faultPointPhases)}`;
	const call = faultPointCalls.find((one) => one === callWord);
	if (call === undefined) return `expected a call, got \`${callWord}\`.${didYouMean(callWord, faultPointCalls)}`;
	return { phase, call, target };
}

/**
 * Returns the regular expression for the pattern of a trigger. A text may be anywhere in a line or a message, and is the
 * end of a file's path. Throws a `SyntaxError`.
 */
export function parsePattern(verb: TriggerVerb, written: string): string {
	if (/^\/.+\/$/.test(written)) return new RegExp(written.slice(1, -1)).source;
	const text = (written.startsWith('"') ? unquote(written) : written).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
	return verb === 'logs' || verb === 'sends' ? text : `(^|/)${text}$`;
}

function unquote(quoted: string): string {
	try {
		return JSON.parse(quoted);
	} catch {
		// A backslash that begins no escape sequence stands for itself.
		return quoted.slice(1, -1);
	}
}
