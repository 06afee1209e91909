import { closeSync, writeSync } from 'node:fs';
import { O_CLOEXEC } from '../../../shared/linux-abi/fcntl.ts';
import { allocate, errno, kill, spawn, syscall, waitpid } from '../../../shared/linux-abi/libc.ts';
import { __WALL } from '../../../shared/linux-abi/process.ts';
import {
	PTRACE_CONT,
	PTRACE_O_EXITKILL,
	PTRACE_O_TRACECLONE,
	PTRACE_O_TRACEEXEC,
	PTRACE_O_TRACEFORK,
	PTRACE_O_TRACESECCOMP,
	PTRACE_O_TRACESYSGOOD,
	PTRACE_O_TRACEVFORK,
	PTRACE_SEIZE,
} from '../../../shared/linux-abi/ptrace.ts';
import { SIGKILL, SIGSTOP } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { MachineError } from './machine-error.ts';
import { Tracee } from './tracee.ts';

/** The tracee ends with its tracer, and stops at syscalls, forks, threads, `exec` and the filter. */
const traceOptions =
	PTRACE_O_EXITKILL |
	PTRACE_O_TRACESYSGOOD |
	PTRACE_O_TRACEFORK |
	PTRACE_O_TRACEVFORK |
	PTRACE_O_TRACECLONE |
	PTRACE_O_TRACEEXEC |
	PTRACE_O_TRACESECCOMP;
/** Stops itself as soon as it is traced. It ends if this process was killed before. */
const script = 'read traced || exit; exec </dev/null >/dev/null 2>&1; kill -STOP $$';

/** A process that waits until it is traced. */
export interface UntracedProcess {
	readonly pid: number;
	/** Tells it to go on. The kernel closes this descriptor when this process ends. */
	readonly output: number;
}

export function spawnUntraced(): UntracedProcess {
	const { address, bytes } = allocate(8);
	if (syscall(call.pipe2, address, O_CLOEXEC) < 0) throw new MachineError('pipe2', errno());
	const input = bytes.readInt32LE(0);
	const output = bytes.readInt32LE(4);
	try {
		return { pid: spawn('/bin/sh', ['sh', '-c', script], ['PATH=/usr/bin:/bin'], input), output };
	} finally {
		closeSync(input);
	}
}

/** Starts a process that never continues: the tracer lets it execute single syscalls. Throws a `MachineError` if it may not. */
export function startStoppedProcess(): Tracee {
	const { pid, output } = spawnUntraced();
	const tracee = new Tracee(pid);
	try {
		if (!tracee.resume(PTRACE_SEIZE, traceOptions)) {
			const code = errno();
			kill(pid, SIGKILL);
			waitpid(pid, 0, __WALL);
			throw new MachineError('ptrace', code);
		}
		writeSync(output, '\n');
	} finally {
		closeSync(output);
	}
	while (tracee.wait()! >> 8 !== SIGSTOP) tracee.resume(PTRACE_CONT, 0);
	tracee.load();
	return tracee;
}
