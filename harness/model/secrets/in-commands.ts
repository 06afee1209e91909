import { quoted, splitCommandLine } from '../support/command-line.ts';
import { type ReplaceSecret, replaceSecretsInHints } from './in-hints.ts';
import {
	addSecretsOfEnvironment,
	addSecretVariables,
	knownSecrets,
	moveToEnvironment,
	secretNameFor,
} from './known-secrets.ts';
import { isPublicValue, isSecretName, urlPassword } from './rules.ts';

/**
 * Replaces the secrets in a command line with references, and moves them to the environment:
 * `API_TOKEN=abc ./shop` becomes `API_TOKEN=${API_TOKEN} ./shop`. The result is safe to record, and the same when it is passed again.
 */
export function commandWithoutSecrets(command: string): string {
	const words = splitCommandLine(command);
	const safe = wordsWithoutSecrets(words);
	return safe.every((word, i) => word === words[i]) ? command : safe.map(quotedIfNeeded).join(' ');
}

/** References need no quotes, because Faultline splits the command, not a shell. */
function quotedIfNeeded(word: string): string {
	const plain = word.replaceAll(/\$\{\w+\}/g, 'x');
	return quoted(plain) === plain ? word : quoted(word);
}

/** `commandWithoutSecrets` for the words of a command. */
function wordsWithoutSecrets(words: readonly string[]): readonly string[] {
	addSecretsOfEnvironment();
	const programIndex = words.findIndex((word) => !assignment.test(word));
	const named = words.map((word, i) => hideNamed(word, words[i - 1] ?? '', i < programIndex, moveToEnvironment));
	// The program's own name is never a secret.
	return named.map((word, i) => (i === programIndex ? word : hideKnownSecrets(word)));
}

/** `commandWithoutSecrets` for Faultline's own arguments, where the value of `--hints` has a syntax of its own. */
export function argumentsWithoutSecrets(words: readonly string[]): readonly string[] {
	const withSafeHints = words.map((word, i) => {
		if (words[i - 1] === '--hints') return replaceSecretsInHints(word, moveToEnvironment);
		return word.replace(/(?<=^--hints=).*/s, (hints) => replaceSecretsInHints(hints, moveToEnvironment));
	});
	return wordsWithoutSecrets(withSafeHints);
}

/** `commandWithoutSecrets` for the value of one option, which is not split into words. */
export function valueWithoutSecrets(value: string): string {
	addSecretsOfEnvironment();
	return hideKnownSecrets(hideNamed(value, '', false, moveToEnvironment));
}

/** Masks the secrets in a command that is never recorded, such as that of a Compose service. */
export function addCommandSecrets(words: readonly string[], isSecret: (value: string) => boolean): void {
	const add: ReplaceSecret = (name, value) => {
		addSecretVariables({ [name]: value }, (_, one) => isSecret(one));
		return value;
	};
	for (const [i, word] of words.entries()) hideNamed(word, words[i - 1] ?? '', false, add);
}

const assignment = /^([A-Za-z_]\w*)=(.*)$/s;
/** `NAME=value`, `--name=value` or `--name value`, inside a word such as the script of `sh -c`. */
const setting = /(?<![\w.-])([\w.-]+=|--[\w.-]+ +)(?:"([^"]*)"|'([^']*)'|([^\s"';&|]+))/g;

function hideNamed(word: string, previous: string, isVariable: boolean, replace: ReplaceSecret): string {
	const hide = (label: string, value: string): string =>
		isLiteral(value) ? replace(variableFor(label), value) : value;
	if (/^--[\w.-]+$/.test(previous) && isSecretName(previous) && !word.startsWith('-')) return hide(previous, word);
	const [, name = '', value = ''] = /^([\w.-]+)=(.*)$/s.exec(word) ?? [];
	if (isSecretName(name) && (isVariable || name.startsWith('-') || !/\s/.test(value)))
		return `${name}=${hide(name, value)}`;
	return word
		.replaceAll(urlPassword, (password) => hide('password', password))
		.replaceAll(setting, (match, left: string, double?: string, single?: string, plain?: string) => {
			const label = left.replace(/[= ]+$/, '');
			const inner = double ?? single ?? plain ?? '';
			const right = match.slice(left.length);
			if (isSecretName(label) && !inner.startsWith('-')) return left + right.replace(inner, () => hide(label, inner));
			// `URL=db?password=abc`
			return left + hideNamed(right, '', false, replace);
		});
}

/** Whether a value is neither public, nor already masked, nor a reference. */
function isLiteral(value: string): boolean {
	return !isPublicValue(value) && !/^\*+$|^\$\(|^\$[A-Za-z_]\w*$|\$\{\w+\}/.test(value);
}

function variableFor(label: string): string {
	return /^[A-Z_][A-Z\d_]*$/.test(label) ? label : secretNameFor(label);
}

/** Replaces a secret that is known from another place, and is a whole argument or value. */
export function hideKnownSecrets(word: string): string {
	const { names } = knownSecrets();
	return word.replaceAll(/[^\s="']+=*(?![^\s"'])/g, (value) => {
		const name = names.get(value);
		// An ordinary word may also be the name of a file or a subcommand.
		if (name === undefined || value.length < 6 || /^[a-z]{1,8}$/.test(value) || isPublicValue(value)) return value;
		return moveToEnvironment(isSecretName(name) ? name : secretNameFor(name), value);
	});
}
