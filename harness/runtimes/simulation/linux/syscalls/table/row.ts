import type { ErrnoName } from '../../../../shared/linux-abi/errno.ts';
import { type SyscallName, type Words, words } from '../../../../shared/linux-abi/syscall-numbers.ts';

/** What the simulation does with some syscalls. */
export interface SyscallRow {
	readonly names: readonly SyscallName[];
	readonly support: 'simulated' | 'passed' | 'partial' | 'refused';
	/** Who answers the syscall: its handler, the kernel without a stop, a fixed error, or nobody, which ends the run. */
	readonly answer: 'handler' | 'kernel' | ErrnoName | 'end';
	/** Whole sentences in Markdown: the limit of a partial syscall, the reason for a refusal, or a remark. */
	readonly note: string;
	/** Set if verdicts do not list the refusal, because it makes no difference to a program. */
	readonly isQuiet?: true;
}

/** A section of the table, and of `docs/syscalls.md`. */
export interface Family {
	readonly title: string;
	readonly rows: readonly SyscallRow[];
}

/** Names of syscalls, separated by spaces. A misspelled name is a type error. */
type Names<Text extends string> = Text & ([Words<Text>] extends [SyscallName] ? unknown : never);

function row(names: string, support: SyscallRow['support'], answer: SyscallRow['answer'], note: string): SyscallRow {
	return { names: words([names]) as readonly SyscallName[], support, answer, note };
}

/** A handler makes these syscalls behave as on Linux. It may let the kernel do a part of the work. */
export function simulated<Text extends string>(names: Names<Text>, remark = ''): SyscallRow {
	return row(names, 'simulated', 'handler', remark);
}

/** Like `simulated`, with a limit. */
export function partial<Text extends string>(names: Names<Text>, limit: string): SyscallRow {
	return row(names, 'partial', 'handler', limit);
}

/** The kernel executes these syscalls without a stop. They must never block, and their results must be deterministic. */
export function passed<Text extends string>(names: Names<Text>, remark = ''): SyscallRow {
	return row(names, 'passed', 'kernel', remark);
}

/** Like `passed`, with a limit. */
export function partlyPassed<Text extends string>(names: Names<Text>, limit: string): SyscallRow {
	return row(names, 'partial', 'kernel', limit);
}

/** These syscalls fail with an error that programs expect, and the verdict lists them. */
export function refused<Text extends string>(names: Names<Text>, error: ErrnoName, reason: string): SyscallRow {
	return row(names, 'refused', error, reason);
}

/** These syscalls end the run with an error, because programs have no fallback for them. */
export function endsRun<Text extends string>(names: Names<Text>, reason: string): SyscallRow {
	return row(names, 'refused', 'end', reason);
}

/** Verdicts do not list this refusal. */
export function quietly(refusal: SyscallRow): SyscallRow {
	return { ...refusal, isQuiet: true };
}
