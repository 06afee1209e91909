import { AbortedError } from '../../controller/run-test.ts';

/**
 * Runs a task, and aborts it through its signal on Ctrl-C or SIGTERM. The task then heals all faults and removes its
 * resources. Further signals are ignored. Rejects with an `AbortedError` if the task was aborted.
 *
 * A task calls `release` when it has nothing left to heal or to remove. From then on a signal ends the process, even if a checker
 * keeps its only thread busy.
 */
export async function interruptible<T>(
	note: (text: string) => void,
	task: (signal: AbortSignal, release: () => void) => Promise<T>,
): Promise<T> {
	const controller = new AbortController();
	const onSignal = (): void => {
		if (controller.signal.aborted) {
			note("Still healing faults and removing the run's resources.");
			return;
		}
		note("Interrupted: healing faults and removing the run's resources.");
		controller.abort(new AbortedError('Interrupted'));
	};
	const release = (): void => {
		// After an interruption, the command has already printed why it ended.
		if (controller.signal.aborted) return;
		process.off('SIGINT', onSignal);
		process.off('SIGTERM', onSignal);
	};
	process.on('SIGINT', onSignal);
	process.on('SIGTERM', onSignal);
	try {
		const result = await task(controller.signal, release);
		controller.signal.throwIfAborted();
		return result;
	} catch (error) {
		// A worker that is terminated during a run throws a different error.
		throw error instanceof Error && error.name === 'AbortError' ? controller.signal.reason : error;
	} finally {
		release();
	}
}

/**
 * Runs a task that has an intermediate result at any time. The first Ctrl-C or SIGTERM requests that result; a second
 * one ends the process.
 */
export async function untilInterrupted<T>(
	note: (text: string) => void,
	task: (signal: AbortSignal) => Promise<T>,
	result = 'the smallest run',
): Promise<{ readonly result: T; readonly interrupted: boolean }> {
	const controller = new AbortController();
	const onSignal = (): void => {
		note(`Interrupted: keeping ${result} so far.`);
		controller.abort(new AbortedError('Interrupted'));
	};
	process.once('SIGINT', onSignal);
	process.once('SIGTERM', onSignal);
	try {
		return { result: await task(controller.signal), interrupted: controller.signal.aborted };
	} finally {
		process.off('SIGINT', onSignal);
		process.off('SIGTERM', onSignal);
	}
}
