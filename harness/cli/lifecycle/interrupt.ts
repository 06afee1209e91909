import { AbortedError } from '../../controller/run-test.ts';
import { watchInterruption } from '../../model/support/interruption.ts';
import { handleSignals, type KnownResult, takeSignal, untilWatched } from './signal-watchdog.ts';

type Note = (text: string) => void;
type Task<T> = (signal: AbortSignal) => Promise<T>;

/** The result of a task, which is an intermediate one if it was interrupted. */
export interface Interruptible<T> {
	readonly result: T;
	readonly interrupted: boolean;
}

let hasBeenInterrupted = false;
let isHeld = false;

/** Whether a task of this process was interrupted. A command then prints what it has, and starts nothing new. */
export function wasInterrupted(): boolean {
	return hasBeenInterrupted;
}

/**
 * Until the result is disposed, a signal between two tasks does not end the process, but aborts the next task. So a command can print
 * what it has.
 */
export function holdSignals(): Disposable {
	const release = handleSignals(() => {
		isHeld = true;
	});
	return {
		[Symbol.dispose]() {
			hasBeenInterrupted ||= isHeld;
			isHeld = false;
			if (!hasBeenInterrupted) release();
		},
	};
}

/**
 * Runs a task, and aborts it through its signal on Ctrl-C or SIGTERM. The task then heals all faults and removes its
 * resources. Further signals are ignored. Rejects with an `AbortedError` if the task was aborted.
 *
 * @param keepsResult returns the result of a task that ends normally although it was aborted
 */
export async function interruptible<T>(
	note: Note,
	task: Task<T>,
	{ keepsResult }: { readonly keepsResult?: boolean } = {},
): Promise<T> {
	const { result, interrupted } = await withSignal(task, note, {
		first: "Interrupted: healing faults and removing the run's resources.",
		further: "Still healing faults and removing the run's resources.",
	});
	if (interrupted && !keepsResult) throw new AbortedError('Interrupted');
	return result;
}

/**
 * Runs a task that has an intermediate result at any time. Ctrl-C or SIGTERM requests that result.
 *
 * @param known the result of the command if the task does not yield
 */
export function untilInterrupted<T>(
	note: Note,
	task: Task<T>,
	result = 'the smallest run',
	known?: KnownResult,
): Promise<Interruptible<T>> {
	return withSignal(task, note, { first: `Interrupted: keeping ${result} so far.`, known });
}

interface Notes {
	readonly first: string;
	readonly further?: string;
	readonly known?: KnownResult | undefined;
}

async function withSignal<T>(task: Task<T>, note: Note, { first, further, known }: Notes): Promise<Interruptible<T>> {
	const controller = new AbortController();
	const { signal } = controller;
	const abort = (): void => {
		if (signal.aborted) return;
		hasBeenInterrupted = true;
		note(first);
		controller.abort(new AbortedError('Interrupted'));
	};
	let count = 0;
	const release = handleSignals(() => {
		if (++count > 1 && further !== undefined) note(further);
		abort();
	}, known);
	const poll = (): void => {
		if (takeSignal() || isHeld) abort();
	};
	using _ = watchInterruption(signal, poll);
	try {
		await untilWatched();
		const result = await task(signal);
		poll();
		return { result, interrupted: signal.aborted };
	} catch (error) {
		// A worker that is terminated during a run throws a different error.
		throw error instanceof Error && error.name === 'AbortError' ? signal.reason : error;
	} finally {
		// `npx` forwards Ctrl-C, and that second signal must not end the command before it has printed what it has.
		if (!signal.aborted) release();
	}
}
