import {
	FUTEX_CLOCK_REALTIME,
	FUTEX_CMP_REQUEUE,
	FUTEX_CMP_REQUEUE_PI,
	FUTEX_LOCK_PI,
	FUTEX_LOCK_PI2,
	FUTEX_PRIVATE_FLAG,
	FUTEX_REQUEUE,
	FUTEX_TID_MASK,
	FUTEX_TRYLOCK_PI,
	FUTEX_UNLOCK_PI,
	FUTEX_WAIT,
	FUTEX_WAIT_BITSET,
	FUTEX_WAIT_REQUEUE_PI,
	FUTEX_WAITERS,
	FUTEX_WAKE,
	FUTEX_WAKE_BITSET,
	FUTEX_WAKE_OP,
} from '../../../../shared/linux-abi/futex.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { linux } from '../../kernel/errors.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { FutexWord, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { absoluteDeadline, readTimeout } from '../time/timespec.ts';

const allBits = -1;

const kindOf = (tracee: Tracee): number => tracee.int(1) & ~(FUTEX_PRIVATE_FLAG | FUTEX_CLOCK_REALTIME);

function wordAt({ process, tracee }: Thread, address: number): FutexWord {
	const isPrivate = (tracee.int(1) & FUTEX_PRIVATE_FLAG) !== 0;
	const own = process.privateFutexKey(address);
	const word = isPrivate ? own : process.futexKey(address);
	return { word, address: word === own ? address : undefined };
}

function deadlineOf(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	if (kindOf(tracee) === FUTEX_WAIT)
		return thread.deadline ?? program.deadline(thread, readTimeout(thread, tracee.arg(3)));
	const isWallClock = (tracee.int(1) & FUTEX_CLOCK_REALTIME) !== 0 || kindOf(tracee) === FUTEX_LOCK_PI;
	return absoluteDeadline(program, thread, tracee.arg(3), isWallClock);
}

function wait(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	if (thread.isWoken) return 0;
	const until = deadlineOf(program, thread);
	if (thread.futex === undefined) {
		const address = tracee.arg(0);
		const bits = kindOf(tracee) === FUTEX_WAIT_BITSET ? tracee.int(5) : allBits;
		if (bits === 0) return -linux.EINVAL;
		const word = tracee.readU32(address);
		if (word === undefined) return -linux.EFAULT;
		if (word !== tracee.int(2) >>> 0) return -linux.EAGAIN;
		program.futexes.add(thread, wordAt(thread, address), bits);
	}
	if (program.now >= until) return -linux.ETIMEDOUT;
	if (!mayBeRobust(tracee)) return program.block(thread, { until });
	// The kernel releases a robust mutex whose owner has died, but wakes only threads that wait in the kernel.
	const isReady = (): boolean => ((tracee.readU32(tracee.arg(0)) ?? 0) & FUTEX_TID_MASK) === 0;
	return isReady() ? 0 : program.block(thread, { until, isReady });
}

function mayBeRobust(tracee: Tracee): boolean {
	const expected = tracee.int(2);
	const isContended = (expected & FUTEX_WAITERS) !== 0 && (expected & FUTEX_TID_MASK) !== 0;
	return (tracee.int(1) & FUTEX_PRIVATE_FLAG) === 0 && isContended;
}

/** Linux wakes one waiter even if the count is 0. */
function wake(program: ProgramState, thread: Thread, address: number, count: number, bits = allBits): number {
	return bits === 0 ? -linux.EINVAL : program.wakeFutex(wordAt(thread, address).word, Math.max(1, count), bits);
}

/** Wakes some threads, and lets others wait for the second word. */
function requeue(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	const address = tracee.arg(0);
	if (tracee.int(2) < 0 || tracee.int(3) < 0 || tracee.arg(4) % 4 !== 0) return -linux.EINVAL;
	if (kindOf(tracee) === FUTEX_CMP_REQUEUE && tracee.readU32(address) !== tracee.int(5) >>> 0) {
		return -linux.EAGAIN;
	}
	const woken = program.wakeFutex(wordAt(thread, address).word, tracee.int(2));
	return woken + program.futexes.move(wordAt(thread, address).word, wordAt(thread, tracee.arg(4)), tracee.int(3));
}

/** Changes the second word, and wakes threads that wait for it if its old value passes a comparison. */
function wakeOperation(program: ProgramState, thread: Thread): number {
	const { tracee } = thread;
	const second = tracee.arg(4);
	const code = tracee.int(5);
	const old = tracee.readU32(second) ?? 0;
	// Both operands have 12 bits and a sign.
	const number = (code << 8) >> 20;
	const operand = code < 0 ? 1 << number : number;
	const changed = [operand, old + operand, old | operand, old & ~operand, old ^ operand][(code >>> 28) & 7];
	if (changed === undefined) return -linux.ENOSYS;
	tracee.writeU32(second, changed);
	const compared = (code << 20) >> 20;
	const signed = old | 0;
	const comparisons = [
		signed === compared,
		signed !== compared,
		signed < compared,
		signed <= compared,
		signed > compared,
		signed >= compared,
	];
	const woken = wake(program, thread, tracee.arg(0), tracee.int(2));
	return woken + (comparisons[(code >> 24) & 15] ? wake(program, thread, second, tracee.int(3)) : 0);
}

/** Whether the `futex` call takes a lock with priority inheritance. No signal makes it fail. */
export function takesLock(tracee: Tracee): boolean {
	return kindOf(tracee) === FUTEX_LOCK_PI || kindOf(tracee) === FUTEX_LOCK_PI2;
}

/** Threads that wait for a word in memory to change: locks, conditions and semaphores are made of it. */
export const futexSyscalls: Handlers = {
	[call.futex](program, thread) {
		const { tracee } = thread;
		const kind = kindOf(tracee);
		const takesClock = kind === FUTEX_WAIT_BITSET || kind === FUTEX_LOCK_PI2;
		if ((tracee.int(1) & FUTEX_CLOCK_REALTIME) !== 0 && !takesClock) return -linux.ENOSYS;
		if (tracee.arg(0) % 4 !== 0) return -linux.EINVAL;
		switch (kind) {
			case FUTEX_WAIT:
			case FUTEX_WAIT_BITSET:
				return wait(program, thread);
			case FUTEX_WAKE:
				return wake(program, thread, tracee.arg(0), tracee.int(2));
			case FUTEX_WAKE_BITSET:
				return wake(program, thread, tracee.arg(0), tracee.int(2), tracee.int(5));
			case FUTEX_REQUEUE:
			case FUTEX_CMP_REQUEUE:
				return requeue(program, thread);
			case FUTEX_WAKE_OP:
				return wakeOperation(program, thread);
			case FUTEX_LOCK_PI:
			case FUTEX_LOCK_PI2:
				return lock(program, thread, deadlineOf(program, thread));
			case FUTEX_TRYLOCK_PI:
				return lock(program, thread, undefined);
			case FUTEX_UNLOCK_PI:
				return unlock(program, thread);
			case FUTEX_WAIT_REQUEUE_PI:
			case FUTEX_CMP_REQUEUE_PI:
				return program.refused(thread, 'futex with a requeue to a priority-inheriting lock', 'ENOSYS');
			default:
				return -linux.ENOSYS;
		}
	},
};

/**
 * `FUTEX_LOCK_PI`. Priorities have no effect in the simulation. The waiter watches the word itself, because the kernel changes it when the
 * owner dies.
 *
 * @param until nanoseconds of the program's clock; undefined for `FUTEX_TRYLOCK_PI`
 */
function lock(program: ProgramState, thread: Thread, until: number | undefined): SyscallOutcome {
	const { tracee, namespacePid } = thread;
	if (thread.isWoken) return 0;
	const at = tracee.arg(0);
	const word = tracee.readU32(at);
	if (word === undefined) return -linux.EFAULT;
	const owner = word & FUTEX_TID_MASK;
	if (owner === namespacePid) return -linux.EDEADLK;
	if (owner === 0) {
		tracee.writeU32(at, word | namespacePid);
		return 0;
	}
	if (until === undefined) return -linux.EAGAIN;
	if (program.now >= until) return -linux.ETIMEDOUT;
	tracee.writeU32(at, word | FUTEX_WAITERS);
	program.futexes.add(thread, { word: thread.process.futexKey(at), address: undefined }, -1);
	return program.block(thread, { until, isReady: () => ((tracee.readU32(at) ?? 0) & FUTEX_TID_MASK) === 0 });
}

/** `FUTEX_UNLOCK_PI`. Hands the lock to the first waiter. The C library calls it once with a free lock, to learn whether the kernel has these operations. */
function unlock(program: ProgramState, { tracee, process, namespacePid }: Thread): number {
	const at = tracee.arg(0);
	if (((tracee.readU32(at) ?? 0) & FUTEX_TID_MASK) !== namespacePid) return -linux.EPERM;
	const [next] = program.futexes.waitersFor(process.futexKey(at), 1);
	if (next !== undefined) next.isWoken = true;
	tracee.writeU32(at, next === undefined ? 0 : next.namespacePid | FUTEX_WAITERS);
	return 0;
}
