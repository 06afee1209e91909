import type { ProcessorIdentity } from '../../../model/index.ts';
import { hostProcessor } from '../../../runtimes/shared/host/processor.ts';

/**
 * Compares the CPU on which threads have stalled at breakpoints with the host's. Returns `the CPU has changed (without avx2)`, or undefined
 * if they are the same.
 */
export function processorChange(
	before: ProcessorIdentity | undefined,
	now: ProcessorIdentity | undefined = before && hostProcessor(),
): string | undefined {
	if (before === undefined || now === undefined) return undefined;
	const lost = before.features.filter((name) => !now.features.includes(name));
	const gained = now.features.filter((name) => !before.features.includes(name));
	const differences = [
		now.model !== before.model && `${now.model} instead of ${before.model}`,
		lost.length > 0 && `without ${lost.join(', ')}`,
		gained.length > 0 && `with ${gained.join(', ')}`,
	].filter(Boolean);
	return differences.length === 0
		? undefined
		: `the CPU has changed (${differences.join('; ')}), so threads may stall at other instructions`;
}
