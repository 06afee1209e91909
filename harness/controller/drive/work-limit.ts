import type { TestOptions } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';

/** In the unit of the option `size`: minutes of CPU time for Linux programs, and more than a gigabyte of heap for nodes in TypeScript. */
const workMax = 20_000_000;
/** Storing and reading a trace takes several times as long as simulating it, so the trace has only this much of the waits. */
const tracedWorkMax = workMax / 20;

/**
 * Limits the work that the nodes do in all waits of a run together. The simulation skips idle time, but a system in a livelock would
 * use up the run's memory or its timeout before the deadline. A run with a `--recovery-limit` always waits that long.
 */
export class WorkLimit {
	/** Describes the first wait that was abandoned. */
	error: RuntimeError | undefined;
	readonly #cluster: Cluster;
	readonly #options: TestOptions;
	#before: number | undefined;

	constructor(cluster: Cluster, options: TestOptions) {
		this.#cluster = cluster;
		this.#options = options;
	}

	/**
	 * Call it before each pause of a wait. If it returns false, the wait ends although its deadline is not over.
	 *
	 * @param what the condition: `the replicas to agree`
	 * @param since when the condition became due, in nanoseconds
	 */
	allowsPause(what: string, since: number): boolean {
		const cluster = this.#cluster;
		if (!isDeterministic(cluster)) return true;
		this.#before ??= cluster.work();
		const work = cluster.work() - this.#before;
		if (work >= tracedWorkMax) cluster.cutOffTrace();
		if (work < workMax || this.#options.recoveryLimitMs !== undefined) return true;
		this.error ??= new RuntimeError(
			'too-busy',
			`Faultline waited ${formatSeconds(cluster.clock.now() - since)} for ${what}. The nodes were too busy to simulate until the deadline. ` +
				'To set a deadline of your own, pass --recovery-limit',
		);
		return false;
	}

	/** Abandons a wait that cannot change the verdict. Returns the error to throw. */
	abandonNeedlessWait(what: string): RuntimeError {
		this.error ??= new RuntimeError(
			'already-invalid',
			`Faultline waited in vain for ${what}. The run was already invalid, so the wait was not repeated under load`,
		);
		return this.error;
	}
}
