import { parentPort } from 'node:worker_threads';
import { layOut } from '../encoding/problem.ts';
import { transitionsOf } from '../encoding/transition-data.ts';
import { attempt, type SearchAttempt } from './attempt.ts';
import type { ThreadRequest } from './search-threads.ts';

/** A thread of `SearchThreads`. It processes one request at a time. */
parentPort?.on('message', (request: ThreadRequest) => parentPort?.postMessage(answer(request)));

function answer({ task, budget, deadline, memoryBytes }: ThreadRequest): SearchAttempt {
	const { intervals, initialState } = task;
	const transitions = transitionsOf(task.transitions);
	const problem = layOut(intervals, transitions);
	const step = () => {
		throw new Error('Expected the kernel to know the steps of a model that is searched in a thread');
	};
	// `performance.now()` counts from the start of each thread.
	const limits = { deadline: deadline - performance.timeOrigin, memoryBytes };
	return attempt({ problem, transitions, initialState, step, lookahead: undefined }, budget, limits);
}
