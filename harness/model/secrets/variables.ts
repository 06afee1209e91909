import { shareAcrossCopies } from '../support/copies.ts';
import { UsageError } from '../support/errors.ts';
import { addSecret, variableNamed } from './known-secrets.ts';
import { isSecretName } from './rules.ts';

/** `$$`, `${name}` or `$NAME`. Without braces a name is in upper case, so that `$ref` and `$5` are plain text. */
const reference = /\$(?:\$|\{([A-Za-z_]\w*)\}|([A-Z_][A-Z\d_]*)(?!\w))/g;

/**
 * Replaces `$NAME` and `${NAME}` with the value of the environment variable, and `$$` with a dollar sign. The values are masked
 * from then on. Throws a `UsageError` for a variable that is not set or empty.
 *
 * @param user what contains the text, for the error: ``the hint `header Authorization` ``
 */
export function expandVariables(text: string, user: string): string {
	return text.replaceAll(reference, (_, braced?: string, bare?: string) => {
		const name = braced ?? bare;
		return name === undefined ? '$' : readVariable(name, user);
	});
}

/** Whether `expandVariables` would read a variable. */
export function hasVariables(text: string): boolean {
	return [...text.matchAll(reference)].some(([match]) => match !== '$$');
}

/**
 * Replaces `${NAME}` in a word of a command, but only for the names of secrets: other references belong to the program's shell.
 * Throws a `UsageError` for a variable that is not set.
 *
 * @param own the program's own variables, which take precedence
 */
export function expandSecrets(word: string, own: Readonly<Record<string, string>> = {}): string {
	return word.replaceAll(/\$\{([A-Za-z_]\w*)\}/g, (match, name: string) =>
		isSecretName(name) ? (own[name] ?? readVariable(name, 'this test')) : match,
	);
}

/** A test refers to an environment variable that is not set. */
export class MissingVariableError extends UsageError {}
shareAcrossCopies(MissingVariableError, 'MissingVariableError');

function readVariable(name: string, user: string): string {
	const value = variableNamed(name);
	if (value === undefined)
		throw new MissingVariableError(
			`Expected the environment variable ${name}, which ${user} needs. Set it: \`export ${name}=…\``,
		);
	addSecret(name, value);
	return value;
}
