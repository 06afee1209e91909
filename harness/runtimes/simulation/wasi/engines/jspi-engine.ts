import { setFlagsFromString } from 'node:v8';
import { type Context, createContext, runInContext, Script } from 'node:vm';
import { blocked, type CallResult } from '../../os/errno.ts';
import type { Execution, ProgramEnd, Wait } from '../../os/program.ts';
import { addedCalls, blockingCalls, systemCalls } from '../calls/system-calls.ts';
import { ProgramExit, type SystemCall, type WasiProcess } from '../process.ts';
import { endOf } from './program-end.ts';
import { compileModule, instantiate } from './web-assembly.ts';

/** WebAssembly's JavaScript Promise Integration, in a context with its own microtask queue. */
interface PromiseIntegration {
	readonly Promise: PromiseConstructor;
	readonly Suspending: new (call: (...args: never[]) => unknown) => object;
	promising(call: unknown): () => Promise<void>;
	settled(promise: Promise<void>, fulfilled: () => void, rejected: (error: unknown) => void): void;
}

interface Engine {
	readonly api: PromiseIntegration;
	/** Runs a task and then every microtask that it caused, before it returns. */
	run(task: () => void): void;
}

let engine: Engine | undefined;

/** Whether this version of Node has it: 24 and later. */
export function hasPromiseIntegration(): boolean {
	return Number(process.versions.node.split('.')[0]) >= 24;
}

/**
 * Runs any program for WASI, and suspends it with JSPI.
 *
 * JSPI resumes a program in a microtask. The simulation must know when the program waits again, but it cannot wait
 * for a promise. So all promises are created in a context with `microtaskMode: 'afterEvaluate'`: its microtask queue
 * is empty when `runInContext` returns.
 */
export class JspiProgram {
	readonly #module: WebAssembly.Module;

	constructor(binary: Uint8Array) {
		this.#module = compileModule(binary);
	}

	start(process: WasiProcess): Execution {
		engine ??= createEngine();
		return new JspiExecution(engine, this.#module, process);
	}
}

class JspiExecution implements Execution {
	readonly #engine: Engine;
	readonly #process: WasiProcess;
	readonly #start: () => Promise<void>;
	#wake: () => void = () => {};
	#abort: () => void = () => {};
	end: ProgramEnd | undefined;

	constructor(engine: Engine, module: WebAssembly.Module, process: WasiProcess) {
		this.#engine = engine;
		this.#process = process;
		const calls: Record<string, unknown> = { ...systemCalls(process) };
		for (const name of blockingCalls)
			calls[name] = new engine.api.Suspending(this.#suspending(calls[name] as SystemCall));
		const { memory, _start } = instantiate(module, calls, addedCalls(process));
		process.memory.attach(memory);
		this.#start = engine.api.promising(_start);
	}

	get wait(): Wait | undefined {
		return this.#process.wait;
	}

	start(): void {
		const ended = (end: ProgramEnd): void => {
			this.end = end;
			this.#process.end();
		};
		this.#engine.run(() => {
			this.#engine.api.settled(
				this.#start(),
				() => ended({ exitCode: 0 }),
				(error) => ended(endOf(error)),
			);
		});
	}

	feed(line: string): void {
		this.#process.input.push(line);
	}

	resume(): void {
		this.#engine.run(this.#wake);
	}

	/** V8 never frees a suspended stack, nor the memory of its program: the stack has to be unwound. */
	dispose(): void {
		if (this.end === undefined) this.#engine.run(this.#abort);
	}

	#suspending(call: SystemCall): (...args: never[]) => CallResult | Promise<CallResult> {
		const attempt = (...args: never[]): CallResult | Promise<CallResult> => {
			const result = call(...args);
			if (result !== blocked) return result;
			return new this.#engine.api.Promise((resolve, reject) => {
				this.#wake = () => resolve(attempt(...args));
				this.#abort = () => reject(new ProgramExit(137));
			});
		};
		return attempt;
	}
}

function createEngine(): Engine {
	// It is on by default from Node 24.20, and later versions reject the flag.
	if (!('promising' in WebAssembly)) setFlagsFromString('--experimental-wasm-jspi');
	const context: Context = createContext({}, { microtaskMode: 'afterEvaluate' });
	// A handler from another context would run in the queue of that context.
	const api = runInContext(
		`({
			Promise,
			Suspending: WebAssembly.Suspending,
			promising: WebAssembly.promising,
			settled: (promise, fulfilled, rejected) => { promise.then(() => fulfilled(), (error) => rejected(error)); },
		})`,
		context,
	) as PromiseIntegration;
	const runTask = new Script('task()');
	return {
		api,
		run(task) {
			context['task'] = task;
			runTask.runInContext(context);
		},
	};
}
