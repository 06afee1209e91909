import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/**
 * Returns the milliseconds since it was created. A wall-clock limit would blame a program for a busy host, so limits
 * that terminate a program count its CPU time.
 */
export type Stopwatch = () => number;

/**
 * Measures the thread that calls it. Without `/proc` it measures the whole process, but at most the real time: then other
 * threads may use up the limit, as if it counted real time.
 */
export function measureThread(thread: string | undefined = nameThread()): Stopwatch {
	const start = thread === undefined ? undefined : cpuMsOf(thread);
	if (thread === undefined || start === undefined) return measureProcess();
	const realMs = measureTime();
	return () => {
		const now = cpuMsOf(thread);
		return now === undefined ? realMs() : now - start;
	};
}

/**
 * Measures the process tree: all threads of this process, and the programs that the calling thread simulates. It counts at most the
 * real time, so that work in parallel, such as the JIT compiler's, does not shorten a budget.
 */
export function measureProcess(): Stopwatch {
	const startedAt = performance.now();
	const before = process.cpuUsage();
	const programsBefore = programsMs();
	return () => {
		const { user, system } = process.cpuUsage(before);
		return Math.min(performance.now() - startedAt, (user + system) / 1000 + programsMs() - programsBefore);
	};
}

/** Measures the calling thread and the programs that it simulates. Simulations in other threads do not count. */
export function measureSimulation(): Stopwatch {
	const ofThread = measureThread();
	const programsBefore = programsMs();
	return () => ofThread() + programsMs() - programsBefore;
}

/** The `/proc` of each machine of this thread that is on. */
const machines = new Set<string>();
let endedMachinesMs = 0;
const msPerTick = 10;

/**
 * Counts the processes of a PID namespace in `measureProcess`. getrusage(2) misses them, because nobody waits for them. Call the
 * returned function before they end.
 *
 * @param proc where the `/proc` of the namespace is mounted
 */
export function countMachine(proc: string): () => void {
	machines.add(proc);
	return () => {
		if (machines.delete(proc)) endedMachinesMs += machineMs(proc);
	};
}

/** The CPU time of all programs that this thread has simulated, in milliseconds. */
export function programsMs(): number {
	return [...machines].reduce((sum, proc) => sum + machineMs(proc), endedMachinesMs);
}

/** Adds `utime`, `stime`, `cutime` and `cstime` of proc_pid_stat(5). The last two count the children that a process has reaped. */
function machineMs(proc: string): number {
	let ticks = 0;
	try {
		for (const pid of readdirSync(proc).filter((name) => /^\d+$/.test(name))) {
			const stat = readFileSync(`${proc}/${pid}/stat`, 'latin1');
			const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
			for (const field of fields.slice(11, 15)) ticks += Number(field);
		}
	} catch {
		// The machine was killed from outside, for example for its use of memory.
	}
	return ticks * msPerTick;
}

/** Measures real time, for work that mostly waits. */
export function measureTime(): Stopwatch {
	const startedAt = performance.now();
	return () => performance.now() - startedAt;
}

/**
 * The `/proc` path of the calling thread, for another thread that measures it: `4711/task/4712`. Undefined outside
 * Linux.
 */
export function nameThread(): string | undefined {
	try {
		return readlinkSync('/proc/thread-self');
	} catch {
		return undefined;
	}
}

/** Reads proc_pid_schedstat(5). A kernel without these statistics shows only zeros. */
function cpuMsOf(thread: string): number | undefined {
	try {
		const ran = Number(readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ')[0]);
		return ran > 0 ? ran / 1e6 : undefined;
	} catch {
		return undefined;
	}
}
