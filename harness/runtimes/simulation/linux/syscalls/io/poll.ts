import { linux } from '../../../../shared/linux-abi/errno.ts';
import { POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT, POLLPRI } from '../../../../shared/linux-abi/poll.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { isWatchable, readinessOf, unaskedEvents, withSynonyms } from '../../descriptors/readiness.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { readTimeout, timeFields, units } from '../time/timespec.ts';

interface Watched {
	readonly fd: number;
	readonly events: number;
	/** The events that end the wait. `poll` also reports errors and hangups that the program has not asked for. */
	readonly reported: number;
}

const forever = Number.POSITIVE_INFINITY;
/** The three sets of `select`, as in fs/select.c. */
const selectSets = [
	{ events: POLLIN, reported: POLLIN | POLLHUP | POLLERR | POLLNVAL },
	{ events: POLLOUT, reported: POLLOUT | POLLERR | POLLNVAL },
	{ events: POLLPRI, reported: POLLPRI | POLLNVAL },
] as const;
/** `FD_SETSIZE` */
const usualSetSize = 1024;

/** Returns the events of a descriptor that end the wait. */
const pollOne = (thread: Thread, one: Watched): number => eventsOf(thread, one) & one.reported;

function eventsOf(thread: Thread, { fd, events }: Watched): number {
	const { process } = thread;
	const open = process.open.get(fd);
	if (open?.kind === 'output' || open?.kind === 'random') return events & withSynonyms(POLLIN | POLLOUT);
	const ready = isWatchable(open) ? withSynonyms(readinessOf(open, thread)) & (events | unaskedEvents) : 0;
	// The kernel tracks the epoll's own descriptors.
	if (ready !== 0 || (open !== undefined && open.kind !== 'epoll')) return ready;
	return process.file(fd)?.poll(events) ?? POLLNVAL;
}

/** `report` gets what has happened to each descriptor, and returns the result. */
function waitForAny(
	program: ProgramState,
	thread: Thread,
	watched: readonly Watched[],
	delay: number,
	report: (happened: readonly number[]) => number,
): SyscallOutcome {
	const happened = watched.map((one) => pollOne(thread, one));
	const { shared } = program.machine;
	for (const [i, { fd }] of watched.entries()) {
		const open = (happened[i]! & POLLIN) === 0 ? undefined : thread.process.open.get(fd);
		if (open?.kind === 'socket') shared.share(thread.process, fd, open);
	}
	const until = program.deadline(thread, delay);
	const isReady = happened.some((events) => events !== 0);
	// Even without a timeout, the temporary mask lets a pending signal in.
	if (!isReady && program.now >= until && hasSignal(thread)) return program.block(thread, {});
	if (isReady || program.now >= until) {
		writeRemainingTimeout(program, thread);
		return report(happened);
	}
	const simulated = watched.filter(({ fd }) => thread.process.open.has(fd));
	let seenOfKernel = -1;
	return program.block(thread, {
		until,
		stdin: watched.some(({ fd }) => thread.process.open.get(fd)?.kind === 'input'),
		isReady() {
			const asked = shared.kernelGeneration === seenOfKernel ? simulated : watched;
			if (asked.some((one) => pollOne(thread, one) !== 0)) return true;
			seenOfKernel = shared.kernelGeneration;
			return false;
		},
	});
}

const hasSignal = (thread: Thread): boolean => thread.pendingSignals !== 0n && thread.takes(thread.signals) !== 0n;

/** Linux replaces the timeout of `select`, `pselect6` and `ppoll` by the time that is left. Does nothing for other syscalls. */
export function writeRemainingTimeout({ now }: ProgramState, { call: number, tracee, deadline = now }: Thread): void {
	const isSelect = number === call.select || number === call.pselect6;
	const at = isSelect ? tracee.arg(4) : number === call.ppoll ? tracee.arg(2) : 0;
	if (at === 0) return;
	const { unwritable } = tracee;
	tracee.writeNumbers(
		at,
		...timeFields(Math.max(0, deadline - now), number === call.select ? units.timeval : units.timespec),
	);
	// The timeout may be in read-only memory.
	tracee.unwritable = unwritable;
}

function poll(program: ProgramState, thread: Thread, delay: number): SyscallOutcome {
	const { tracee } = thread;
	if (tracee.int(1) < 0) return -linux.EINVAL;
	const at = tracee.arg(0);
	const list = Buffer.from(tracee.read(at, tracee.int(1) * 8));
	const watched = Array.from({ length: list.length / 8 }, (_, i) => ({
		fd: list.readInt32LE(i * 8),
		events: list.readUInt16LE(i * 8 + 4),
		reported: -1,
	}));
	return waitForAny(
		program,
		thread,
		watched.filter(({ fd }) => fd >= 0),
		delay,
		(happened) => {
			let next = 0;
			for (const [i, { fd }] of watched.entries()) list.writeUInt16LE(fd < 0 ? 0 : happened[next++]!, i * 8 + 6);
			tracee.write(at, list);
			return happened.filter((events) => events !== 0).length;
		},
	);
}

function select(program: ProgramState, thread: Thread, delay: number): SyscallOutcome {
	const { tracee } = thread;
	if (tracee.int(0) < 0) return -linux.EINVAL;
	// Linux reads no more bits than the descriptor table has, so programs may pass their limit of open files.
	const count = tracee.int(0) > usualSetSize ? Math.min(tracee.int(0), thread.process.descriptorSlots) : tracee.int(0);
	const size = Math.ceil(count / 64) * 8;
	const sets = selectSets.map((set, i) => {
		const at = tracee.arg(i + 1);
		return { ...set, at, bits: at === 0 ? Buffer.alloc(size) : Buffer.from(tracee.read(at, size)) };
	});
	const watched = sets.flatMap(({ events, reported, bits }) =>
		Array.from({ length: count }, (_, fd) => ({ fd, events, reported })).filter(
			({ fd }) => (bits[fd >> 3]! >> (fd & 7)) & 1,
		),
	);
	return waitForAny(program, thread, watched, delay, (happened) => {
		if (happened.some((events) => (events & POLLNVAL) !== 0)) return -linux.EBADF;
		let total = 0;
		for (const { events, at, bits } of sets) {
			if (at === 0) continue;
			bits.fill(0);
			for (const [i, one] of watched.entries()) {
				if (one.events !== events || happened[i] === 0) continue;
				bits[one.fd >> 3] = bits[one.fd >> 3]! | (1 << (one.fd & 7));
				total++;
			}
			tracee.write(at, bits);
		}
		return total;
	});
}

const millis = (time: number): number => (time < 0 ? forever : time * 1e6);

/** `poll` and `select`, on kernel and emulated descriptors alike. */
export const pollSyscalls: Handlers = {
	[call.poll]: (program, thread) => poll(program, thread, millis(thread.tracee.int(2))),
	[call.ppoll]: (program, thread) => poll(program, thread, readTimeout(thread, thread.tracee.arg(2))),
	[call.select](program, thread) {
		const { tracee } = thread;
		const at = tracee.arg(4);
		// Unlike other syscalls, it accepts a million microseconds or more.
		const [seconds, micros] = at === 0 ? [forever, 0] : [tracee.readNumber(at), tracee.readNumber(at + 8)];
		if (seconds < 0 || micros < 0) return -linux.EINVAL;
		return select(program, thread, at === 0 ? forever : Math.min(seconds * 1e9 + micros * 1e3, 2 ** 63));
	},
	[call.pselect6]: (program, thread) => select(program, thread, readTimeout(thread, thread.tracee.arg(4))),
};
