import type { FaultEvent, NodeId } from '../../model/index.ts';
import { deadlineMsOf, loadIntervalOf, type Waiting } from './deadline.ts';
import { Eventually } from './eventually.ts';

export interface WatchedRun extends Waiting {
	/** What must work, but fails at the end of the history so far: see `Outage`. */
	awaitedOutages(
		homes: ReadonlyMap<number, NodeId>,
	): readonly { readonly nodes: readonly NodeId[]; readonly from: number; readonly answeredAt: number }[];
}

interface Clients {
	/** The list from which new clients take their node. It is changed in place. */
	readonly contacts: NodeId[];
	homes(): ReadonlyMap<number, NodeId>;
	/** See `Driver.drainClients`. */
	drain(): void;
}

/**
 * While a minority is left down, all clients contact the other nodes, as behind a load balancer. The run waits for the outages that
 * these have at the end of the recovery time. Times are in nanoseconds.
 */
export class QuorumWatch {
	readonly #run: WatchedRun;
	readonly #clients: Clients;
	readonly #all: readonly NodeId[];
	#wait: { readonly since: number; readonly deadline: number; readonly schedule: Eventually } | undefined;

	constructor(run: WatchedRun, clients: Clients) {
		this.#run = run;
		this.#clients = clients;
		this.#all = [...clients.contacts];
	}

	onFault({ type, fault }: FaultEvent): void {
		if (!('leavesQuorum' in fault)) return;
		const up = this.#all.filter((node) => type === 'heal' || !fault.nodes.includes(node));
		const { contacts } = this.#clients;
		if (up.length > 0) contacts.splice(0, contacts.length, ...up);
		this.#clients.drain();
	}

	/** The longest rest between two operations. */
	restMax(now: number): number {
		const overdue = now - (this.#wait?.deadline ?? now);
		return overdue > 0 ? loadIntervalOf(this.#run.test.options, overdue) : 1e9;
	}

	/** Returns the pause before the next look, or undefined if the wait is over. */
	look(now: number): number | undefined {
		const deadlineMs = this.#run.test.recoveryLimitMs ?? deadlineMsOf(this.#run);
		this.#wait ??= {
			since: now,
			deadline: now + deadlineMs * 1e6,
			// After the deadline, the wait is repeated under load.
			schedule: new Eventually(2 * deadlineMs, now),
		};
		const { since, schedule } = this.#wait;
		const hasOutage = this.#run
			.awaitedOutages(this.#clients.homes())
			.some(({ from, nodes }) => from <= since && nodes.some((node) => this.#clients.contacts.includes(node)));
		return hasOutage ? schedule.afterLook(1, now, now) : undefined;
	}
}
