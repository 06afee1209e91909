import type { Output } from '../print/output.ts';
import { withProgress } from '../print/progress.ts';
import { interruptible } from './interrupt.ts';

/** Runs a task that Ctrl-C aborts, and displays its name. */
export function runShown<T>(output: Output, name: string, task: (signal: AbortSignal) => Promise<T>): Promise<T> {
	return withProgress(output, name, () => interruptible(output.note, task));
}
