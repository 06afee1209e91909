import type { ClusterFault, Random, RepeatedFault } from '../../../model/index.ts';
import type { Cluster, FaultDone } from '../../../runtimes/cluster.ts';
import { drawNanos } from '../../../runtimes/shared/distribution.ts';

const nanosPerMs = 1e6;

/**
 * A fault that is injected and healed repeatedly: a crash loop consists of crashes, a strobing clock of steps. It
 * does not wait until nodes are up, so some are killed during their recovery.
 */
export class FaultCycle {
	readonly #cluster: Cluster;
	readonly #fault: RepeatedFault;
	readonly #failed: (error: Error) => void;
	readonly #random: Random;
	/** The fault that is currently injected. */
	#active: ClusterFault | undefined;
	/** The number of heals in progress. */
	#healing = 0;
	#cancel: () => void = () => {};
	#ended: FaultDone | undefined;

	constructor(cluster: Cluster, fault: RepeatedFault, failed: (error: Error) => void) {
		this.#cluster = cluster;
		this.#fault = fault;
		this.#failed = failed;
		this.#random = cluster.random(`cycle:${fault.kind}:${fault.nodes.join('+')}`);
	}

	/** Calls `done` after the first injection. */
	begin(done: FaultDone): void {
		this.#fire((error) => {
			done(error);
			if (error === undefined) this.#waitToHeal();
		});
	}

	/** Calls `done` when everything is healed. */
	end(done: FaultDone): void {
		this.#ended = done;
		this.#cancel();
		if (this.#active !== undefined) this.#heal();
		else if (this.#healing === 0) done();
	}

	#fire(done: FaultDone): void {
		this.#active = injectionOf(this.#fault);
		this.#cluster.inject(this.#active, done);
	}

	#waitToHeal(): void {
		if (this.#ended !== undefined) return;
		this.#after(activeNanos(this.#fault), () => {
			this.#heal();
			this.#after(restNanos(this.#fault, this.#random), () => this.#injectAgain());
		});
	}

	#injectAgain(): void {
		this.#fire((error) => {
			if (error !== undefined) this.#failed(error);
			else this.#waitToHeal();
		});
	}

	#heal(): void {
		const fault = this.#active;
		if (fault === undefined) return;
		this.#active = undefined;
		this.#healing++;
		this.#cluster.heal(fault, (error) => {
			this.#healing--;
			if (this.#ended === undefined) {
				if (error !== undefined) this.#failed(error);
			} else if (this.#healing === 0 || error !== undefined) this.#ended(error);
		});
	}

	#after(nanos: number, then: () => void): void {
		this.#cancel = this.#cluster.clock.setTimer(nanos, then);
	}
}

function injectionOf(fault: RepeatedFault): ClusterFault {
	const { nodes } = fault;
	return fault.kind === 'crash-loop'
		? { kind: 'crash', nodes }
		: { kind: 'clock-step', nodes, offsetMs: fault.offsetMs };
}

function activeNanos(fault: RepeatedFault): number {
	return (fault.kind === 'crash-loop' ? fault.downMs : fault.periodMs) * nanosPerMs;
}

function restNanos(fault: RepeatedFault, random: Random): number {
	return fault.kind === 'crash-loop' ? drawNanos(fault.up, random) : fault.periodMs * nanosPerMs;
}
