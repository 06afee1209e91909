import { O_CLOEXEC, O_NONBLOCK } from '../../../../shared/linux-abi/fcntl.ts';
import { SIGCONT, SIGKILL, SIGSTOP } from '../../../../shared/linux-abi/signal.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { linux } from '../../kernel/errors.ts';
import { readSignals } from '../../kernel/signals.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import { processOfPidfd } from '../../process/pidfd.ts';
import type { Process, Thread } from '../../process/process.ts';
import { continueProcess, stopProcess } from '../../program/job-control.ts';
import { killed } from '../../program/lifecycle.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { passthroughNow } from '../kernel-io.ts';
import { readTimeout } from '../time/timespec.ts';

/** The size of the kernel's `sigset_t`. */
const maskSize = 8;

/** The processes to which `kill` sends a signal, by the number that the program sees. */
function targetsOf(program: ProgramState, sender: Process, pid: number): readonly Process[] {
	const all = [...program.processes.values()];
	if (pid > 0) {
		// A TID names its process too.
		const target = all.find((process) => process.namespacePid === pid) ?? program.threadWithId(pid)?.process;
		return target === undefined ? [] : [target];
	}
	if (pid === -1) return all.filter((process) => process !== sender);
	const group = pid === 0 ? sender.namespacePgid : -pid;
	return all.filter((process) => process.namespacePgid === group);
}

/**
 * The kernel sends the signal. Then a waiting thread may have to handle it.
 *
 * @param argument the one with the signal
 */
function send(program: ProgramState, thread: Thread, targets: readonly Process[], argument: number): SyscallOutcome {
	const { process: sender, tracee } = thread;
	const signal = tracee.int(argument);
	if (signal === 0) return passthrough;
	// Meanwhile a target could end, or start a child that gets the signal too.
	thread.isUrgent = true;
	if (signal === SIGSTOP) {
		// The kernel only says whether the process may do it.
		thread.changed = tracee.save();
		tracee.setArg(argument, 0);
		tracee.store();
	}
	return (result) => {
		if (result !== 0) return;
		for (const process of targets) {
			if (process !== sender) program.exits.signalled(process, signal);
			if (signal === SIGSTOP) {
				stopProcess(program, process, signal);
				continue;
			}
			if (signal === SIGCONT) continueProcess(program, process);
			if (signal !== SIGKILL) program.signalled(process);
			else if (process !== sender) killed(program, process);
		}
	};
}

/** @param signal the argument with the signal */
const toProcess =
	(signal: number) =>
	(program: ProgramState, thread: Thread): SyscallOutcome =>
		send(program, thread, targetsOf(program, thread.process, thread.tracee.int(0)), signal);

function waitForSignal(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	if (tracee.arg(3) !== maskSize) return -linux.EINVAL;
	const awaited = readSignals(tracee, tracee.arg(0));
	const isPending = (): boolean => (thread.pendingSignals & awaited) !== 0n;
	const until = program.deadline(thread, readTimeout(thread, tracee.arg(2)));
	if (isPending()) return passthroughNow(program, thread);
	return program.now >= until ? -linux.EAGAIN : program.block(thread, { until, isReady: isPending });
}

/** The kernel opens it, and shows the program the signals that it reads. */
function openSignals(_: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	const signals = readSignals(tracee, tracee.arg(1));
	const flags = thread.call === call.signalfd ? 0 : tracee.int(3);
	return (fd) => {
		if (fd < 0) return;
		const open = process.open.get(fd);
		if (open?.kind === 'signals') open.signals = signals;
		else {
			const isNonblocking = (flags & O_NONBLOCK) !== 0;
			const closesOnExec = (flags & O_CLOEXEC) !== 0;
			process.put(fd, { kind: 'signals', signals, isNonblocking, drained: 0, filled: 0, references: 0 }, closesOnExec);
		}
	};
}

/** Signals between processes, and waiting for them. */
export const signalSyscalls: Handlers = {
	[call.kill]: toProcess(1),
	[call.pidfd_send_signal](program, thread) {
		// Linux 6.1 has no flags. Later ones address a process group.
		if (thread.tracee.int(3) !== 0) return -linux.EINVAL;
		const target = processOfPidfd(program.processes, thread.process, thread.tracee.int(0));
		return send(program, thread, target === undefined ? [] : [target], 1);
	},
	[call.rt_sigqueueinfo]: toProcess(1),
	[call.tgkill]: toProcess(2),
	[call.rt_tgsigqueueinfo]: toProcess(2),
	[call.tkill]: toProcess(1),
	[call.pause]: (program, thread) => program.block(thread, {}),
	[call.rt_sigsuspend](program, thread) {
		const { tracee } = thread;
		if (tracee.arg(1) !== maskSize) return -linux.EINVAL;
		return tracee.read(tracee.arg(0), maskSize).length < maskSize ? -linux.EFAULT : program.block(thread, {});
	},
	[call.rt_sigtimedwait]: waitForSignal,
	[call.signalfd4]: openSignals,
	[call.signalfd]: openSignals,
};
