import { triggerCalls } from '../../../model/fault/fault-point.ts';
import { type NodeId, UsageError } from '../../../model/index.ts';

export interface Token {
	readonly kind: 'word' | 'duration' | 'count' | 'quoted' | 'pattern' | 'mark' | 'end';
	/** The original text. */
	readonly text: string;
	/** The offset in the schedule, and the offset after the last character. */
	readonly start: number;
	readonly end: number;
}

type Patterns = readonly (readonly [Token['kind'] | 'blank', RegExp])[];

/** What follows the verb of a trigger: `/a regular expression/`, or a word that may contain dots and slashes. */
const triggerPattern = new RegExp(
	String.raw`(?<=\bwhen[ \t]+(?:(?:a|any|the)[ \t]+)?\S+[ \t]+(?:${Object.keys(triggerCalls).join('|')})[ \t]+)(?:/(?:[^/\\\n]|\\.)+/(?=[ \t]*:)|[^\s:;"]+)`,
	'y',
);

const patterns: Patterns = [
	['blank', /[ \t\r]+|#[^\n]*/y],
	['duration', /\d+(?:\.\d+)?(?:ms|s|m)\b/y],
	['count', /\d+(?=[ \t]+times?\b)/y],
	['quoted', /"(?:[^"\\\n]|\\.)*"/y],
	['word', /[A-Za-z_]\w*(?:-\w+)*/y],
	['mark', /->|[;\n:,+]/y],
];

/**
 * Splits a schedule into words, followed by an `end`. `#` begins a comment. Throws a `UsageError`.
 *
 * @param nodes names that may contain characters that other words cannot have: `api.v2`, `2nd`
 */
export function tokensOf(schedule: string, nodes: readonly NodeId[] = []): readonly Token[] {
	const named = nodes.length === 0 ? patterns : [['word', patternOf(nodes)] as const, ...patterns];
	const tokens: Token[] = [];
	let start = 0;
	while (start < schedule.length) {
		const [kind, end] = matchAt(schedule, start, [['pattern', triggerPattern], ...named]);
		if (kind !== 'blank') tokens.push({ kind, text: schedule.slice(start, end), start, end });
		start = end;
	}
	return [...tokens, { kind: 'end', text: '', start, end: start }];
}

/** `line 2, column 5`, both counted from 1. */
export function positionIn(schedule: string, offset: number): string {
	const before = schedule.slice(0, offset).split('\n');
	return `line ${before.length}, column ${before.at(-1)!.length + 1}`;
}

/** The longest name first, because another one may begin like it. */
function patternOf(nodes: readonly NodeId[]): RegExp {
	const names = nodes.toSorted((a, b) => b.length - a.length).map((name) => name.replaceAll('.', '\\.'));
	return new RegExp(`(?:${names.join('|')})(?![\\w.]|-\\w)`, 'y');
}

function matchAt(schedule: string, start: number, patterns: Patterns): readonly [Token['kind'] | 'blank', number] {
	for (const [kind, pattern] of patterns) {
		pattern.lastIndex = start;
		if (pattern.test(schedule)) return [kind, pattern.lastIndex];
	}
	if (schedule[start] === '"')
		throw new UsageError(`Invalid schedule at ${positionIn(schedule, start)}: expected a closing \`"\` on this line`);
	const what = /^\d/.test(schedule.slice(start))
		? 'a time like 500ms, 5s or 2m'
		: 'a word, a time, or one of ; : , + ->';
	const got = schedule.slice(start).match(/^\S+/)?.[0] ?? '';
	throw new UsageError(`Invalid schedule at ${positionIn(schedule, start)}: expected ${what}, got \`${got}\``);
}
