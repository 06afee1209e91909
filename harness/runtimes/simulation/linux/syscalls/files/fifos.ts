import { type BigIntStats, closeSync, lstatSync, openSync, statSync } from 'node:fs';
import { realPathOf, statIn } from '../../../../shared/host/paths-in-root.ts';
import {
	O_ACCMODE,
	O_EXCL,
	O_NONBLOCK,
	O_PATH,
	O_RDONLY,
	O_RDWR,
	O_WRONLY,
} from '../../../../shared/linux-abi/fcntl.ts';
import { O_DIRECTORY, O_NOFOLLOW } from '../../../../shared/linux-abi/x86-64/fcntl.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Process, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';

/** An `open` of one end of a FIFO. */
interface Opening {
	readonly fifo: BigIntStats;
	/** `O_RDONLY` or `O_WRONLY` */
	readonly access: number;
	/** The other end has been opened since the wait began, even if it is closed again. */
	hasPartner: boolean;
}

const waitingOpens = new WeakMap<Thread, Opening>();

const isSameFile = (a: BigIntStats, b: BigIntStats): boolean => a.ino === b.ino && a.dev === b.dev;

/** Call it when a program has created a FIFO. From now on, each `open` stops the program and looks at the file first. */
export function expectFifos({ machine }: ProgramState): void {
	machine.hasFifos = true;
	machine.shared.watchesFiles = true;
}

/**
 * Opens a FIFO as fifo(7) describes: a blocking `open` waits until the other end is opened. Returns undefined for any other file.
 *
 * @param path an absolute path in the machine
 */
export function openFifo(
	program: ProgramState,
	thread: Thread,
	path: string,
	flags: number,
): SyscallOutcome | undefined {
	if (!program.machine.hasFifos || (flags & (O_PATH | O_EXCL | O_DIRECTORY)) !== 0) return undefined;
	const { root } = thread.process;
	const waiting = waitingOpens.get(thread);
	// An anonymous pipe behind `/proc/self/fd` never waits.
	const fifo = waiting?.fifo ?? (/^\/(proc|dev\/fd)\//.test(path) ? undefined : statIn(root, path));
	if (!fifo?.isFIFO()) return undefined;
	const access = flags & O_ACCMODE;
	const announce = (fd: number): void => {
		if (fd >= 0) for (const partner of partnersOf(program, fifo, access)) partner.hasPartner = true;
	};
	if (access === O_RDWR || (flags & O_NONBLOCK) !== 0) return announce;
	if (waiting?.hasPartner === false) return program.block(thread, { isReady: () => waiting.hasPartner });
	const file = root + realPathOf(root, path);
	// While the tracer has both ends open, no `open` waits in the kernel.
	const bothEnds = tryOpen(file, O_RDWR);
	if (bothEnds === undefined) return announce;
	if (waiting !== undefined || hasOtherEnd(program, fifo, access)) {
		thread.isUrgent = true;
		return (fd) => {
			closeSync(bothEnds);
			announce(fd);
		};
	}
	// On Linux, the end counts as open during the wait.
	const ownEnd = tryOpen(file, access);
	closeSync(bothEnds);
	const opening: Opening = { fifo, access, hasPartner: false };
	waitingOpens.set(thread, opening);
	thread.endWait = () => {
		waitingOpens.delete(thread);
		if (ownEnd !== undefined) closeSync(ownEnd);
	};
	return program.block(thread, { isReady: () => opening.hasPartner });
}

function tryOpen(file: string, access: number): number | undefined {
	try {
		return openSync(file, access | O_NONBLOCK | O_NOFOLLOW);
	} catch {
		// The kernel gives the program the error.
		return undefined;
	}
}

/** Returns the waiting opens of the other end. */
function partnersOf({ threads }: ProgramState, fifo: BigIntStats, access: number): readonly Opening[] {
	return [...threads.values()]
		.flatMap((thread) => waitingOpens.get(thread) ?? [])
		.filter((other) => other.access !== access && isSameFile(other.fifo, fifo));
}

function hasOtherEnd(program: ProgramState, fifo: BigIntStats, access: number): boolean {
	const other = access === O_RDONLY ? O_WRONLY : O_RDONLY;
	const isOpen = [...program.processes.values()].some((process) => hasEnd(process, fifo, other));
	return isOpen || partnersOf(program, fifo, access).length > 0;
}

/** The mode of a link in `/proc/PID/fd` tells whether the descriptor is open for reading and for writing. */
function hasEnd(process: Process, fifo: BigIntStats, access: number): boolean {
	return process.descriptors.some((fd) => {
		const link = `/proc/${process.pid}/fd/${fd}`;
		const isFifo = isSameFile(statSync(link, { bigint: true }), fifo);
		return isFifo && (lstatSync(link).mode & (access === O_RDONLY ? 0o400 : 0o200)) !== 0;
	});
}
