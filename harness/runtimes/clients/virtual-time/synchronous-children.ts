import childProcess from 'node:child_process';
import { withRdtsc } from '../../shared/linux-abi/libc.ts';
import type { Replacements } from './replacements.ts';

/**
 * Lets a script run a tool of the host and wait for it, which takes no virtual time. During a simulation of Linux programs,
 * the tool would otherwise inherit the trap of `rdtsc`, and end with SIGSEGV.
 */
export function allowSynchronousChildren(replacements: Replacements): void {
	const target: object = childProcess;
	for (const name of ['spawnSync', 'execSync', 'execFileSync']) {
		replacements.replaceMethod(
			target as Record<string, () => unknown>,
			name,
			(original) =>
				new Proxy(original, { apply: (run, self, args) => withRdtsc(() => Reflect.apply(run, self, args)) }),
		);
	}
}
