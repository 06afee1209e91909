import type { Anomaly } from './verdict.ts';

/** The name of an anomaly and its description, which does not repeat the name. */
export interface TitledAnomaly {
	/** `Stale read` */
	readonly title: string;
	/** `client 3 read 5 from x, …` */
	readonly text: string;
	/** The name in the literature, if it differs: `G-single` for `Read skew`. */
	readonly code: string | null;
}

/** Splits a text into its first sentence and the rest, which may be empty. */
export function splitSentence(text: string): readonly [first: string, rest: string] {
	const [, first = text, rest = ''] = /^(.*?\.) ([A-Zn].*)$/s.exec(text) ?? [];
	return [first, rest];
}

/** Names of anomalies whose messages do not begin with one. */
const titles: ReadonlyMap<string, string> = new Map([
	['nonlinearizable', 'Not linearizable'],
	['internal', 'Inconsistent transaction'],
	['G1a', 'Aborted read'],
	['G1b', 'Intermediate read'],
]);

/** Separates the name of an anomaly from its description. Some messages begin with the name: `Stale read: client 3 …`. */
export function titledAnomaly({
	type,
	kind = type,
	message,
}: Pick<Anomaly, 'type' | 'kind' | 'message'>): TitledAnomaly {
	const [, own, text = message] = /^(?!Key )([A-Z][a-z]+(?: [a-z]+){0,2}): (.*)$/s.exec(message) ?? [];
	const words = kind.replaceAll('-', ' ');
	const title = own ?? titles.get(kind) ?? `${words.charAt(0).toUpperCase()}${words.slice(1)}`;
	const isCode = /^(?:G\d|G-|AC\d)/.test(kind);
	return { title, text, code: isCode && title !== words ? kind : null };
}
