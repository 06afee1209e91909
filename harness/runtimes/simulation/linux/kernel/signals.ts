import { ptrace, syscall, transfer } from '../../../shared/linux-abi/libc.ts';
import { PTRACE_GETSIGMASK, PTRACE_PEEKSIGINFO, PTRACE_SETSIGMASK } from '../../../shared/linux-abi/ptrace.ts';
import { SI_TIMER, SIGCHLD, SIGCONT, SIGSTOP, SIGTRAP, SIGURG, SIGWINCH } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { readProcFile } from './proc-file.ts';
import type { Tracee } from './tracee.ts';

/** Sets of signals: bit 0 is signal 1. */
export type SignalSet = bigint;

export const signalBit = (signal: number): SignalSet => 1n << BigInt(signal - 1);

/** What a process ignores unless it has a handler. */
const quietSignals: ReadonlySet<number> = new Set([SIGCHLD, SIGCONT, SIGURG, SIGWINCH]);
const quiet = [...quietSignals].reduce((set, signal) => set | signalBit(signal), 0n);

/** Whether a process may end when it gets the signal. */
export const mayBeFatal = (signal: number): boolean => signal !== 0 && !quietSignals.has(signal);

/** The signals of a stopped thread, as proc_pid_status(5) shows them. */
export interface SignalState {
	/** Sent to the thread. */
	readonly own: SignalSet;
	/** Sent to its process: any of its threads can take them. */
	readonly shared: SignalSet;
	readonly blocked: SignalSet;
	readonly ignored: SignalSet;
	readonly caught: SignalSet;
}

const none: SignalState = { own: 0n, shared: 0n, blocked: 0n, ignored: 0n, caught: 0n };

export function signalStateOf(pid: number, tid: number): SignalState {
	let status: string;
	try {
		status = readProcFile(`/proc/${pid}/task/${tid}/status`);
	} catch {
		// It has been killed.
		return none;
	}
	const at = status.indexOf('SigPnd:');
	// Five lines with a name of 6 letters and 16 digits each.
	const set = (line: number): SignalSet => BigInt(`0x${status.substr(at + line * 25 + 8, 16)}`);
	// Only the watchdog sends `SIGSTOP`, at a moment that depends on the host.
	const visible = ~signalBit(SIGSTOP);
	return { own: set(0) & visible, shared: set(1) & visible, blocked: set(2), ignored: set(3), caught: set(4) };
}

/** Returns the pending signals that would run a handler or kill the process. */
export function effective({ own, shared, ignored, caught }: SignalState, blocked: SignalSet): SignalSet {
	return (own | shared) & ~blocked & ~ignored & (caught | ~quiet);
}

/** Returns the address of the syscall's temporary signal mask, or 0. */
export function temporaryMaskAt(tracee: Tracee, number: number): number {
	if (number === call.ppoll) return tracee.arg(3);
	if (number === call.epoll_pwait) return tracee.arg(4);
	if (number === call.rt_sigsuspend) return tracee.arg(0);
	if (number !== call.pselect6 || tracee.arg(5) === 0) return 0;
	return tracee.readNumber(tracee.arg(5));
}

export function readSignals(tracee: Tracee, at: number): SignalSet {
	const bytes = tracee.read(at, 8);
	return bytes.length < 8 ? 0n : bytes.readBigUInt64LE(0);
}

/** The size of `siginfo_t`. */
const informationSize = 128;

/** What a handler learns of the timer that has expired. */
export interface TimerEvent {
	readonly timer: number;
	readonly overrun: number;
	readonly value: bigint;
}

/** Sends a signal of a timer, to one thread if it is given. */
export function queueSignal(
	pid: number,
	tid: number | undefined,
	signal: number,
	{ timer, overrun, value }: TimerEvent,
): void {
	const information = transfer.bytes.subarray(0, informationSize).fill(0);
	information.writeInt32LE(signal, 0);
	information.writeInt32LE(SI_TIMER, 8);
	information.writeInt32LE(timer, 16);
	information.writeInt32LE(overrun, 20);
	information.writeBigUInt64LE(value, 24);
	if (tid === undefined) syscall(call.rt_sigqueueinfo, pid, signal, transfer.address);
	else syscall(call.rt_tgsigqueueinfo, pid, tid, signal, transfer.address);
}

/** Whether the signal of a timer is pending, for one thread if it is given. */
export function isQueued(pid: number, tid: number | undefined, timer: number): boolean {
	const { address, bytes } = transfer;
	const peekedMax = 256;
	// `struct ptrace_peeksiginfo_args`: the offset, `PTRACE_PEEKSIGINFO_SHARED` and the count.
	bytes.writeBigUInt64LE(0n, 0);
	bytes.writeUInt32LE(tid === undefined ? 1 : 0, 8);
	bytes.writeInt32LE(peekedMax, 12);
	const count = ptrace(PTRACE_PEEKSIGINFO, tid ?? pid, address, address + informationSize);
	for (let at = informationSize; at <= count * informationSize; at += informationSize) {
		if (bytes.readInt32LE(at + 8) === SI_TIMER && bytes.readInt32LE(at + 16) === timer) return true;
	}
	return false;
}

/** Sets the signal mask of a stopped thread. */
export function setMask({ tid }: Tracee, mask: SignalSet): void {
	transfer.bytes.writeBigInt64LE(BigInt.asIntN(64, mask), 0);
	ptrace(PTRACE_SETSIGMASK, tid, 8, transfer.address);
}

/** Keeps signals pending while syscalls are injected into a stopped thread: single-stepping would discard them. */
export function withSignalsBlocked({ tid }: Tracee, inject: () => void): void {
	const setMask = (mask: SignalSet): void => {
		transfer.bytes.writeBigUInt64LE(mask);
		ptrace(PTRACE_SETSIGMASK, tid, 8, transfer.address);
	};
	ptrace(PTRACE_GETSIGMASK, tid, 8, transfer.address);
	const before = transfer.bytes.readBigUInt64LE();
	setMask(BigInt.asUintN(64, ~signalBit(SIGTRAP)));
	inject();
	setMask(before);
}
