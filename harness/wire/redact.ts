import { maskText } from '../model/secrets/mask-text.ts';
import { isSecretName, urlPassword } from '../model/secrets/rules.ts';

/** Replaces a value that may be a secret. */
export const hidden = '***';

/** The maximum length of a request or a response, in characters. */
const lengthMax = 600;
/** These keys identify data. */
const publicKey = /^((idempotency|primary|foreign|cache|sort|partition|lock)[_-]?)?key$/i;

/** Whether a field, a column or a key has the name of a password or a token. */
export function namesSecret(name: string): boolean {
	if (publicKey.test(name)) return false;
	return (
		isSecretName(name) ||
		/^(jwt|identified|authorization|cookie|sid|otp|pin|salt|signature)$|^sess(ion)?([_-]?id)?$/i.test(name)
	);
}

/** Whether any word of a text `namesSecret`. */
export function mentionsSecret(text: string): boolean {
	return (text.match(/[A-Za-z_]\w{0,63}/g) ?? []).some(namesSecret);
}

/** Prepares a text for reports: one line of limited length, without known secrets and without values that look like secrets. */
export function forDisplay(text: string): string {
	const line = maskText(text.slice(0, 4 * lengthMax))
		.replace(/\s+/g, ' ')
		.replace(/(\\?"([\w.-]{1,64})\\?" ?: ?)(\\"[^"]*"?|"(?:[^"\\]|\\.)*"?|\[[^\]]*\]?|\d+)/g, (field, start, name) =>
			namesSecret(name) ? `${start}"${hidden}"` : field,
		)
		.replace(/(?<=^|[?&; ])([\w.[\]%-]{1,64})=[^&; ]+/g, (field, name) =>
			mentionsSecret(name) ? `${name}=${hidden}` : field,
		)
		.replace(urlPassword, hidden)
		.replace(/\beyJ[\w-]{8,}\.[\w.-]+|(?<=\b(Bearer|Basic) )[\w.~+/=-]{8,}|\*{4,}/g, hidden)
		.replace(/\w{32,}/g, (word) => (/\d/.test(word) ? `${word.slice(0, 6)}…` : word))
		.replace(/[\p{Cc}\p{Cf}]/gu, '\uFFFD')
		.trim();
	return line.length <= lengthMax && text.length <= 4 * lengthMax ? line : `${line.slice(0, lengthMax - 1)}…`;
}
