import type { DiskRefusal } from '../../../../model/index.ts';
import { type ErrnoName, linux } from '../../../shared/linux-abi/errno.ts';
import { kill } from '../../../shared/linux-abi/libc.ts';
import type { ProgramEnvironment } from '../../os/program.ts';
import type { ClockPage } from '../clock/clock-page.ts';
import { Timers } from '../clock/timers.ts';
import { refuseForeignProgram } from '../containment/foreign-abi.ts';
import { ProcessLimit } from '../containment/process-limit.ts';
import type { DiskMirror } from '../disk/disk-mirror.ts';
import { patchImage } from '../instructions/patch-code.ts';
import type { SignalSet } from '../kernel/signals.ts';
import { withSignalsBlocked } from '../kernel/signals.ts';
import type { LinuxMachine } from '../machine/linux-machine.ts';
import { FutexQueue } from '../process/futex-queue.ts';
import { delayedWakeup } from '../process/go-wakeups.ts';
import { blocked, type SyscallOutcome } from '../process/outcome.ts';
import { PassedFiles } from '../process/passed-files.ts';
import { Preemption } from '../process/preemption.ts';
import { type Process, Thread, type Waiting } from '../process/process.ts';
import { ThreadScheduler } from '../process/scheduler.ts';
import { WakeupCounter } from '../process/wakeup-counter.ts';
import { captureStack } from '../stacks/capture-stack.ts';
import type { Position } from '../stacks/native-frames.ts';
import type { ThreadStalls } from '../stalls/thread-stalls.ts';
import type { SyscallLogger } from '../syscall-log/syscall-logger.ts';
import { prepareImage } from './prepare-image.ts';
import { ProcessExits } from './process-exits.ts';
import type { UnsimulatedCalls } from './unsimulated-calls.ts';

/** Sees syscalls before their handlers do. */
export interface SyscallInterceptor {
	/** @param proceed calls the handler */
	handle(thread: Thread, proceed: () => SyscallOutcome): SyscallOutcome;
}

/** The state of a Linux program, with all its processes and threads. The syscall handlers work on it. */
export class ProgramState {
	readonly host: ProgramEnvironment;
	readonly machine: LinuxMachine;
	readonly clock: ClockPage;
	readonly disk: DiskMirror;
	readonly processes: Map<number, Process> = new Map();
	readonly threads: Map<number, Thread> = new Map();
	readonly scheduler: ThreadScheduler = new ThreadScheduler();
	/** The program may not run further ahead of its node's clock. Nanoseconds of its own clock. */
	limit = 0;
	/** How many times a thread has got the CPU. */
	switches = 0;
	/** The thread that got it last. */
	running: Thread | undefined;
	/** The time up to which the CPU clocks of that thread are current. */
	chargedUntil = 0;
	/** A process has the master of a pseudoterminal open: see `terminals.ts`. */
	usesTerminals = false;
	/** When that thread got the CPU. Unlike `now`, it is the same during a syscall and when the fast path's log replays it. */
	runningSince = 0;
	readonly futexes: FutexQueue = new FutexQueue();
	readonly timers: Timers = new Timers();
	/** Locks, semaphores and queues have changed. */
	readonly locks: WakeupCounter = new WakeupCounter();
	readonly passedFiles: PassedFiles = new PassedFiles();
	/** `SO_RCVTIMEO` and `SO_SNDTIMEO` of Unix sockets in nanoseconds, by inode and option. */
	readonly unixTimeouts: Map<string, number> = new Map();
	/** Whether the program has set `SO_RCVLOWAT` on a Unix socket. If not, no read has to ask for it. */
	hasLowWaterMarks = false;
	readonly processLimit: ProcessLimit = new ProcessLimit();
	readonly exits: ProcessExits = new ProcessExits(this);
	/** Decides when threads are preempted. */
	readonly preemption: Preemption;
	/** Set if threads also stall between syscalls. */
	stalls: ThreadStalls | undefined;
	/** Set if somebody wants a log of all syscalls. The fast path is then off. */
	readonly trace: SyscallLogger | undefined;
	/** Set if the program has fault points. */
	interceptor: SyscallInterceptor | undefined;
	/** Set when its first process has ended. */
	exitCode: number | undefined;
	readonly #unsimulated: UnsimulatedCalls;
	#threadCount = 0;

	constructor(
		host: ProgramEnvironment,
		machine: LinuxMachine,
		disk: DiskMirror,
		unsimulated: UnsimulatedCalls,
		trace?: SyscallLogger,
	) {
		this.host = host;
		this.machine = machine;
		this.clock = machine.clock;
		this.trace = trace;
		this.preemption = new Preemption(host.random, this.clock, host.isStarting);
		this.disk = disk;
		this.#unsimulated = unsimulated;
		machine.shared.watchesFiles = machine.hasFifos;
	}

	/** Nanoseconds of the program's monotonic clock. */
	get now(): number {
		return this.clock.now;
	}

	/** Nanoseconds since 1970 on the node's clock. */
	get wallNanos(): bigint {
		return BigInt(this.clock.now) + this.clock.real;
	}

	/** Makes the thread wait. Its syscall is handled again when the time has come, or when it is ready. */
	block(thread: Thread, waiting: Partial<Waiting>): typeof blocked {
		thread.waiting = { until: Number.POSITIVE_INFINITY, ...waiting };
		return blocked;
	}

	/**
	 * Tells the verdict that a syscall succeeds without the effect that it has on Linux.
	 *
	 * @param what the syscall and the flag or option: `setsockopt SO_PRIORITY`
	 */
	ignored({ process }: Thread, what: string): void {
		this.#unsimulated.add(process, what, 'ignored');
	}

	/**
	 * Tells the verdict that the host has influenced the run, so that its seed may not repeat it.
	 *
	 * @param what `read /proc/zoneinfo`
	 */
	hostDependent({ process }: Thread, what: string): void {
		this.#unsimulated.add(process, what, 'host-dependent');
	}

	/** Tells the verdict that the run lacks a feature of the simulation, and why. */
	unavailable({ process }: Thread, feature: string, reason: string): void {
		this.#unsimulated.add(process, feature, reason);
	}

	/** Like `ignored`, for a syscall that fails although Linux may support it. Returns the result of the syscall. */
	refused({ process }: Thread, what: string, error: ErrnoName): number {
		this.#unsimulated.add(process, what, error);
		return -linux[error];
	}

	/** Call it before a thread stalls. Returns the nanoseconds that apply: see `ProgramFaultPoints.stall`. */
	stall(thread: Thread, nanos: number, position: Position): number {
		if (nanos === 0) return 0;
		const capture = () => captureStack(thread, this.machine.root, position);
		return this.host.faultPoints?.stall(() => thread.namespacePid, nanos, capture) ?? nanos;
	}

	/** Call it when a process gets an injected disk error. */
	diskFailed(reason: DiskRefusal): void {
		this.exits.diskFailed();
		this.host.diskRefused?.(reason);
	}

	/** Packets that the machine has sent to itself arrive before the program continues, as on Linux. */
	deliverLoopback(): void {
		if (this.host.network?.deliverLoopback()) this.machine.shared.networkChanged();
	}

	/** The deadline of the syscall: it does not move when the syscall is repeated. */
	deadline(thread: Thread, delay: number): number {
		thread.deadline ??= this.now + delay;
		return thread.deadline;
	}

	/**
	 * Repeats on the simulated disk what the kernel has written.
	 *
	 * @param time nanoseconds of the program's clock
	 */
	fileWritten(process: Process, fd: number, bytes: Uint8Array, position: number, time: number): void {
		this.disk.written(process, fd, bytes, position);
		this.machine.identities.changed(process.file(fd)!.identity, BigInt(time) + this.clock.real);
	}

	/** Returns how many threads it has woken. */
	wakeFutex(word: string, count: number, bits = -1): number {
		const woken = this.futexes.waitersFor(word, count, bits);
		for (const thread of woken) {
			thread.isWoken = true;
			if (thread.waiting !== undefined)
				thread.waiting = delayedWakeup(thread, this.running!, this.runningSince) ?? thread.waiting;
		}
		return woken.length;
	}

	/** @param id a TID in the machine's namespace */
	threadWithId(id: number): Thread | undefined {
		return [...this.threads.values()].find(({ namespacePid }) => namespacePid === id);
	}

	addThread(tid: number, process: Process): Thread {
		const thread = new Thread(tid, process, this.#threadCount++);
		this.threads.set(tid, thread);
		return thread;
	}

	/** A process has executed a program: gives it the clock and random bytes. */
	prepare(thread: Thread): void {
		const { tracee } = thread;
		refuseForeignProgram(thread);
		this.exits.executed(thread.process);
		this.machine.usedFiles.executed(tracee.tid, this.machine.root);
		patchImage(tracee, this.machine.root);
		withSignalsBlocked(tracee, () =>
			prepareImage(tracee, this.machine.clockPath, (bytes) => this.host.fillRandom(bytes)),
		);
		tracee.load();
	}

	/** The thread's syscall no longer waits. */
	endWait(thread: Thread): void {
		this.futexes.remove(thread);
		thread.endWait?.();
		thread.endWait = undefined;
		thread.deadline = undefined;
		thread.followsWallClock = false;
	}

	removeThread(thread: Thread): void {
		thread.process.threads.delete(thread.tracee.tid);
		this.threads.delete(thread.tracee.tid);
		this.scheduler.remove(thread);
		this.stalls?.forget(thread);
		this.endWait(thread);
	}

	/** Sends a signal as the kernel would. */
	sendSignal(process: Process, signal: number): void {
		kill(process.pid, signal);
		this.signalled(process);
	}

	/**
	 * Call it when the process may have received signals. Wakes the threads that take them. As on Linux, the main thread takes a signal
	 * for the whole process unless it blocks it. The kernel gives such a signal to the first thread that continues.
	 */
	signalled(process: Process): void {
		process.signalVersion++;
		process.signalCount++;
		let shared: SignalSet | undefined;
		for (const thread of process.threads.values()) {
			if (thread.isZombie || thread.vforkChild !== 0 || thread.waiting?.isUninterruptible) continue;
			if (thread.waiting === undefined && shared === 0n) continue;
			const { signals } = thread;
			shared ??= signals.shared;
			const taken = thread.takes({ ...signals, shared });
			if (taken === 0n) continue;
			if (thread.waiting !== undefined) thread.isInterrupted = true;
			const isFirst = (taken & shared) !== 0n && this.scheduler.runFirst(thread);
			if (isFirst && this.running?.process === process) this.running.quantum = 0;
			shared &= ~taken;
		}
	}
}
