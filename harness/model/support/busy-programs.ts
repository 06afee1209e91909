/* The tracer tells the progress line which thread of a program keeps a run busy. The tracer may be in a worker thread. */
import { BroadcastChannel, isMainThread } from 'node:worker_threads';
import { reportPhases } from './phases.ts';

const channelName = 'faultline-busy-programs';
const listeners = new Set<(text: string) => void>();

/** @param text such as `thread 7 (worker) of python3 is busy in blas_thread_server` */
export function reportBusy(text: string): void {
	for (const listener of listeners) listener(text);
	if (isMainThread) return;
	reportPhases();
	const channel = new BroadcastChannel(channelName);
	channel.postMessage(text);
	channel.close();
}

/** Calls the listener for each report, until the returned function is called. The event loop may be blocked meanwhile. */
export function hearBusy(listener: (text: string) => void): () => void {
	const channel = new BroadcastChannel(channelName).unref();
	channel.onmessage = (message) => listener((message as { readonly data: string }).data);
	listeners.add(listener);
	return () => {
		listeners.delete(listener);
		channel.close();
	};
}
