import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { linux } from '../../../shared/linux-abi/errno.ts';
import { PATH_MAX } from '../../../shared/linux-abi/fs.ts';
import { close, errno, syscall, vectors } from '../../../shared/linux-abi/libc.ts';
import { RLIMIT_FSIZE } from '../../../shared/linux-abi/process.ts';
import { PTRACE_CONT } from '../../../shared/linux-abi/ptrace.ts';
import { descriptorKinds } from '../../../shared/linux-abi/stubs/layout.generated.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { SimulationLimit } from '../../os/simulation-limit.ts';
import { CpuClock } from '../clock/cpu-clock.ts';
import type { Timer } from '../clock/timers.ts';
import { kindOf, SharedConnections, type SharedDescriptors } from '../descriptors/descriptor-kinds.ts';
import { LastCloses } from '../descriptors/last-closes.ts';
import { KernelFile, type Open } from '../descriptors/open-files.ts';
import {
	effective,
	readSignals,
	type SignalSet,
	type SignalState,
	signalStateOf,
	temporaryMaskAt,
} from '../kernel/signals.ts';
import { Tracee } from '../kernel/tracee.ts';
import { type ProcessCredentials, rootCredentials } from './credentials.ts';
import type { Finish } from './outcome.ts';
import type { Stallable } from './preemption.ts';
import { allCpus, cpuOf } from './processors.ts';
import { sharedMemoryKey } from './shared-memory.ts';
import { WakeupCounter } from './wakeup-counter.ts';

/** Stands for a path that is longer than the kernel can report. No file has it. */
const unreadablePath = '/'.padEnd(2 * PATH_MAX, '?');

/** A timer of `timer_create`. */
export interface PosixTimer {
	readonly timer: Timer;
	readonly clock: 'wall' | 'monotonic' | CpuClock;
	/** The expirations that its last signal stands for, minus one. */
	overrun: number;
}

/** What a process needs of its machine. */
export interface ProcessMachine {
	/** Where the host has the files of the program. */
	readonly root: string;
	/** See `Places`. */
	readonly places: { onHost(path: string): string };
	/** See `SharedState`. */
	readonly shared: {
		takeTable(connections: SharedConnections): number;
		releaseTable(descriptors: SharedDescriptors): void;
		setKind(descriptors: SharedDescriptors, fd: number, kind: number): void;
	};
}

/** One process of a program, with the descriptors that the tracer serves or watches. */
export class Process {
	readonly pid: number;
	readonly parent: Process | undefined;
	readonly threads: Map<number, Thread> = new Map();
	readonly open: Map<number, Open> = new Map();
	readonly closeOnExec: Set<number> = new Set();
	readonly lastCloses: LastCloses = new LastCloses();
	readonly #files = new Map<number, KernelFile>();
	readonly #pidfd: number;
	/** A child has ended. */
	readonly childEvents: WakeupCounter = new WakeupCounter();
	/** Used only on single-user machines: see `syscalls/processes/credentials.ts`. */
	credentials: ProcessCredentials;
	/** One of its threads has slept as Go's monitor does. */
	isGo = false;
	/** The deadline of its last blocking `epoll_wait`. In Go, that is the next timer. */
	pollDeadline = 0;
	/** The machine's uptime at its `fork`, in nanoseconds. */
	startedAt = 0;
	/** By `SIGSTOP` or another signal of job control. */
	isStopped = false;
	/** The signal that stopped it last. */
	stopSignal = 0;
	/** What its parent has not learned yet. */
	unreported: 'stopped' | 'continued' | undefined;
	/** The timers of `setitimer`, by `ITIMER_REAL` and its relatives. */
	readonly intervalTimers: Map<number, Timer> = new Map();
	readonly posixTimers: Map<number, PosixTimer> = new Map();
	nextTimerId = 0;
	readonly cpuClock: CpuClock = new CpuClock();
	/** The CPU time of the children that it has waited for. */
	childCpuNanos = 0;
	/** The CPU time of each child that has exited and that it has not waited for, by `namespacePid`. */
	readonly exitedChildren: Map<number, number> = new Map();

	/** What the fast path in the process knows of its descriptors: see `SharedState`. */
	readonly table: number;
	readonly connections: SharedConnections = new SharedConnections();
	/** The replaced `syscall` instructions, with the fast path that each jumps to. Processes that share their memory share them too. */
	sites: Map<number, number | undefined> = new Map();
	/** The file name in the first argument of its program, which the program may overwrite later. */
	startedAs = '';

	#namespacePid = 0;
	readonly #machine: ProcessMachine;

	constructor(pid: number, parent: Process | undefined, machine: ProcessMachine, sharesMemory = false) {
		this.#machine = machine;
		this.table = machine.shared.takeTable(this.connections);
		this.pid = pid;
		this.parent = parent;
		this.credentials = parent?.credentials ?? rootCredentials;
		this.#pidfd = this.#checkDescriptor(syscall(call.pidfd_open, pid, 0));
		if (parent === undefined) return;
		this.startedAs = parent.startedAs;
		this.sites = sharesMemory ? parent.sites : new Map(parent.sites);
		for (const [fd, open] of parent.open) this.put(fd, open, parent.closeOnExec.has(fd));
		this.lastCloses.inherit(parent.lastCloses);
	}

	put(fd: number, open: Open, closesOnExec = false): void {
		this.close(fd);
		open.references++;
		this.open.set(fd, open);
		if (closesOnExec) this.closeOnExec.add(fd);
		this.#machine.shared.setKind(this, fd, kindOf(open));
	}

	/** The number was closed or replaced. */
	close(fd: number): void {
		this.#files.get(fd)?.close();
		this.#files.delete(fd);
		this.lastCloses.closed(fd);
		this.#machine.shared.setKind(this, fd, descriptorKinds.unseen);
		const open = this.open.get(fd);
		if (open === undefined) return;
		this.open.delete(fd);
		this.closeOnExec.delete(fd);
		if (--open.references > 0 || open.kind !== 'socket') return;
		open.socket?.close();
		open.binding?.release();
	}

	/** The tracer's copy of a descriptor that the kernel serves. */
	file(fd: number): KernelFile | undefined {
		let file = this.#files.get(fd);
		if (file === undefined) {
			const path = this.pathOf(fd);
			if (path === undefined) return undefined;
			const handle = this.#checkDescriptor(syscall(call.pidfd_getfd, this.#pidfd, fd, 0));
			file = new KernelFile(handle, path.startsWith('/') && !path.startsWith('/dev/'));
			this.#files.set(fd, file);
		}
		return file;
	}

	/** Ends the run if the tracer has no descriptor left. The descriptors of all processes count against its one limit. */
	#checkDescriptor(result: number): number {
		if (result >= 0 || (errno() !== linux.EMFILE && errno() !== linux.ENFILE)) return result;
		// The shutdown needs descriptors too.
		this.forgetFiles();
		throw new SimulationLimit('uses more file descriptors than Faultline may open for all nodes. Raise `ulimit -Hn`');
	}

	/** As the program sees it. For what is no file: `pipe:[4711]`. */
	pathOf(fd: number): string | undefined {
		return this.#read(`fd/${fd}`);
	}

	/** Returns the key of a futex. Processes that share the memory get the same key. */
	futexKey(address: number): string {
		return sharedMemoryKey(this.pid, address) ?? this.privateFutexKey(address);
	}

	/** The same for memory that no other process has. */
	privateFutexKey(address: number): string {
		return `${this.pid} ${address}`;
	}

	/** The program that it executes. */
	get name(): string {
		try {
			return readFileSync(`/proc/${this.pid}/comm`, 'utf8').trim();
		} catch {
			return 'a process';
		}
	}

	/** Where the host has a file of its machine. */
	hostPathOf(path: string): string {
		return this.#machine.places.onHost(path);
	}

	/** The path of that program in the machine. */
	get executable(): string {
		return this.#read('exe') ?? '';
	}

	/** With its arguments, as the program shows them. */
	get command(): readonly string[] {
		try {
			return readFileSync(`/proc/${this.pid}/cmdline`, 'utf8').split('\0').filter(Boolean);
		} catch {
			return [];
		}
	}

	/** Its PID in the machine's namespace; 0 after it has exited. */
	get namespacePid(): number {
		this.#namespacePid ||= lastNumber(this.pid, this.pid, 'NSpid');
		return this.#namespacePid;
	}

	get namespacePgid(): number {
		return lastNumber(this.pid, this.pid, 'NSpgid');
	}

	get namespaceSid(): number {
		return lastNumber(this.pid, this.pid, 'NSsid');
	}

	/** Its open descriptors. */
	get descriptors(): readonly number[] {
		try {
			return readdirSync(`/proc/${this.pid}/fd`).map(Number);
		} catch {
			// It has exited.
			return [];
		}
	}

	/** The capacity of its descriptor table. */
	get descriptorSlots(): number {
		return lastNumber(this.pid, this.pid, 'FDSize');
	}

	/** `RLIMIT_FSIZE`, in bytes. */
	get fileSizeLimit(): number {
		const isKnown = syscall(call.prlimit64, this.pid, RLIMIT_FSIZE, 0, vectors.address) === 0;
		return isKnown ? Number(vectors.bytes.readBigUInt64LE(0)) : Number.POSITIVE_INFINITY;
	}

	/** How many signals it may have got. */
	signalCount = 0;

	/** Grows whenever signals may have come or gone. */
	signalVersion = 0;

	/** Its root folder, as this process sees it. */
	get root(): string {
		return `/proc/${this.pid}/root`;
	}

	get folder(): string {
		return this.#read('cwd') ?? '/';
	}

	#read(link: string): string | undefined {
		try {
			const path = readlinkSync(`/proc/${this.pid}/${link}`);
			const { root } = this.#machine;
			return path.startsWith(root) ? path.slice(root.length) || '/' : path;
		} catch (error) {
			return (error as NodeJS.ErrnoException).code === 'ENAMETOOLONG' ? unreadablePath : undefined;
		}
	}

	executed(): void {
		this.startedAs = basename(this.command[0] ?? '');
		this.isGo = false;
		this.#deletePosixTimers();
		this.credentials = { ...this.credentials, canSetIds: this.credentials.user.effective === 0 };
		// The kernel has closed the descriptors with `FD_CLOEXEC`.
		for (const fd of [...this.open.keys()]) if (this.pathOf(fd) === undefined) this.close(fd);
		this.lastCloses.closedAll((fd) => this.pathOf(fd) === undefined);
		this.forgetFiles();
	}

	forgetFiles(): void {
		for (const [fd, file] of this.#files) {
			file.close();
			if (!this.open.has(fd)) this.#machine.shared.setKind(this, fd, descriptorKinds.unseen);
		}
		this.#files.clear();
	}

	#deletePosixTimers(): void {
		for (const { timer } of this.posixTimers.values()) timer.stop();
		this.posixTimers.clear();
	}

	dispose(): void {
		this.#deletePosixTimers();
		for (const timer of this.intervalTimers.values()) timer.stop();
		for (const fd of [...this.open.keys()]) this.close(fd);
		this.lastCloses.closedAll(() => true);
		this.forgetFiles();
		close(this.#pidfd);
		this.#machine.shared.releaseTable(this);
	}
}

/** Reads a number of proc_pid_status(5) in the innermost namespace; 0 for a process that has ended. */
function lastNumber(pid: number, tid: number, name: string): number {
	try {
		const status = readFileSync(`/proc/${pid}/task/${tid}/status`, 'latin1');
		return Number(new RegExp(`^${name}:.*\\s(\\d+)$`, 'm').exec(status)?.[1] ?? 0);
	} catch {
		return 0;
	}
}

/** A futex. */
export interface FutexWord {
	/** Names it: threads of other processes have it too if it is in shared memory. */
	readonly word: string;
	/** Where it is, if it is in the process's own memory. */
	readonly address: number | undefined;
}

/** What a thread waits for. */
export interface Waiting {
	/** Nanoseconds of the program's clock. */
	readonly until: number;
	readonly isReady?: (() => boolean) | undefined;
	/** Whether a line on stdin may wake it. */
	readonly stdin?: boolean;
	/** Signals wait until it continues: on Linux they do not interrupt a disk. */
	readonly isUninterruptible?: boolean;
	/** The thread has been woken, but runs only at `until`: see `go-wakeups.ts`. */
	readonly isDelayedWakeup?: boolean;
}

export class Thread implements Stallable {
	readonly tracee: Tracee;
	readonly process: Process;
	/** Counts the threads of the program: the same in every run. */
	readonly number: number;
	/** The syscall that it is stopped in. */
	call = -1;
	/** Its syscall has to be handled when it continues. */
	isInCall = false;
	/** The kernel has tried its syscall, which has to restart. */
	isAfterCall = false;
	waiting: Waiting | undefined;
	/** When the syscall that it waits in ends; kept while the syscall is repeated. */
	deadline: number | undefined;
	/** The deadline is a time of the wall clock, so a step of that clock moves it. */
	followsWallClock = false;
	/** When its syscall began. */
	calledAt = 0;
	/** Frees what its syscall holds while it waits. */
	endWait: (() => void) | undefined;
	/** Its real signal mask, while all signals are blocked for the retry of a syscall. */
	savedMask: SignalSet | undefined;
	readonly cpuClock: CpuClock = new CpuClock();
	/** The futex that it waits on, with the mask of `FUTEX_WAIT_BITSET`. */
	futex: (FutexWord & { readonly bits: number }) | undefined;
	/** What wakes it has happened: a futex, a sync. */
	isWoken = false;
	isInterrupted = false;
	/** The bytes of its `write` that a pipe or a file has taken already. */
	written = 0;
	/** Called when the kernel has executed the syscall. */
	finish: Finish | undefined;
	/** Arguments to restore when the syscall has finished. */
	changed: Uint32Array | undefined;
	/** How it continues: a request of `ptrace`. */
	request: number = PTRACE_CONT;
	/** The kernel writes 0 there and wakes a futex when the thread ends. */
	clearAddress = 0;
	/** The child for which a `vfork` waits. */
	vforkChild = 0;
	/** Its syscall may change the readiness of descriptors. */
	changesReadiness = false;
	/**
	 * It must not be preempted before its next stop. For example, its syscall would not block now, but might after other threads have run.
	 */
	isUrgent = false;
	/** It has called `exit`, but its process goes on. */
	isZombie = false;
	/** The result of the sync that it waited for. */
	syncResult = 0;
	/** When it was first found to wait for another thread in a loop; absent after its next syscall. */
	spinsSince: number | undefined;
	/** How often it has read a clock since its last syscall. */
	clockReads = 0;
	/** After it was found spinning, the watchdog checks it sooner, until this many looks have found no loop. */
	earlyLooks = 0;
	restedAt = 0;
	/** Stops until it yields to another thread. */
	quantum = 0;
	/** The mask of the CPUs that it may use. */
	affinity: number = allCpus;

	#signals: SignalState | undefined;
	#namespacePid = 0;
	#seenVersion = 0;
	/** The signals that its process had got when none waited. */
	#handledSignals = -1;

	constructor(tid: number, process: Process, number: number) {
		this.tracee = new Tracee(tid);
		this.process = process;
		this.number = number;
		process.threads.set(tid, this);
	}

	get cpu(): number {
		return cpuOf(this.number, this.affinity);
	}

	get signals(): SignalState {
		const { pid, signalVersion } = this.process;
		if (this.#signals === undefined || this.#seenVersion !== signalVersion) {
			this.#signals = signalStateOf(pid, this.tracee.tid);
			this.#seenVersion = signalVersion;
		}
		return this.#signals;
	}

	/** The pending signals, including blocked ones. */
	get pendingSignals(): SignalSet {
		const { signalCount } = this.process;
		if (this.#handledSignals === signalCount) return 0n;
		const pending = this.signals.own | this.signals.shared;
		if (pending === 0n) this.#handledSignals = signalCount;
		return pending;
	}

	/** Returns the pending signals that it would handle, or die of. */
	takes(signals: SignalState): SignalSet {
		const at = this.isInCall ? temporaryMaskAt(this.tracee, this.call) : 0;
		return effective(signals, at === 0 ? signals.blocked : readSignals(this.tracee, at));
	}

	/** Its TID in the machine's namespace. */
	get namespacePid(): number {
		this.#namespacePid ||= lastNumber(this.process.pid, this.tracee.tid, 'NSpid');
		return this.#namespacePid;
	}
}
