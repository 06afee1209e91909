import type { Tracee } from '../kernel/tracee.ts';
import type { AddressRange } from './program-code.ts';

/** `mov r14, rdx; mov rsp, [rbx]` in `gogo` (runtime/asm_amd64.s), since Go 1.17. */
const loadsStack = Buffer.from('4989d6488b23', 'hex');
const chunkSize = 1 << 19;

/**
 * Returns the address at which Go's scheduler has just switched to the stack of a goroutine. No watchpoint on the scheduler's stack can
 * follow a thread there.
 *
 * @param ranges the executable is the first of them
 */
export function findGoroutineSwitch(tracee: Tracee, [executable]: readonly AddressRange[]): number | undefined {
	if (executable === undefined) return undefined;
	for (let from = executable.start; from < executable.end; from += chunkSize) {
		const at = tracee.read(from, Math.min(chunkSize + loadsStack.length, executable.end - from)).indexOf(loadsStack);
		if (at !== -1) return from + at + loadsStack.length;
	}
	return undefined;
}
