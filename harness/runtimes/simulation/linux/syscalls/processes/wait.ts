import {
	CLD_CONTINUED,
	CLD_STOPPED,
	P_ALL,
	P_PGID,
	P_PID,
	P_PIDFD,
	WCONTINUED,
	WNOHANG,
	WNOWAIT,
	WUNTRACED,
} from '../../../../shared/linux-abi/process.ts';
import { SIGCHLD, SIGCONT } from '../../../../shared/linux-abi/signal.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { scratchAddress } from '../../clock/clock-page.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import { processOfPidfd } from '../../process/pidfd.ts';
import type { Process, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { retryUntilReady } from '../nonblocking-retry.ts';
import { writeUsage } from '../time/clocks.ts';

const asks = { stopped: WUNTRACED, continued: WCONTINUED } as const;
/** `CLD_STOPPED` and `CLD_CONTINUED` */
const codes = { stopped: CLD_STOPPED, continued: CLD_CONTINUED } as const;
/** The position of `si_pid` in `siginfo_t`. It is 0 if no child has changed. */
const pidField = 16;

interface Change {
	readonly pid: number;
	readonly what: 'stopped' | 'continued';
	readonly signal: number;
}

/** A child that was stopped, or continues. The kernel does not know of it. */
function takeChange(
	{ processes }: ProgramState,
	{ tracee, process }: Thread,
	target: number,
	options: number,
): Change | undefined {
	const asked = tracee.int(options);
	for (const child of processes.values()) {
		const { parent, unreported: what } = child;
		if (parent !== process || what === undefined || (asked & asks[what]) === 0 || !isMeant(child, target)) continue;
		if ((asked & WNOWAIT) === 0) child.unreported = undefined;
		return { pid: child.namespacePid, what, signal: what === 'stopped' ? child.stopSignal : SIGCONT };
	}
	return undefined;
}

/** @param target as in `wait4`: a PID, -1 for all children, 0 for the caller's group, or a negated group */
function isMeant({ namespacePid, namespacePgid, parent }: Process, target: number): boolean {
	if (target === -1 || target === namespacePid) return true;
	return target <= 0 && namespacePgid === (-target || parent?.namespacePgid);
}

function writeInformation({ tracee }: Thread, at: number, { pid, what, signal }: Change): void {
	const information = Buffer.alloc(128);
	information.writeInt32LE(SIGCHLD, 0);
	information.writeInt32LE(codes[what], 8);
	information.writeInt32LE(pid, pidField);
	information.writeInt32LE(signal, 24);
	tracee.write(at, information);
}

/** Where `wait4` and `waitid` differ. */
interface WaitCall {
	/** The indexes of two arguments. */
	readonly options: number;
	readonly usage: number;
	/** Returns the PID of the child that the kernel has reported, or 0. */
	childOf(result: number): number;
	change?(): void;
}

/** Waits for the exit of a child. The kernel knows which children have exited, but would report their CPU time on the host. */
function waitForExit(
	program: ProgramState,
	thread: Thread,
	{ options, usage, childOf, change }: WaitCall,
): SyscallOutcome {
	const { tracee, process } = thread;
	const flags = tracee.int(options);
	const retry = retryUntilReady(program, thread, process.childEvents, {
		isWaiting: (flags & WNOHANG) === 0,
		change() {
			tracee.setArg(options, flags | WNOHANG);
			change?.();
		},
		wouldBlock: (result) => result === 0 && childOf(result) === 0,
	});
	return (result) => {
		const child = result < 0 ? 0 : childOf(result);
		if (child === 0) return typeof retry === 'function' ? retry(result) : undefined;
		const cpuNanos = process.exitedChildren.get(child) ?? 0;
		if (tracee.arg(usage) !== 0) writeUsage(tracee, tracee.arg(usage), cpuNanos);
		if ((flags & WNOWAIT) !== 0) return undefined;
		process.exitedChildren.delete(child);
		process.childCpuNanos += cpuNanos;
		program.clock.setCpuTimes(process.cpuClock.nanos + program.now - program.chargedUntil, process.childCpuNanos);
		return undefined;
	};
}

/** Converts the first two arguments of `waitid` to the first of `wait4`. Returns undefined if they name no running process. */
function targetOfWaitid({ processes }: ProgramState, { tracee, process }: Thread): number | undefined {
	const type = tracee.int(0);
	const id = tracee.int(1);
	if (type === P_PIDFD) return processOfPidfd(processes, process, id)?.namespacePid;
	return { [P_ALL]: -1, [P_PID]: id, [P_PGID]: -id }[type];
}

/** Waiting for children. */
export const waitSyscalls: Handlers = {
	[call.wait4](program, thread) {
		const { tracee } = thread;
		const change = takeChange(program, thread, tracee.int(0), 2);
		if (change === undefined) return waitForExit(program, thread, { options: 2, usage: 3, childOf: (pid) => pid });
		const status = change.what === 'stopped' ? (change.signal << 8) | 0x7f : 0xffff;
		if (tracee.arg(1) !== 0) tracee.writeU32(tracee.arg(1), status);
		return change.pid;
	},
	[call.waitid](program, thread) {
		const { tracee } = thread;
		const information = tracee.arg(2) || scratchAddress;
		const target = targetOfWaitid(program, thread);
		const change = target === undefined ? undefined : takeChange(program, thread, target, 3);
		if (change !== undefined) {
			writeInformation(thread, information, change);
			return 0;
		}
		if (tracee.int(0) === P_PIDFD && thread.process.file(tracee.int(1))?.isNonblocking) return passthrough;
		tracee.writeU32(scratchAddress + pidField, 0);
		return waitForExit(program, thread, {
			options: 3,
			usage: 4,
			childOf: () => tracee.readU32(information + pidField) ?? 0,
			change: () => tracee.setArg(2, information),
		});
	},
};
