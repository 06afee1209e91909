import type { KernelProblem } from '../encoding/problem.ts';
import type { Checkpoint } from '../kernel/kernel.ts';

/** The proof that a part is not linearizable. */
export interface Refutation {
	readonly problem: KernelProblem;
	/** The rank of an operation whose return no order can explain. */
	readonly failing: number;
	/**
	 * Some layers before the failing return, the latest first. Each has all configurations that were possible there.
	 * Empty if their states are unknown.
	 */
	readonly checkpoints: readonly Checkpoint[];
}
