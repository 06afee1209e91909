import { O_CLOEXEC } from '../../../../shared/linux-abi/fcntl.ts';
import { epollWait, eventMemory, eventMemorySize } from '../../../../shared/linux-abi/libc.ts';
import {
	EPOLL_CTL_ADD,
	EPOLL_CTL_DEL,
	EPOLL_CTL_MOD,
	EPOLLEXCLUSIVE,
	EPOLLONESHOT,
	POLLIN,
} from '../../../../shared/linux-abi/poll.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { epoll_event } from '../../../../shared/linux-abi/x86-64/poll.ts';
import { Interests } from '../../descriptors/epoll-interests.ts';
import {
	arrivalsOf,
	eventsOf,
	hasEvents,
	isWatchable,
	outputEvents,
	unaskedEvents,
} from '../../descriptors/readiness.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';

/**
 * Milliseconds by which an `epoll_wait` ends late, as Linux may. Go rounds the time until its next timer down: it would wake before that,
 * and wait again.
 */
const tick = 1;
const eventsMax = eventMemorySize / epoll_event.sizeof;

const notAnEpoll = ({ process, tracee }: Pick<Thread, 'process' | 'tracee'>): number =>
	process.pathOf(tracee.int(0)) === undefined ? -linux.EBADF : -linux.EINVAL;

function waitForEpoll(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	const fd = tracee.int(0);
	const open = process.open.get(fd);
	if (tracee.int(2) <= 0) return -linux.EINVAL;
	if (open?.kind !== 'epoll') return notAnEpoll(thread);
	const max = Math.min(tracee.int(2), eventsMax);
	let count = 0;
	const { shared } = program.machine;
	// The kernel's descriptors must not starve the emulated ones.
	const skipsKernel = open.kernelFilledLast && hasEvents(open, thread);
	const asksKernel = open.hasKernelFds && open.quietAt !== shared.kernelGeneration && !skipsKernel;
	const file = asksKernel ? process.file(fd) : undefined;
	if (file !== undefined) count = Math.max(0, epollWait(file.handle, eventMemory.address, max, 0));
	if (file !== undefined && count === 0) open.quietAt = shared.kernelGeneration;
	const kernelEvents = count;
	open.kernelFilledLast = count >= max;
	for (const { fd: watched, interest } of open.interests.awake) {
		if (count >= max) {
			open.interests.rotateTo(watched);
			break;
		}
		const ready = eventsOf(interest, thread);
		if (ready === 0) continue;
		if (ready & ~outputEvents) {
			interest.seenDrained = interest.open.drained;
			interest.seenArrivals = arrivalsOf(interest.open);
		}
		if (ready & outputEvents) interest.seenFilled = interest.open.filled;
		if (interest.events & EPOLLONESHOT) interest.events = 0;
		eventMemory.bytes.writeUInt32LE(ready, count * epoll_event.sizeof);
		interest.data.copy(eventMemory.bytes, count * epoll_event.sizeof + epoll_event.data);
		if (interest.open.kind === 'socket' && process.open.get(watched) === interest.open) {
			shared.share(process, watched, interest.open);
		}
		count++;
	}
	if (kernelEvents === 0 && !skipsKernel && (count === 0 || !hasEvents(open, thread))) shared.setQuiet(process, fd);
	if (count > 0) {
		tracee.write(tracee.arg(1), eventMemory.bytes.subarray(0, count * epoll_event.sizeof));
		return count;
	}
	const timeout = tracee.int(3);
	if (timeout === 0) return 0;
	const until = timeout < 0 ? Number.POSITIVE_INFINITY : program.deadline(thread, (timeout + tick) * 1e6);
	if (program.now >= until) return 0;
	process.pollDeadline = until;
	let seen = -1;
	let seenOfKernel = shared.kernelGeneration;
	return program.block(thread, {
		until,
		stdin: open.interests.awake.some(({ interest }) => interest.open.kind === 'input'),
		isReady() {
			if (shared.generation === seen) return false;
			// Another thread may have added a descriptor meanwhile.
			const asksKernel = open.hasKernelFds && shared.kernelGeneration !== seenOfKernel;
			const kernelEvents = asksKernel ? (process.file(fd)?.poll(POLLIN) ?? 0) : 0;
			if (kernelEvents !== 0 || hasEvents(open, thread)) return true;
			seenOfKernel = shared.kernelGeneration;
			seen = shared.generation;
			return false;
		},
	});
}

/** epoll, on kernel and emulated descriptors alike. */
export const epollSyscalls: Handlers = {
	[call.epoll_create]: (_, thread) => (fd) => opened(thread, fd, false),
	[call.epoll_create1]: (_, thread) => {
		const closesOnExec = (thread.tracee.int(0) & O_CLOEXEC) !== 0;
		return (fd) => opened(thread, fd, closesOnExec);
	},
	[call.epoll_ctl](_, { tracee, process }) {
		const epoll = process.open.get(tracee.int(0));
		const fd = tracee.int(2);
		const open = process.open.get(fd);
		if (epoll?.kind !== 'epoll') return notAnEpoll({ tracee, process });
		if (!isWatchable(open)) {
			if (open !== undefined) return -linux.EPERM;
			epoll.hasKernelFds = true;
			return passthrough;
		}
		const operation = tracee.int(1);
		const event = Buffer.from(operation === EPOLL_CTL_DEL ? [] : tracee.read(tracee.arg(3), epoll_event.sizeof));
		const events = operation === EPOLL_CTL_DEL ? 0 : event.readUInt32LE(0);
		if (open === epoll || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return -linux.EINVAL;
		// `EPOLLEXCLUSIVE` wakes one or more waiters, so it needs no more than its checks.
		const isExclusive = (events & EPOLLEXCLUSIVE) !== 0;
		if (isExclusive && (operation === EPOLL_CTL_MOD || open.kind === 'epoll' || (events & EPOLLONESHOT) !== 0))
			return -linux.EINVAL;
		const known = epoll.interests.get(fd);
		const isKnown = known !== undefined && known.open === open;
		if (operation === EPOLL_CTL_ADD && isKnown) return -linux.EEXIST;
		if (operation !== EPOLL_CTL_ADD && !isKnown) return -linux.ENOENT;
		// The kernel watches what an epoll has of its own.
		const outcome = open.kind === 'epoll' ? passthrough : 0;
		epoll.hasKernelFds ||= outcome === passthrough;
		if (operation === EPOLL_CTL_DEL) {
			epoll.interests.delete(fd);
			return outcome;
		}
		if (open.kind === 'socket') {
			const { watch = { fd, epollFd: tracee.int(0), epoll } } = open;
			open.watch = watch !== 'several' && watch.epoll === epoll && watch.fd === fd ? watch : 'several';
		}
		epoll.interests.set(fd, {
			open,
			events: events | unaskedEvents,
			data: event.subarray(4),
			seenDrained: -1,
			seenFilled: -1,
			seenArrivals: -1,
		});
		return outcome;
	},
	[call.inotify_add_watch](program) {
		program.machine.shared.watchesFiles = true;
		return passthrough;
	},
	[call.epoll_wait]: waitForEpoll,
	[call.epoll_pwait]: waitForEpoll,
};

function opened({ process }: Thread, fd: number, closesOnExec: boolean): undefined {
	if (fd >= 0)
		process.put(
			fd,
			{
				kind: 'epoll',
				interests: new Interests(),
				hasKernelFds: false,
				quietAt: -1,
				kernelFilledLast: false,
				drained: 0,
				filled: 0,
				references: 0,
			},
			closesOnExec,
		);
	return undefined;
}
