import type { GeneratorContext, ProcessId, Random } from '../model/index.ts';

/**
 * The thread of a process. When a process is retired (its operation ended in `info`), a new one with another number
 * continues on its thread.
 */
export function threadOf(process: ProcessId, concurrency: number): ProcessId {
	return process === 'nemesis' ? process : process % concurrency;
}

/** Restricts a context to some processes. */
export function restrict(context: GeneratorContext, keep: (process: ProcessId) => boolean): GeneratorContext {
	return new RestrictedContext(context, keep);
}

/**
 * Creates its lists only on demand: several contexts are created for every operation, and most generators read one
 * list or none. (It is a class, because an object literal with getters is ten times as slow.)
 */
class RestrictedContext implements GeneratorContext {
	readonly time: number;
	readonly concurrency: number;
	readonly random: Random;
	readonly rateFactor: number;
	readonly #whole: GeneratorContext;
	readonly #keep: (process: ProcessId) => boolean;
	#processes: readonly ProcessId[] | undefined = undefined;
	#freeProcesses: readonly ProcessId[] | undefined = undefined;

	constructor(whole: GeneratorContext, keep: (process: ProcessId) => boolean) {
		this.time = whole.time;
		this.concurrency = whole.concurrency;
		this.random = whole.random;
		this.rateFactor = whole.rateFactor ?? 1;
		this.#whole = whole;
		this.#keep = keep;
	}

	get processes(): readonly ProcessId[] {
		this.#processes ??= this.#whole.processes.filter(this.#keep);
		return this.#processes;
	}

	get freeProcesses(): readonly ProcessId[] {
		this.#freeProcesses ??= this.#whole.freeProcesses.filter(this.#keep);
		return this.#freeProcesses;
	}
}

/**
 * Copies a context with different processes. It copies each field separately: a spread is several times as slow, and
 * this runs for every operation. `Required` makes the compiler find a field that is missing here.
 */
export function withProcesses(
	context: GeneratorContext,
	freeProcesses: readonly ProcessId[],
	processes: readonly ProcessId[],
): Required<GeneratorContext> {
	return {
		time: context.time,
		freeProcesses,
		processes,
		concurrency: context.concurrency,
		random: context.random,
		rateFactor: context.rateFactor ?? 1,
		hasOpenRequests: context.hasOpenRequests ?? false,
		lateCompletions: context.lateCompletions,
	};
}

/** Returns a random free process. All have the same chance, so that none is starved. */
export function pickFreeProcess(context: GeneratorContext): ProcessId | undefined {
	return context.freeProcesses.length === 0 ? undefined : context.random.pick(context.freeProcesses);
}

/** The threads of a context in order, the nemesis last. */
export function threadsOf(context: GeneratorContext): readonly ProcessId[] {
	return context.processes.map((process) => threadOf(process, context.concurrency)).sort(byThread);
}

function byThread(a: ProcessId, b: ProcessId): number {
	if (a === 'nemesis') return b === 'nemesis' ? 0 : 1;
	return b === 'nemesis' ? -1 : a - b;
}
