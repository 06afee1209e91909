import {
	contactsOf,
	type History,
	type NodeId,
	type Random,
	type TestOptions,
	type Workload,
} from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { type ClientEnvironment, ClientProcess } from '../drive/clients/client-process.ts';
import { Load } from '../drive/clients/load.ts';
import { loadIntervalOf } from '../drive/deadline.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import {
	type AttemptEnd,
	endOf,
	groupBy,
	invocationOf,
	isAnswered,
	isServed,
	type RecoveryAttempt,
} from './attempts.ts';
import { redirectStatusesIn, withRedirect } from './shards.ts';

interface ClientPool {
	readonly busy: Set<ClientProcess>;
	readonly idle: { readonly client: ClientProcess; readonly home: NodeId }[];
}

/**
 * Repeats operations after the end of the history, without recording them. It has clients of its own, so that a broken
 * connection of an old client cannot count against the system.
 */
export class Prober {
	/** Whether any probe was served or refused. */
	hasAnswer = false;
	/** The probes of `send` that were served, with their own nodes and times. They may have changed the data. */
	readonly served: RecoveryAttempt[] = [];
	readonly random: Random;
	readonly #workload: Workload;
	readonly #environment: ClientEnvironment;
	readonly #history: History;
	readonly #redirects: ReadonlySet<number | undefined>;
	readonly #options: TestOptions;
	readonly #clients: ClientPool = { busy: new Set(), idle: [] };
	#nextProcess: number;
	#finish: ((error: Error) => void) | undefined;
	#error: Error | undefined;

	constructor(test: PreparedTest, cluster: Cluster, history: History, attempts: readonly RecoveryAttempt[]) {
		const { options, createClient: create, program, nodes } = test;
		const { operationTimeoutMs } = options;
		const contacts = contactsOf(program, nodes);
		const load = new Load(cluster.random('probes'));
		const failed = (error: Error): void => this.#fail(error);
		this.#environment = { cluster, create, operationTimeoutMs, concurrency: contacts.length, load, contacts, failed };
		this.random = cluster.random('repeated probes');
		this.#options = options;
		this.#history = history;
		this.#redirects = redirectStatusesIn(attempts);
		this.#workload = test.workload;
		const highest = Array.from(history.columns.processes).reduce((a, b) => Math.max(a, b), 0);
		this.#nextProcess = highest + options.concurrency + 1;
	}

	/** `Cluster.drive` for code that sends probes. At its end, their clients are closed. */
	async drive(begin: (finish: (error?: Error) => void) => void): Promise<void> {
		if (this.#error !== undefined) throw this.#error;
		try {
			await this.#environment.cluster.drive((finish) => {
				this.#finish = finish;
				begin(finish);
			});
		} finally {
			this.#finish = undefined;
			closeAll(this.#clients);
		}
	}

	/**
	 * Sends a probe with an idle client, or with a new one.
	 *
	 * @param node the node that the client contacts first
	 */
	send(probe: RecoveryAttempt, node: NodeId, done: (end: AttemptEnd) => void): void {
		const { clock } = this.#environment.cluster;
		const from = clock.now();
		this.#sendWith(this.#clients, probe, node, (end) => {
			if (isServed(end)) this.served.push({ ...probe, ...end, node, from, to: clock.now() });
			done(end);
		});
	}

	/** Sends these attempts again and again until `wait` ends, each to its node. As in a test, a client waits for its answer. */
	async withLoad(attempts: readonly RecoveryAttempt[], wait: () => Promise<void>): Promise<void> {
		const { clock } = this.#environment.cluster;
		const { concurrency } = this.#options;
		const clients: ClientPool = { busy: new Set(), idle: [] };
		const beganAt = clock.now();
		const interval = (): number => loadIntervalOf(this.#options, clock.now() - beganAt);
		// The nodes take turns, because the history has no attempts at a node while a fault blocks its clients.
		const byNode = groupBy(attempts, ({ node }) => node);
		let sent = 0;
		const send = (): void => {
			const dueAt = clock.now() + concurrency * interval();
			const ofNode = byNode[sent % byNode.length]!;
			const attempt = ofNode[Math.floor(sent++ / byNode.length) % ofNode.length]!;
			this.#sendWith(clients, attempt, attempt.node, () => sendAfter(dueAt - clock.now()));
		};
		let isOver = false;
		const sendAfter = (nanos: number): void =>
			void clock.setTimer(Math.max(0, Math.ceil(nanos)), () => isOver || send());
		for (let client = 0; client < concurrency; client++) sendAfter(client * interval());
		try {
			await wait();
		} finally {
			isOver = true;
			closeAll(clients);
		}
	}

	#sendWith({ busy, idle }: ClientPool, probe: RecoveryAttempt, node: NodeId, done: (end: AttemptEnd) => void): void {
		const index = idle.findIndex(({ home }) => home === node);
		const { client, home } = index === -1 ? this.#open(node) : idle.splice(index, 1)[0]!;
		busy.add(client);
		client.invoke(invocationOf(probe, this.#history), (completion) => {
			// A client may complete inside `invoke`.
			this.#environment.cluster.clock.setTimer(0, () => {
				if (!busy.delete(client)) return;
				if (completion.type === 'info') client.close();
				else idle.push({ client, home });
				const end = withRedirect(endOf({ ...completion, f: probe.f }, this.#workload), this.#redirects);
				this.hasAnswer ||= isAnswered(end);
				done(end);
			});
		});
	}

	/** A client of the load may throw between two calls of `drive`. */
	#fail(error: Error): void {
		this.#error ??= error;
		this.#finish?.(error);
	}

	#open(home: NodeId): { readonly client: ClientProcess; readonly home: NodeId } {
		return { client: new ClientProcess(this.#nextProcess++, this.#environment, home), home };
	}
}

function closeAll({ busy, idle }: ClientPool): void {
	for (const client of busy) client.close();
	busy.clear();
	for (const { client } of idle.splice(0)) client.close();
}
