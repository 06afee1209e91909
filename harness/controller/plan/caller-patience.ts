/** Measures how long a program waits for a request, by keeping a fault active until the program gives up. Times are in milliseconds. */
import {
	type AimedFault,
	type ConnectionFault,
	effectOfAction,
	isConnectionFault,
	type ReachedCall,
} from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { TriggeredFault } from '../prepare/schedule/plan-triggered-fault.ts';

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

/**
 * The delays that follow the experiments of one nemesis: just in time, and just too late. They take turns, because a bug may need a race
 * too. When each has been tried, another kind of message can get its experiment.
 */
export class MessageDelays {
	readonly #choose: (call: ReachedCall) => AimedFault | undefined;
	readonly #measuredTargets = new Set<string | undefined>();
	readonly #delays: { readonly fault: AimedFault & ConnectionFault; readonly forMs: number }[] = [];
	#untried = 0;

	/** @param choose returns the fault of an experiment, or undefined to pass over a call */
	constructor(choose: (call: ReachedCall) => AimedFault | undefined) {
		this.#choose = choose;
	}

	/** @param timeoutMs undefined if the caller has never given up */
	measured(fault: AimedFault, timeoutMs: number | undefined): void {
		this.#measuredTargets.add(fault.at.target);
		if (timeoutMs === undefined || !isConnectionFault(fault)) return;
		const delays = [0.9, 1.1].map((factor) => ({ fault, forMs: Math.round(factor * timeoutMs) }));
		this.#delays.unshift(...delays);
		this.#untried = delays.length;
	}

	/** The fault for this call, if it gets one. Any node may get the next delay, because the last one may have moved a lease. */
	at(call: ReachedCall): Pick<TriggeredFault, 'fault' | 'forMs'> | undefined {
		const { node, at, connectionEffects } = call;
		const experiment = this.#untried === 0 && !this.#measuredTargets.has(at.target) ? this.#choose(call) : undefined;
		if (experiment !== undefined) return { fault: experiment, forMs: 'timeout' };
		const [next] = this.#delays;
		if (next === undefined || next.fault.at.target !== at.target) return undefined;
		if (!connectionEffects?.includes(effectOfAction(next.fault))) return undefined;
		this.#delays.push(this.#delays.shift()!);
		this.#untried = Math.max(0, this.#untried - 1);
		return { fault: { ...next.fault, nodes: [node], at }, forMs: next.forMs };
	}
}
