import { hintPatterns, splitHints } from '../support/hint-lines.ts';
import { addSecret, secretNameFor } from './known-secrets.ts';
import { isPublicValue, isSecretHeader, isSecretName, urlPassword } from './rules.ts';
import { hasVariables } from './variables.ts';

/** Returns the text that replaces a secret. `name` is a suggested variable name. */
export type ReplaceSecret = (name: string, value: string) => string;

/**
 * Replaces literal secrets in hints: header values, the values of fields and parameters with a secret's name, and
 * passwords in URLs. Secrets in mistyped hints and in comments are not needed to run, so they become `…`.
 */
export function replaceSecretsInHints(hints: string, replace: ReplaceSecret): string {
	const safe = (line: string): string =>
		Object.values(hintPatterns).some((form) => form.test(line))
			? replaceInLine(line, replace)
			: shortenMistypedHint(line);
	let done = '';
	let rest = hints.replaceAll(/(?<=(?:^|[\n;])\s*#+ *)[^\s#;][^\n;]*/g, (comment) => replaceInLine(comment, () => '…'));
	for (const line of splitHints(rest)) {
		const at = rest.indexOf(line);
		done = done + rest.slice(0, at) + safe(line);
		rest = rest.slice(at + line.length);
	}
	return done + rest;
}

/**
 * Keeps the plain words at the start of a line that is not a valid hint, and replaces what may be a secret:
 * `header Authorization …`. That is everything after `:`, `=` or the name of a header or a secret, and from the first
 * word that is not plain.
 */
export function shortenMistypedHint(line: string): string {
	let kept = '';
	let previous = '';
	for (const { 0: word, index } of line.matchAll(/[^\s:=]+/g)) {
		if (!plainWord.test(word)) break;
		kept = line.slice(0, index + word.length);
		const isName = isSecretName(word.replace('}', '')) || credential.test(word) || /^(headers?|-H)$/i.test(previous);
		if (isName || /^\s*[:=]/.test(line.slice(kept.length))) break;
		previous = word;
	}
	return /^[\s:=]*$/.test(line.slice(kept.length)) ? line : `${kept}${line[kept.length] === ':' ? ':' : ''} …`.trim();
}

const plainWord = /^[-{/]*[A-Za-z][a-z]{0,14}([-_./]([A-Za-z][a-z]{0,14}|[A-Z]{2,4}))*\}?$/;
const credential = /^(authorization|cookie|bearer|basic|x-.+)$/i;

/** Registers the literal secrets in hints for masking. Returns the hints with references in their place. */
export function addHintSecrets(hints: string): string {
	return replaceSecretsInHints(hints, (name, value) => `\${${addSecret(name, value)}}`);
}

function replaceInLine(line: string, replace: ReplaceSecret): string {
	const hide = (label: string, value: string): string =>
		hasVariables(value) || isPublicValue(value) ? value : replace(secretNameFor(label), value.replaceAll('$$', '$'));
	const [, start, header = '', token = ''] =
		/^(header ([\w-]+): *(?:(?:bearer|basic|token) +)?)(.+)$/i.exec(line) ?? [];
	if (start !== undefined) return isSecretHeader(header) ? start + hide(header, token) : line;
	const [, left, field = '', quote = '', value = ''] =
		/^((?:[\w-]+\.)?\{?([\w-]+)\}? *= *)("?)(.+)\3$/.exec(line) ?? [];
	// `Authorization = Bearer …` is a mistyped header.
	const isSecret = isSecretName(field) || credential.test(field) || /^bearer /i.test(value);
	if (left !== undefined && isSecret && isText(quote + value + quote)) {
		const text = quote === '' || hasVariables(value) ? value : String(JSON.parse(`"${value}"`));
		const hidden = hide(field, text);
		return hidden === text ? line : left + quote + hidden + quote;
	}
	return line
		.replaceAll(/(?<="([\w-]+)": *")[^"\\]+(?=")/g, (inner, name: string) =>
			isSecretName(name) ? hide(name, inner) : inner,
		)
		.replaceAll(urlPassword, (password) => hide('password', password));
}

/** Whether the value of a hint is a string. A variable cannot replace a number or an object. */
function isText(value: string): boolean {
	try {
		return typeof JSON.parse(value) === 'string';
	} catch {
		return !value.startsWith('"');
	}
}
