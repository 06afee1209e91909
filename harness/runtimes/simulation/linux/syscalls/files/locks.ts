import { F_OFD_SETLK, F_OFD_SETLKW, F_SETLK, F_SETLKW, LOCK_NB, LOCK_UN } from '../../../../shared/linux-abi/fcntl.ts';
import { POLLIN, POLLOUT } from '../../../../shared/linux-abi/poll.ts';
import { IPC_NOWAIT } from '../../../../shared/linux-abi/process.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { linux } from '../../kernel/errors.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { passthroughNow } from '../kernel-io.ts';
import { retryUntilReady } from '../nonblocking-retry.ts';
import { absoluteDeadline, readTimeout } from '../time/timespec.ts';

/** The commands of `fcntl` that wait for a lock, with those that do not. */
const withoutWaiting: ReadonlyMap<number, number> = new Map([
	[F_SETLKW, F_SETLK],
	[F_OFD_SETLKW, F_OFD_SETLK],
]);
const releases: ReadonlySet<number> = new Set([F_SETLK, F_OFD_SETLK]);
const semaphoreSize = 6;

const isRefused = (result: number): boolean => result === -linux.EAGAIN || result === -linux.EACCES;

/** `fcntl` with a lock of a part of a file; undefined for other commands. */
export function lockPart(program: ProgramState, thread: Thread): SyscallOutcome | undefined {
	const { tracee } = thread;
	const command = tracee.int(1);
	if (releases.has(command)) return () => program.locks.happened();
	const other = withoutWaiting.get(command);
	if (other === undefined) return undefined;
	return retryUntilReady(program, thread, program.locks, {
		isWaiting: true,
		change: () => tracee.setArg(1, other),
		wouldBlock: isRefused,
	});
}

/** Adds `IPC_NOWAIT` to each operation, or removes it. */
function setNoWait(tracee: Tracee, isOn: boolean): void {
	const operations = Buffer.from(tracee.read(tracee.arg(1), tracee.arg(2) * semaphoreSize));
	for (let at = 4; at < operations.length; at += semaphoreSize) {
		const flags = operations.readUInt16LE(at);
		operations.writeUInt16LE(isOn ? flags | IPC_NOWAIT : flags & ~IPC_NOWAIT, at);
	}
	tracee.write(tracee.arg(1), operations);
}

function hasNoWait(tracee: Tracee): boolean {
	const operations = tracee.read(tracee.arg(1), tracee.arg(2) * semaphoreSize);
	return operations.length < semaphoreSize || (operations.readUInt16LE(4) & IPC_NOWAIT) !== 0;
}

/** @param timeoutAt the address of the longest time to wait; 0 for none */
function changeSemaphores(program: ProgramState, thread: Thread, timeoutAt = 0): SyscallOutcome {
	const { tracee } = thread;
	return retryUntilReady(program, thread, program.locks, {
		isWaiting: !hasNoWait(tracee),
		limit: timeoutAt === 0 ? undefined : { nanos: readTimeout(thread, timeoutAt), result: -linux.EAGAIN },
		change: () => setNoWait(tracee, true),
		wouldBlock(result) {
			setNoWait(tracee, false);
			return result === -linux.EAGAIN;
		},
		wakesOthers: true,
	});
}

/** A message of System V: the argument with its flags. */
const message =
	(flags: number) =>
	(program: ProgramState, thread: Thread): SyscallOutcome => {
		const { tracee } = thread;
		return retryUntilReady(program, thread, program.locks, {
			isWaiting: (tracee.int(flags) & IPC_NOWAIT) === 0,
			change: () => tracee.setArg(flags, tracee.int(flags) | IPC_NOWAIT),
			wouldBlock: (result) => result === -linux.EAGAIN || result === -linux.ENOMSG,
			wakesOthers: true,
		});
	};

/** A queue of POSIX: `poll` says whether the syscall would wait. Its limit is a time on the wall clock. */
const queue =
	(event: number) =>
	(program: ProgramState, thread: Thread): SyscallOutcome => {
		const { tracee, process } = thread;
		const file = process.file(tracee.int(0));
		if (file === undefined || file.isNonblocking) return passthrough;
		if (file.poll(event) !== 0) return passthroughNow(program, thread);
		const until = absoluteDeadline(program, thread, tracee.arg(4), true);
		if (program.now >= until) return -linux.ETIMEDOUT;
		return program.block(thread, { until, isReady: () => file.poll(event) !== 0 });
	};

/** Whether a thread waits for a lock of a file, which ends when its owner closes the file. */
export function locksAreAwaited({ scheduler }: ProgramState): boolean {
	return scheduler.waiting.some((thread) => thread.call === call.flock || thread.call === call.fcntl);
}

export function releaseLocks(program: ProgramState): SyscallOutcome {
	return locksAreAwaited(program) ? () => program.locks.happened() : passthrough;
}

/** Locks, semaphores and queues between processes, where one may wait for another. */
export const lockSyscalls: Handlers = {
	[call.flock](program, thread) {
		const { tracee } = thread;
		if ((tracee.int(1) & LOCK_UN) !== 0) return () => program.locks.happened();
		return retryUntilReady(program, thread, program.locks, {
			isWaiting: (tracee.int(1) & LOCK_NB) === 0,
			change: () => tracee.setArg(1, tracee.int(1) | LOCK_NB),
			wouldBlock: isRefused,
		});
	},
	[call.semop]: (program, thread) => changeSemaphores(program, thread),
	[call.semtimedop]: (program, thread) => changeSemaphores(program, thread, thread.tracee.arg(3)),
	[call.semctl]: (program) => () => program.locks.happened(),
	[call.msgsnd]: message(3),
	[call.msgrcv]: message(4),
	[call.mq_timedsend]: queue(POLLOUT),
	[call.mq_timedreceive]: queue(POLLIN),
};
