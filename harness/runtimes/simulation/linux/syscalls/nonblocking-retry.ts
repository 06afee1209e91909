import { passthrough, type SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { WakeupCounter } from '../process/wakeup-counter.ts';
import type { ProgramState } from '../program/program-state.ts';

export interface NonblockingRetry {
	/** Whether the syscall may wait at all. */
	readonly isWaiting: boolean;
	/** Changes the arguments such that the kernel returns at once. They are restored later. */
	change(): void;
	/** Whether the original call would have waited. */
	wouldBlock(result: number): boolean;
	/** How long it waits at most, and the result then. */
	readonly limit?: { readonly nanos: number; readonly result: number } | undefined;
	/** Whether others may continue when it succeeds. */
	readonly wakesOthers?: boolean;
}

/**
 * Lets the kernel execute a blocking syscall in non-blocking mode. If it would block, the thread waits until `wakeups` changes, and then
 * retries.
 */
export function retryUntilReady(
	program: ProgramState,
	thread: Thread,
	wakeups: WakeupCounter,
	call: NonblockingRetry,
): SyscallOutcome {
	if (!call.isWaiting) return call.wakesOthers ? () => wakeups.happened() : passthrough;
	const { limit } = call;
	const until = limit === undefined ? Number.POSITIVE_INFINITY : program.deadline(thread, limit.nanos);
	thread.changed ??= thread.tracee.save();
	call.change();
	thread.tracee.store();
	return (result) => {
		if (!call.wouldBlock(result)) {
			if (call.wakesOthers) wakeups.happened();
			return undefined;
		}
		if (limit !== undefined && program.now >= until) return limit.result;
		const { count } = wakeups;
		// The retry keeps the original deadline.
		if (limit !== undefined) thread.deadline = until;
		return program.block(thread, { until, isReady: () => wakeups.count !== count });
	};
}
