import type { FaultEvent, History, NodeId } from '../../model/index.ts';
import { attemptsIn } from '../recover/attempts.ts';
import { findOutages, type Outage } from '../recover/outages.ts';
import { withShardRedirects } from '../recover/shards.ts';
import { deadlineMsOf, type Waiting } from './deadline.ts';
import { Eventually } from './eventually.ts';

/** The wait is longer than the deadline by this factor, because only an operation that begins after the deadline can miss it. */
const overtime = 1.1;

interface Clients {
	/** The list from which new clients take their node. It is changed in place. */
	readonly contacts: NodeId[];
	homes(): ReadonlyMap<number, NodeId>;
	replace(error: string): void;
}

/**
 * While a minority is left down, all clients contact the other nodes, as behind a load balancer. The run waits for the outages that
 * these have at the end of the recovery time. Times are in nanoseconds.
 */
export class QuorumWatch {
	readonly #run: Waiting & { readonly history: History };
	readonly #clients: Clients;
	readonly #all: readonly NodeId[];
	#up: readonly NodeId[];
	#wait: { readonly since: number; readonly schedule: Eventually } | undefined;

	constructor(run: Waiting & { readonly history: History }, clients: Clients) {
		this.#run = run;
		this.#clients = clients;
		this.#all = [...clients.contacts];
		this.#up = this.#all;
	}

	onFault({ type, fault }: FaultEvent): void {
		if (!('leavesQuorum' in fault)) return;
		const up = this.#all.filter((node) => type === 'heal' || !fault.nodes.includes(node));
		if (up.length > 0) this.#up = up;
		this.#moveClientsTo(this.#up);
	}

	/** Returns the pause before the next look, or undefined if the wait is over. */
	look(now: number): number | undefined {
		const deadlineMs = this.#run.test.recoveryLimitMs ?? deadlineMsOf(this.#run);
		this.#wait ??= { since: now, schedule: new Eventually(overtime * deadlineMs, now) };
		const { since, schedule } = this.#wait;
		const outages = this.#outages().filter(({ from }) => from <= since);
		if (outages.length === 0) return undefined;
		// A client that times out moves on, so a silent node would get no further requests.
		const silent = outages.find(({ failed }) => failed[0].to <= now);
		const asked = silent && outages.every(({ scope }) => scope === 'node') ? silent.nodes : this.#up;
		if (asked.join() !== this.#clients.contacts.join()) this.#moveClientsTo(asked);
		return schedule.afterLook(1, now, now);
	}

	#outages(): readonly Outage[] {
		const { test, history, faults } = this.#run;
		const attempts = withShardRedirects(attemptsIn(history, test, this.#clients.homes()), faults);
		return findOutages(test, { attempts, faults, exitTimes: [] }).filter(
			({ isAwaited, nodes }) => isAwaited && nodes.some((node) => this.#up.includes(node)),
		);
	}

	#moveClientsTo(nodes: readonly NodeId[]): void {
		const { contacts } = this.#clients;
		contacts.splice(0, contacts.length, ...nodes);
		this.#clients.replace('no answer before the client moved to another node');
	}
}
