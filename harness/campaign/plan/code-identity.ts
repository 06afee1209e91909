import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { bundleForComparison } from '../../runtimes/shared/host/user-code.ts';

/**
 * Hashes one of Faultline's programs, excluding packages. This detects changes to the code in a checkout, where the version stays the same.
 *
 * A built program names its chunks by their hashes, so its own text is enough. That is also used if a source cannot be bundled.
 */
export async function codeIdentity(entry: string): Promise<string> {
	const ownText = (): string => readFileSync(entry, 'utf8');
	const code = entry.endsWith('.ts') ? await bundleForComparison(entry).catch(ownText) : ownText();
	return createHash('sha256').update(code).digest('hex');
}
