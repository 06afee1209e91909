import { readFileSync } from 'node:fs';
import { syscall } from '../../../shared/linux-abi/libc.ts';
import { CLONE_CHILD_CLEARTID, CLONE_THREAD, CLONE_VM } from '../../../shared/linux-abi/process.ts';
import { PTRACE_CONT, PTRACE_SYSCALL } from '../../../shared/linux-abi/ptrace.ts';
import { SIGKILL } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { workWeights } from '../../engine/work.ts';
import { waitForExits } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import { Process } from '../process/process.ts';
import { exitCodeOf } from './process-exits.ts';
import type { ProgramState } from './program-state.ts';

/** A thread has started another thread or a process. Returns how it continues; 0 if it waits. */
export function forked(program: ProgramState, thread: Thread, waitsForChild: boolean): number {
	const { tracee, process } = thread;
	const tid = tracee.eventMessage();
	const { cloneFlags, clearAddress } = argumentsOf(thread);
	let owner = process;
	if ((cloneFlags & CLONE_THREAD) === 0) {
		const sharesMemory = (cloneFlags & CLONE_VM) !== 0 || thread.call === call.vfork;
		owner = new Process(tid, process, program.machine, sharesMemory);
		owner.startedAt = program.now;
		program.processes.set(tid, owner);
		program.exits.forked(owner);
		program.machine.work += workWeights.process;
	}
	const child = program.addThread(tid, owner);
	if ((cloneFlags & CLONE_CHILD_CLEARTID) !== 0) child.clearAddress = clearAddress;
	child.affinity = thread.affinity;
	child.tracee.wait();
	program.scheduler.makeReady(child);
	if (waitsForChild) {
		thread.vforkChild = tid;
		return 0;
	}
	return thread.finish === undefined ? PTRACE_CONT : PTRACE_SYSCALL;
}

function argumentsOf({ tracee, call: number }: Thread): { cloneFlags: number; clearAddress: number } {
	if (number === call.clone) return { cloneFlags: tracee.arg(0), clearAddress: tracee.arg(3) };
	if (number !== call.clone3) return { cloneFlags: 0, clearAddress: 0 };
	return { cloneFlags: tracee.readNumber(tracee.arg(0)), clearAddress: tracee.readNumber(tracee.arg(0) + 16) };
}

export function executed(program: ProgramState, thread: Thread): number {
	thread.process.executed();
	// It has closed descriptors.
	program.machine.shared.forget();
	thread.clearAddress = 0;
	endVfork(program, thread.process.pid);
	thread.process.sites = new Map();
	program.stalls?.executed(thread);
	thread.finish = () => program.prepare(thread);
	return PTRACE_SYSCALL;
}

/** A thread has ended, and perhaps its process. */
export function ended(program: ProgramState, thread: Thread, status: number): void {
	const { process, tracee } = thread;
	const others = [...process.threads.values()].filter((other) => other !== thread);
	if (thread.call === call.exit && others.some(({ isZombie }) => !isZombie)) {
		program.removeThread(thread);
		wakeJoining(program, thread);
		return;
	}
	const ends = endsOf(process, others);
	processEnded(program, process, tracee.tid === process.pid ? status : (ends.get(process.pid) ?? status));
}

/** Another process has killed it. */
export function killed(program: ProgramState, process: Process): void {
	processEnded(program, process, endsOf(process, [...process.threads.values()]).get(process.pid) ?? SIGKILL);
}

function endsOf({ pid }: Process, threads: readonly Thread[]): ReadonlyMap<number, number | undefined> {
	return waitForExits(
		threads.map(({ tracee }) => tracee),
		new Set([pid]),
	);
}

function processEnded(program: ProgramState, process: Process, status: number): void {
	for (const thread of [...process.threads.values()]) program.removeThread(thread);
	program.processes.delete(process.pid);
	process.dispose();
	program.machine.shared.forget();
	endVfork(program, process.pid);
	program.locks.happened();
	const { parent } = process;
	parent?.childEvents.happened();
	parent?.exitedChildren.set(process.namespacePid, process.cpuClock.nanos + process.childCpuNanos);
	// Its children may have asked for a signal at its end.
	for (const other of program.processes.values()) {
		if (other === parent || other.parent === process) program.signalled(other);
	}
	program.exits.ended(process, status);
	if (parent === undefined) program.exitCode = exitCodeOf(status);
}

/** The first thread has called `exit`. The kernel does not report that while others go on. */
export function leaderExits(program: ProgramState, thread: Thread): void {
	thread.isZombie = true;
	thread.tracee.resume(PTRACE_CONT, 0);
	// Others must find what the kernel writes at the end of a thread: its robust mutexes, and the word that `pthread_join` waits for.
	while (!/\) [ZX] /.test(readFileSync(`/proc/${thread.tracee.tid}/stat`, 'latin1'))) syscall(call.sched_yield);
	wakeJoining(program, thread);
}

function wakeJoining(program: ProgramState, { clearAddress, process }: Thread): void {
	if (clearAddress !== 0) program.wakeFutex(process.futexKey(clearAddress), Number.POSITIVE_INFINITY);
}

function endVfork(program: ProgramState, pid: number): void {
	for (const thread of program.threads.values()) {
		if (thread.vforkChild !== pid) continue;
		thread.vforkChild = 0;
		program.scheduler.makeReady(thread);
	}
}
