import { ptrace, status } from '../../../shared/linux-abi/libc.ts';
import {
	PTRACE_GET_SYSCALL_INFO,
	PTRACE_SYSCALL,
	PTRACE_SYSCALL_INFO_ENTRY,
} from '../../../shared/linux-abi/ptrace.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { SyscallListener } from '../../../shared/syscall-log.ts';
import { type ClockPage, upNanos } from '../clock/clock-page.ts';
import { restarts } from '../kernel/errors.ts';
import { Tracee } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import { type CallFormatter, formatCall } from './format-call.ts';

/** What `waitpid` reports at the entry and at the exit of a syscall. */
const syscallStop = 0x857f;

interface LoggedThread {
	/** The logger has its own copy of the registers, so it cannot disturb the handlers. */
	readonly tracee: Tracee;
	readonly pid: number;
	readonly tid: number;
	current?: { readonly program: string; readonly returnAddress: number; readonly format: CallFormatter } | undefined;
}

/**
 * Reports all syscalls of a program, including those that the seccomp filter lets pass. Threads then stop at the entry and the exit of each
 * syscall. The scheduler never sees these extra stops, so the run is the same as without the log.
 */
export class SyscallLogger {
	readonly #node: string;
	readonly #clock: ClockPage;
	readonly #listener: SyscallListener;
	readonly #threads = new WeakMap<Thread, LoggedThread>();

	constructor(node: string, clock: ClockPage, listener: SyscallListener) {
		this.#node = node;
		this.#clock = clock;
		this.#listener = listener;
	}

	/**
	 * Waits for the next stop that the thread would also have without the log. The thread must have been resumed with `PTRACE_SYSCALL`.
	 *
	 * @param request how it would have been resumed without the log
	 */
	skipExtraStops(thread: Thread, request: number, wait: () => number | undefined): number | undefined {
		for (;;) {
			const stop = wait();
			if (stop !== syscallStop) return stop;
			ptrace(PTRACE_GET_SYSCALL_INFO, thread.tracee.tid, 1, status.address);
			if (status.bytes[0] === PTRACE_SYSCALL_INFO_ENTRY) this.#entered(thread);
			else if (request === PTRACE_SYSCALL) return stop;
			else this.returned(thread);
			thread.tracee.resume(PTRACE_SYSCALL, 0);
		}
	}

	/** The thread has to wait in its syscall. */
	blocked(thread: Thread): void {
		this.#report(this.#stateOf(thread), undefined);
	}

	/** The thread is at the exit of its syscall, and the result is final. */
	returned(thread: Thread): void {
		const state = this.#stateOf(thread);
		const { tracee, current } = state;
		tracee.load();
		// The watchdog's stops make syscalls restart at moments that depend on the host.
		const isPostponed = tracee.get(registers.rip) + 2 === current?.returnAddress || tracee.result === restarts.always;
		if (!isPostponed) this.#report(state, tracee.result);
		state.current = undefined;
	}

	#entered(thread: Thread): void {
		const state = this.#stateOf(thread);
		const { tracee } = state;
		tracee.load();
		const number = tracee.low(registers.originalRax);
		const format = formatCall(tracee, thread.process, number);
		state.current = { program: thread.process.name, returnAddress: tracee.get(registers.rip), format };
		if (number === call.exit || number === call.exit_group) this.#report(state, undefined);
	}

	#report({ pid, tid, current }: LoggedThread, result: number | undefined): void {
		if (current === undefined) return;
		const nanos = this.#clock.now - upNanos;
		this.#listener({ node: this.#node, program: current.program, pid, tid, nanos, call: current.format(result) });
	}

	#stateOf(thread: Thread): LoggedThread {
		const state = this.#threads.get(thread) ?? {
			tracee: new Tracee(thread.tracee.tid),
			pid: thread.process.namespacePid,
			tid: thread.namespacePid,
		};
		this.#threads.set(thread, state);
		return state;
	}
}
