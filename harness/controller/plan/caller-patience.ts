/** Measures how long a program waits for a request, by keeping a fault active until the program gives up. Times are in milliseconds. */
import type { AimedFault } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';

/** The experiment ends here if the caller never gives up. */
const longestMs = 120_000;
/** A caller that closes or repeats sooner has not waited for an answer. */
const timeoutMinMs = 50;
/** The time for a retry to overtake the held message. */
const overtakingMs = 2_000;
/** Only silence shows that the retries are used up. */
const silenceMinMs = 30_000;

/**
 * Calls `end` some time after the caller has closed the connection of a held message. It passes the caller's timeout: the time of
 * that close, or else of the first retry. A retry does not end the experiment, because another thread may send the same bytes.
 */
export function awaitTimeout(cluster: Cluster, fault: AimedFault, end: (timeoutMs: number | undefined) => void): void {
	const { clock } = cluster;
	const beganAt = clock.now();
	let retriedMs: number | undefined;
	let hasClosed = false;
	const cancel = clock.setTimer(longestMs * 1e6, () => end(retriedMs));
	cluster.watchCaller?.(fault, (reaction) => {
		const waitedMs = Math.round((clock.now() - beganAt) / 1e6);
		if (waitedMs < timeoutMinMs || hasClosed) return;
		if (reaction === 'retries') retriedMs ??= waitedMs;
		else {
			hasClosed = true;
			cancel();
			clock.setTimer((waitedMs + overtakingMs) * 1e6, () => end(waitedMs));
		}
	});
}

/** Calls `end` when the caller has been silent for longer than an exponential backoff explains. */
export function awaitLastRetry(cluster: Cluster, fault: AimedFault, end: () => void): void {
	const { clock } = cluster;
	const beganAt = clock.now();
	let cancel = clock.setTimer(silenceMinMs * 1e6, end);
	cluster.watchCaller?.(fault, (reaction) => {
		if (reaction !== 'retries') return;
		const triedMs = Math.floor((clock.now() - beganAt) / 1e6);
		cancel();
		cancel = clock.setTimer(Math.min(silenceMinMs + triedMs, longestMs - triedMs) * 1e6, end);
	});
}

/** The delays that follow the experiment: just in time, and just too late. */
export function delaysAround(timeoutMs: number | undefined): readonly number[] {
	return timeoutMs === undefined ? [] : [0.9, 1.1].map((factor) => Math.round(factor * timeoutMs));
}
