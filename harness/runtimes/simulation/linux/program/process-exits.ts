/** Tells the failures of a program's processes from their ordinary exits, by what each process has done. */
import { basename } from 'node:path';
import { hasStackTrace } from '../../../../model/support/log-excerpt.ts';
import {
	crashOf,
	failsToStop,
	isCrashSignal,
	type NodeExit,
	OutputTail,
	type ProcessEnd,
	signalName,
} from '../../../exits.ts';
import { SIGABRT, SIGALRM, SIGHUP, SIGINT, SIGPIPE, SIGQUIT, SIGTERM } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { portlessStartMs } from '../../../shared/supervisor.ts';
import type { ExitDetails, ProgramEnvironment } from '../../os/program.ts';
import { signalBit, signalStateOf } from '../kernel/signals.ts';
import type { Process, Thread } from '../process/process.ts';
import { captureStack } from '../stacks/capture-stack.ts';

/** The signals with which one process tells another to exit. */
const stopSignals: readonly number[] = [SIGINT, SIGQUIT, SIGTERM];
/** A helper ends like this in a pipeline, at its own time limit, or when its terminal closes. */
const helperSignals: readonly number[] = [SIGPIPE, SIGALRM, SIGHUP];
/** The syscalls in which a worker waits for its next job. */
const idleCalls: ReadonlySet<number> = new Set([
	...[call.read, call.readv, call.recvfrom, call.recvmsg, call.futex, call.nanosleep, call.clock_nanosleep],
	...[call.poll, call.ppoll, call.select, call.pselect6, call.epoll_wait, call.epoll_pwait],
]);
/** A process that exits this soon after a descendant has failed only passes that on, as a shell or `npm start` does. */
const passOnNanos = 1e9;

/** What a process has done. Times are on the program's clock. */
interface Conduct {
	executable: string;
	readonly output: OutputTail;
	/** Whether its parent had accepted a connection before it forked, as for the backend of one connection. */
	readonly isPerRequest: boolean;
	hasAccepted?: true;
	hasForked?: true;
	wasIdle?: true;
	/** The signals that other processes have sent to it. */
	readonly received: Set<number>;
	/** The last crash signal that it has handled. */
	handled?: { readonly thread: Thread; readonly signal: number };
	/** A crash signal whose handler has ended it. */
	exitedIn?: number;
	stack?: ProcessEnd['stack'];
}

/** The parts of a `ProgramState` that are needed here. */
interface Program {
	readonly host: Pick<ProgramEnvironment, 'childFailed'>;
	readonly machine: { readonly root: string };
	readonly now: number;
}

export class ProcessExits {
	/** Set when the first process has ended. */
	ofFirst: ExitDetails | undefined;
	readonly #program: Program;
	readonly #conducts = new WeakMap<Process, Conduct>();
	#isStopping = false;
	#diskErrorAt: number | undefined;
	#lastFailure: { readonly process: Process; readonly time: number; readonly exit: NodeExit } | undefined;

	constructor(program: Program) {
		this.#program = program;
	}

	forked(child: Process): void {
		this.#of(child);
		this.#of(child.parent!).hasForked = true;
	}

	executed(process: Process): void {
		this.#of(process).executable = process.executable;
	}

	/** Call it when a thread enters a syscall. */
	calls(thread: Thread): void {
		const { call: number, process } = thread;
		if (number === call.exit_group) this.#noteHandler(thread);
		if (number === call.accept || number === call.accept4) this.#of(process).hasAccepted = true;
	}

	/** Call it when the syscall of a thread blocks. */
	waits(thread: Thread): void {
		if (idleCalls.has(thread.call)) this.#of(thread.process).wasIdle = true;
	}

	wrote(process: Process, line: string): void {
		this.#of(process).output.add(line, this.#program.now / 1e6);
	}

	/** The error counts for all processes, because one may write for the others and tell them the result. */
	diskFailed(): void {
		this.#diskErrorAt = this.#program.now;
	}

	/** Another process of the program has sent it a signal. */
	signalled(process: Process, signal: number): void {
		this.#of(process).received.add(signal);
	}

	/** The program was asked to stop. */
	stopping(): void {
		this.#isStopping = true;
	}

	/** Call it before a signal is delivered to a stopped thread. */
	delivers(thread: Thread, signal: number): void {
		if (signal !== SIGABRT && !isCrashSignal(signalName(signal))) return;
		const { process, tracee } = thread;
		const conduct = this.#of(process);
		if (signal === SIGABRT) this.#noteHandler(thread);
		// The JVM and Go handle SIGSEGV in ordinary operation.
		if ((signalStateOf(process.pid, tracee.tid).caught & signalBit(signal)) === 0n) {
			tracee.load();
			conduct.stack = captureStack(thread, this.#program.machine.root, 'instruction');
		} else if (signal !== SIGABRT) conduct.handled = { thread, signal };
	}

	/** @param status of wait(2) */
	ended(process: Process, status: number): void {
		const { now, host } = this.#program;
		const conduct = this.#of(process);
		const end = this.#endOf(conduct, status);
		const cause = this.#passedOnBy(process, end);
		const { parent } = process;
		if (parent === undefined) {
			this.ofFirst = { ...end, cause };
			return;
		}
		const isFailure = cause === undefined && this.#isFailure(process, end, status & 0x7f);
		if (isFailure === false) return;
		const age = now - process.startedAt;
		const isStart = age < portlessStartMs * 1e6 && !conduct.hasAccepted && !conduct.isPerRequest;
		const program = basename(conduct.executable);
		const exit: NodeExit = {
			...end,
			process: 'child',
			program,
			failedStartAfter: isStart ? age : undefined,
			...(isFailure === 'unknown' && { mayBeHelper: true }),
		};
		const recorded = host.childFailed?.(exit) ?? exit;
		this.#lastFailure = { process, time: now, exit: recorded };
	}

	#of(process: Process): Conduct {
		let conduct = this.#conducts.get(process);
		if (conduct === undefined) {
			const parent = process.parent && this.#of(process.parent);
			const isPerRequest = parent !== undefined && (parent.hasAccepted ?? parent.isPerRequest);
			conduct = { executable: parent?.executable ?? '', output: new OutputTail(), isPerRequest, received: new Set() };
			this.#conducts.set(process, conduct);
		}
		return conduct;
	}

	/** A signal is blocked while its handler runs (sigaction(2)). */
	#noteHandler(thread: Thread): void {
		const conduct = this.#of(thread.process);
		if (conduct.handled?.thread !== thread) return;
		const { signal } = conduct.handled;
		const { blocked } = signalStateOf(thread.process.pid, thread.tracee.tid);
		if ((blocked & signalBit(signal)) !== 0n) conduct.exitedIn = signal;
	}

	#endOf({ exitedIn, output, stack }: Conduct, status: number): ProcessEnd {
		const { now } = this.#program;
		const killer = status & 0x7f;
		const signal = exitedIn ?? killer;
		return {
			code: exitCodeOf(status),
			signal: signal === 0 ? undefined : signalName(signal),
			...output.at(now / 1e6),
			stack,
			sinceDiskError: this.#diskErrorAt === undefined ? undefined : now - this.#diskErrorAt,
		};
	}

	/** The failure of a descendant, if the end of this process is only its consequence. */
	#passedOnBy(process: Process, end: ProcessEnd): NodeExit | undefined {
		const last = this.#lastFailure;
		if (last === undefined || this.#program.now - last.time > passOnNanos) return undefined;
		if (crashOf(end) !== undefined && end.signal !== last.exit.signal) return undefined;
		for (let above = last.process.parent; above !== undefined; above = above.parent) {
			if (above === process) return last.exit;
		}
		return undefined;
	}

	/** @param killer the signal that killed the child, or 0 */
	#isFailure(child: Process, end: ProcessEnd, killer: number): boolean | 'unknown' {
		const { received, hasAccepted, executable, isPerRequest, hasForked, wasIdle } = this.#of(child);
		if (crashOf(end) !== undefined) return true;
		// A supervisor such as gunicorn aborts a worker that hangs.
		if (received.has(SIGABRT)) return hasAccepted === true;
		// A worker may recycle itself with SIGTERM.
		if (end.code === 0 || received.has(killer) || killer === SIGTERM || killer === SIGINT) return false;
		if (this.#isStopping || stopSignals.some((signal) => received.has(signal))) return failsToStop(end);
		if (hasAccepted) return true;
		if (killer !== 0) return !helperSignals.includes(killer);
		const isCopy = executable === this.#of(child.parent!).executable;
		const hasStayed = this.#program.now - child.startedAt >= portlessStartMs * 1e6;
		if (hasStackTrace(end.lastLines)) return isCopy || hasStayed;
		// A subshell has forked, and passes on the code of a command.
		return isCopy && (wasIdle || hasStayed) && !isPerRequest && !hasForked ? 'unknown' : false;
	}
}

/** As a shell reports a status of wait(2). */
export function exitCodeOf(status: number): number {
	const signal = status & 0x7f;
	return signal === 0 ? (status >> 8) & 0xff : 128 + signal;
}
