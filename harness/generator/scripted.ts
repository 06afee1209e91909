import type { Generator, GeneratorEvent, Invocation } from '../model/index.ts';
import { exhausted, pending } from './next.ts';

/** An operation of a script. It starts when the previous one has ended, and not before `notBefore` (nanoseconds). */
export interface ScriptedOperation {
	readonly invocation: Invocation;
	readonly notBefore?: number;
	/** The thread that sends it. Default: that of the first process. */
	readonly thread?: number;
}

/** Sequential operations, written as a JavaScript generator function. Each `yield` returns the completion of its operation. */
export type OperationScript<Result = void> = globalThis.Generator<ScriptedOperation, Result, GeneratorEvent>;

/** Runs a script. Unlike other generators, the result serves only one run. */
export function scripted(script: OperationScript<unknown>, completion?: GeneratorEvent): Generator {
	const { done, value: step } = completion === undefined ? script.next() : script.next(completion);
	const running: Generator = {
		next: () => pending(running),
		update: (_, event) => (event.type === 'invoke' ? running : scripted(script, event)),
	};
	const ready: Generator = {
		next({ processes, freeProcesses, concurrency, time: now }) {
			if (done) return exhausted;
			const { invocation, notBefore = 0, thread } = step;
			const process = processes.find(
				(one) => thread === undefined || (one !== 'nemesis' && one % concurrency === thread),
			);
			if (process === undefined || !freeProcesses.includes(process)) return pending(ready);
			return { type: 'operation', operation: { process, time: Math.max(now, notBefore), invocation }, rest: running };
		},
		update: () => ready,
	};
	return ready;
}
