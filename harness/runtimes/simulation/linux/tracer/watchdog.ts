import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';
import { limitOf, memoryExceeded } from '../containment/limits.ts';
import { type MemoryWatch, memoryWatch } from '../containment/memory-watch.ts';
import type { Thread } from '../process/process.ts';

/** Why the running thread was stopped. */
export type Alarm = (typeof alarms)[number];
const alarms = [
	'computes',
	'computes for long',
	'computes without end',
	'waits in the kernel',
	'keeps the tracer waiting',
] as const;

const defaultLimits = {
	intervalMs: 20,
	/** CPU time after which a thread may be waiting for another one in a loop. */
	computingMs: 200,
	/** The same for a thread that has done so before. It is also the interval of the looks at that thread. */
	spinningMs: 3,
	/** CPU time without a syscall after which the weaker loop detector applies. */
	longMs: 2_500,
	/** CPU time without a syscall that ends the run. */
	endlessMs: 60_000,
	/** How long a thread may sleep in the kernel. All blocking syscalls should block in the simulation instead. */
	sleepingMs: 10_000,
	/** CPU time after which the tracer gets control in any case, so that it can notice an interruption. */
	waitingMs: 250,
	/** Between two measurements of a machine's memory. */
	memoryMs: 100,
} as const;

/**
 * The thread of the program that runs now; how many times a program has continued; the alarm, and the thread that it stops; the CPU time
 * between two alarms; the memory limit; the thread's CPU time at the alarm. The watchdog replaces the thread by -1 when it kills it for exceeding that limit.
 */
const slots = new Int32Array(new SharedArrayBuffer(28));
const slot = { thread: 0, count: 1, alarm: 2, stopped: 3, computingMs: 4, memoryMb: 5, computedMs: 6 } as const;

/** Element 0 is the id of the program's thread that runs now, or 0. */
export const watchedThread: Int32Array = slots.subarray(slot.thread, slot.thread + 1);

type Limits = Readonly<Record<keyof typeof defaultLimits, number>>;
type Data = { readonly slots: Int32Array; readonly limits: Limits };

/**
 * Runs in a thread of its own: the one that runs the program waits in the kernel. It counts the program's CPU time, because a busy host
 * must not change a run.
 */
function watch(
	{ workerData }: { workerData: Data },
	{ readFileSync }: typeof import('node:fs'),
	memory: MemoryWatch,
): void {
	const { slots, limits } = workerData;
	let last = -1;
	let lastThread = 0;
	let hasLooked = false;
	let startMs = 0;
	let lookedMs = 0;
	let untilLookMs = 0;
	let asleepMs = 0;
	let stoppedMs = 0;
	const stop = (thread: number, alarm: number): void => {
		Atomics.store(slots, 3, thread);
		Atomics.store(slots, 2, alarm);
		process.kill(thread, 'SIGSTOP');
	};
	const look = (thread: number, isNew: boolean, intervalMs: number): void => {
		const usedMs = Number(readFileSync(`/proc/${thread}/schedstat`, 'latin1').split(' ')[0]) / 1e6;
		if (isNew) {
			startMs = lookedMs = stoppedMs = usedMs;
			untilLookMs = Atomics.load(slots, 4);
			asleepMs = 0;
		}
		const isAsleep = /\) S /.test(readFileSync(`/proc/${thread}/stat`, 'latin1'));
		asleepMs = isAsleep ? asleepMs + intervalMs : 0;
		if (asleepMs >= limits.sleepingMs) stop(thread, 4);
		else if (usedMs - startMs >= limits.endlessMs) stop(thread, 3);
		else if (usedMs - lookedMs >= untilLookMs) {
			lookedMs = stoppedMs = usedMs;
			untilLookMs *= 2;
			Atomics.store(slots, 6, usedMs - startMs);
			stop(thread, usedMs - startMs >= limits.longMs ? 2 : 1);
		} else if (usedMs - stoppedMs >= limits.waitingMs) {
			stoppedMs = usedMs;
			stop(thread, 5);
		}
	};
	let measureAtMs = 0;
	// Memory grows only while a thread runs, so it is enough to measure the machine of that thread.
	const measure = (thread: number): void => {
		const beganMs = performance.now();
		if (beganMs < measureAtMs) return;
		if (!memory.exceeds(thread, Atomics.load(slots, 5))) {
			// Many processes take long to measure.
			measureAtMs = beganMs + Math.max(limits.memoryMs, 5 * (performance.now() - beganMs));
			return;
		}
		const running = Atomics.load(slots, 0);
		if (running <= 0 || !memory.isSameMachine(thread, running)) return;
		if (Atomics.compareExchange(slots, 0, running, -1) === running) memory.kill(running);
	};
	const tick = (intervalMs: number): void => {
		const hasSpun = Atomics.load(slots, 4) < limits.computingMs;
		const thread = Atomics.load(slots, 0);
		const nextMs = hasSpun ? limits.spinningMs : limits.intervalMs;
		setTimeout(tick, nextMs, nextMs);
		if (thread <= 0) return;
		const count = Atomics.load(slots, 1);
		const hasStopped = count !== last || thread !== lastThread;
		// Reading /proc is expensive. A thread that keeps stopping needs no look, unless it has spun before.
		const needsLook = !hasStopped || hasSpun;
		try {
			if (needsLook) look(thread, hasStopped || !hasLooked, intervalMs);
			measure(thread);
		} catch {
			// The thread has ended.
		}
		hasLooked = needsLook;
		last = count;
		lastThread = thread;
	};
	tick(0);
}

let worker: Worker | undefined;

/** Call it before programs start. The first call decides the limits on time. */
export function startWatchdog(limits: Partial<Limits> = {}): void {
	slots[slot.memoryMb] = limitOf('memoryMb');
	if (worker !== undefined) return;
	const koffi = JSON.stringify(createRequire(import.meta.url).resolve('koffi'));
	const memory = `(${memoryWatch.toString()})(require('node:fs'), () => require(${koffi}))`;
	// Some compilers name functions by a helper, which the new thread lacks.
	const source = `const __name = (value) => value; (${watch.toString()})(require('node:worker_threads'), require('node:fs'), ${memory})`;
	worker = new Worker(source, {
		eval: true,
		// An inherited `--input-type=module` would take `require` away.
		execArgv: [],
		workerData: { slots, limits: { ...defaultLimits, ...limits } },
	});
	worker.unref();
}

/** The thread goes on with what it computed at the last alarm. */
let isSame = false;

/** Watches a thread of a program while this thread waits for it. Throws if its machine exceeds the memory limit. */
export function watched<Result>({ tracee, earlyLooks }: Thread, run: () => Result): Result {
	slots[slot.computingMs] = earlyLooks > 0 ? defaultLimits.spinningMs : defaultLimits.computingMs;
	if (!isSame) slots[slot.count] = (slots[slot.count]! + 1) | 0;
	isSame = false;
	slots[slot.thread] = tracee.tid;
	const result = run();
	if (Atomics.exchange(slots, slot.thread, 0) === -1) throw memoryExceeded('memory');
	return result;
}

/** Whether a `SIGSTOP` is on its way to the thread. */
export function isBeingStopped(tid: number): boolean {
	return Atomics.load(slots, slot.alarm) !== 0 && Atomics.load(slots, slot.stopped) === tid;
}

/** The alarm since the last call, if any. */
export function takeAlarm(): Alarm | undefined {
	isSame = true;
	return alarms[Atomics.exchange(slots, slot.alarm, 0) - 1];
}

/** The CPU time that the thread of the last alarm had used without a stop, in milliseconds. */
export function computedMs(): number {
	return Atomics.load(slots, slot.computedMs);
}

/** Takes the alarm if it only says that the thread computes. Returns whether it did. */
export function dismissAlarm(): boolean {
	isSame = true;
	return [1, 2, 5].some((alarm) => Atomics.compareExchange(slots, slot.alarm, alarm, 0) === alarm);
}
