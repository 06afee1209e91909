import { readdirSync, readFileSync } from 'node:fs';
import { sessionOf } from '../host/process-identity.ts';

/** The scheduler statistics of a thread, in nanoseconds. */
export interface CpuTimes {
	readonly ran: number;
	/** How long it has been runnable but waiting for a CPU. */
	readonly waited: number;
}

export type CpuTimesByThread = ReadonlyMap<string, CpuTimes>;

const sampleMs = 1_000;
/** A thread that waits for less than this fraction of the time is slow, but not starved. */
const starvedShare = 0.8;
/**
 * Threads that take turns working also take turns waiting. They are starved if together they get less than this
 * fraction of the CPU time that they want.
 */
const servedShare = 0.1;
/** The clock does not stop, so that a run with many busy nodes ends. */
const speedWhenStarved = 0.25;

const sessions = new Set<number>();
let speed = 1;
let sampling: NodeJS.Timeout | undefined;

/**
 * Slows down the clocks of all runs while the processes of this session are starved of CPU.
 *
 * @returns a function that stops watching
 */
export function watchForStarvation(session: number): () => void {
	sessions.add(session);
	sampling ??= startSampling();
	return () => {
		sessions.delete(session);
		if (sessions.size > 0) return;
		clearInterval(sampling);
		sampling = undefined;
		speed = 1;
	};
}

/** The speed of the clocks of runs: 1 unless a node is starved. */
export function clockSpeed(): number {
	return speed;
}

/**
 * Whether threads were starved between two samples.
 *
 * @param elapsedNanos the time between the samples
 */
export function isStarved(before: CpuTimesByThread, after: CpuTimesByThread, elapsedNanos: number): boolean {
	const limit = starvedShare * elapsedNanos;
	let ran = 0;
	let waited = 0;
	for (const [thread, times] of after) {
		const earlier = before.get(thread) ?? { ran: 0, waited: 0 };
		if (times.waited - earlier.waited >= limit) return true;
		ran += times.ran - earlier.ran;
		waited += times.waited - earlier.waited;
	}
	return waited >= limit && ran < servedShare * (ran + waited);
}

function startSampling(): NodeJS.Timeout {
	let before: CpuTimesByThread = new Map();
	let sampledAt = process.hrtime.bigint();
	return setInterval(() => {
		const after = cpuTimesOf(sessions);
		const now = process.hrtime.bigint();
		speed = isStarved(before, after, Number(now - sampledAt)) ? speedWhenStarved : 1;
		before = after;
		sampledAt = now;
	}, sampleMs).unref();
}

/** Reads proc_pid_schedstat(5) of all threads of these sessions. Empty on systems other than Linux. */
export function cpuTimesOf(wanted: ReadonlySet<number>): CpuTimesByThread {
	const all = new Map<string, CpuTimes>();
	for (const pid of namesIn('/proc')) {
		if (!/^\d+$/.test(pid) || !wanted.has(sessionOf(Number(pid)) ?? 0)) continue;
		for (const thread of namesIn(`/proc/${pid}/task`)) {
			const times = timesIn(`/proc/${pid}/task/${thread}/schedstat`);
			if (times !== undefined) all.set(thread, times);
		}
	}
	return all;
}

/** The kernel may not record wait times, and the thread may have exited. */
function timesIn(file: string): CpuTimes | undefined {
	try {
		const [ran, waited] = readFileSync(file, 'utf8').split(' ').map(Number) as [number, number];
		return { ran, waited };
	} catch {
		return undefined;
	}
}

function namesIn(folder: string): readonly string[] {
	try {
		return readdirSync(folder);
	} catch {
		return [];
	}
}
