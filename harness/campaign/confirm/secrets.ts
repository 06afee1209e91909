import { maskCredentials } from '../../controller/secrets/mask-trace.ts';
import { hasSecrets, maskText } from '../../model/index.ts';
import { knownSecrets } from '../../model/secrets/known-secrets.ts';
import type { Pieces } from './script.ts';

/** Replaces the secrets in a script by environment variables, and notices those that cannot be replaced. */
export class ScriptSecrets {
	/** The variables that the script needs, with their values. */
	readonly variables: Record<string, string> = {};
	/** Whether a secret remains: in a file, in an encoded form, or in a header whose value Faultline does not know. */
	hasLeak = false;

	hide(text: string): Pieces {
		let pieces: Pieces = [text];
		// One secret may contain another.
		const secrets = [...knownSecrets().names].sort(([a], [b]) => b.length - a.length);
		for (const [value, name] of maskText(text) === text ? [] : secrets) {
			if (!pieces.some((piece) => typeof piece === 'string' && piece.includes(value))) continue;
			this.variables[name] = value;
			pieces = pieces.flatMap((piece) => (typeof piece === 'string' ? split(piece, value, name) : [piece]));
		}
		const rest = pieces.map((piece) => (typeof piece === 'string' ? piece : `\${SECRET}`)).join('');
		this.hasLeak ||= maskText(rest) !== rest || maskCredentials(rest) !== rest;
		return pieces;
	}

	inspectFile(bytes: Buffer): void {
		if (this.hasLeak || !hasSecrets()) return;
		this.hasLeak = (['latin1', 'utf8'] as const).some((encoding) => {
			const text = bytes.toString(encoding);
			return maskText(text) !== text;
		});
	}
}

function split(text: string, value: string, secret: string): Pieces {
	return text
		.split(value)
		.flatMap((part, index) => (index === 0 ? [part] : [{ secret }, part]))
		.filter((piece) => piece !== '');
}
