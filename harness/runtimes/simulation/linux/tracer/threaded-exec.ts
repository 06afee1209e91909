import { syscall } from '../../../shared/linux-abi/libc.ts';
import { PTRACE_CONT } from '../../../shared/linux-abi/ptrace.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { Tracee } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';

const WNOHANG = 1;

/** Whether the kernel is about to run `execve` for a process with several threads. */
export function isInThreadedExec({ call: number, finish, process }: Thread): boolean {
	return (number === call.execve || number === call.execveat) && finish !== undefined && process.threads.size > 1;
}

/**
 * Waits for the next stop of such a thread. If `execve` succeeds, the kernel kills all other threads and waits until the tracer has reaped
 * them. The caller then takes the TID of the first thread, whose end is never reported (ptrace(2), "execve(2) under ptrace").
 */
export function waitForThreadedExec(program: ProgramState, thread: Thread): number {
	const { tracee, process } = thread;
	const others = [...process.threads.values()].filter((other) => other !== thread);
	const first = others.find((other) => other.tracee.tid === process.pid);
	const asFirst = new Tracee(process.pid);
	for (;;) {
		const status = tracee.wait(WNOHANG);
		if (status !== undefined) return status;
		const statusAsFirst = first === undefined ? undefined : asFirst.wait(WNOHANG);
		if (first !== undefined && statusAsFirst !== undefined) {
			program.removeThread(first);
			takePid(program, thread);
			return statusAsFirst;
		}
		for (const other of others) if (other !== first) reap(program, other);
		syscall(call.sched_yield);
	}
}

function reap(program: ProgramState, thread: Thread): void {
	const status = thread.tracee.wait(WNOHANG);
	if (status === undefined) return;
	if ((status & 0x7f) === 0x7f) thread.tracee.resume(PTRACE_CONT, 0);
	else program.removeThread(thread);
}

function takePid(program: ProgramState, thread: Thread): void {
	const { tracee, process } = thread;
	for (const threads of [program.threads, process.threads]) {
		threads.delete(tracee.tid);
		threads.set(process.pid, thread);
	}
	tracee.tid = process.pid;
}
