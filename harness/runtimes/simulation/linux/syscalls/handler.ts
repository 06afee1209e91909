import type { SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';

/** Handles a syscall, in which the thread is stopped. */
export type Handler = (program: ProgramState, thread: Thread) => SyscallOutcome;
/** By the number of the syscall. */
export type Handlers = Readonly<Record<number, Handler>>;
