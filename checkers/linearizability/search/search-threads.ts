import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Intervals } from '../encoding/problem.ts';
import type { TransitionData } from '../encoding/transition-data.ts';
import type { SearchAttempt } from './attempt.ts';
import type { SolveLimits } from './solved-part.ts';

/** A part to search, in a form that can be sent to another thread. */
export interface ThreadTask {
	readonly intervals: Intervals;
	readonly transitions: TransitionData;
	readonly initialState: number;
}

export interface ThreadRequest {
	readonly task: ThreadTask;
	readonly budget: number;
	/** Unix time in milliseconds, with the sub-millisecond precision of `performance`. */
	readonly deadline: number;
	readonly memoryBytes: number;
}

/** A pool of worker threads that run attempts. They start with the first attempt, and the caller must terminate them. */
export class SearchThreads {
	readonly #size: number;
	readonly #threads: Thread[] = [];

	constructor(size: number) {
		this.#size = size;
	}

	/**
	 * Runs one attempt for each task in parallel, and returns the results in the order of the tasks. The result is
	 * undefined if the thread failed or exceeded its share of the memory.
	 */
	async attemptAll(
		tasks: readonly ThreadTask[],
		budget: number,
		limits: SolveLimits,
	): Promise<readonly (SearchAttempt | undefined)[]> {
		const deadline = limits.deadline + performance.timeOrigin;
		const memoryBytes = Math.floor(limits.memoryBytes / this.#size);
		const results: (SearchAttempt | undefined)[] = tasks.map(() => undefined);
		let next = 0;
		const work = async (thread: Thread) => {
			while (next < tasks.length && !thread.isOver) {
				const index = next++;
				const found = await thread.ask({ task: tasks[index]!, budget, deadline, memoryBytes });
				results[index] = found?.wasShortOfMemory === true ? undefined : found;
			}
		};
		await Promise.all(this.#start(Math.min(this.#size, tasks.length)).map(work));
		return results;
	}

	async end(): Promise<void> {
		await Promise.all(this.#threads.splice(0).map((thread) => thread.end()));
	}

	#start(count: number): readonly Thread[] {
		const file = threadFile();
		while (file !== undefined && this.#threads.length < count) this.#threads.push(new Thread(file));
		return this.#threads;
	}
}

class Thread {
	readonly #worker: Worker;
	#resolve: ((attempt: SearchAttempt | undefined) => void) | undefined;
	isOver = false;

	constructor(file: URL) {
		this.#worker = file.pathname.endsWith('.ts') ? new Worker(loadSource(file), { eval: true }) : new Worker(file);
		this.#worker.on('message', (attempt: SearchAttempt) => this.#resolve?.(attempt));
		this.#worker.on('error', () => this.#fail());
		this.#worker.on('exit', () => this.#fail());
	}

	/** Resolves to undefined if the thread exits first. */
	ask(request: ThreadRequest): Promise<SearchAttempt | undefined> {
		return new Promise((resolve) => {
			this.#resolve = resolve;
			if (this.isOver) resolve(undefined);
			else this.#worker.postMessage(request);
		});
	}

	async end(): Promise<void> {
		this.isOver = true;
		await this.#worker.terminate();
	}

	#fail(): void {
		this.isOver = true;
		this.#resolve?.(undefined);
	}
}

/** In a checkout the module is TypeScript, so its thread must load `tsx` first. */
function loadSource(file: URL): string {
	return `import('tsx/esm/api').then(({ register }) => { register(); return import(${JSON.stringify(file.href)}); })`;
}

/**
 * Finds the worker's module. In the sources and in the library it is next to this file; in a bundle it is next to the
 * program, or one folder above its chunks. Returns undefined if a bundle of the library lacks it.
 */
function threadFile(): URL | undefined {
	const name = `search-thread${extname(new URL(import.meta.url).pathname)}`;
	return ['./', '../'].map((folder) => new URL(`${folder}${name}`, import.meta.url)).find((file) => existsSync(file));
}
