import { contactsOf, type History, type NodeId, type Random, type Workload } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { type ClientEnvironment, ClientProcess } from '../drive/clients/client-process.ts';
import { Load } from '../drive/clients/load.ts';
import type { ClosedLoop } from '../drive/deadline.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { type AttemptEnd, endOf, invocationOf, isAnswered, type RecoveryAttempt } from './attempts.ts';
import { redirectStatusesIn, withRedirect } from './shards.ts';

/**
 * Repeats operations after the end of the history, without recording them. It has clients of its own, so that a broken
 * connection of an old client cannot count against the system.
 */
export class Prober {
	/** Whether any probe was served or refused. */
	hasAnswer = false;
	readonly random: Random;
	readonly #workload: Workload;
	readonly #environment: ClientEnvironment & { readonly contacts: readonly NodeId[] };
	readonly #history: History;
	readonly #redirects: ReadonlySet<number | undefined>;
	readonly #busy = new Set<ClientProcess>();
	#idle: { readonly client: ClientProcess; readonly home: NodeId }[] = [];
	#nextProcess: number;
	#fail: (error: Error) => void = () => {};

	constructor(test: PreparedTest, cluster: Cluster, history: History, attempts: readonly RecoveryAttempt[]) {
		const { options, createClient: create, program, nodes } = test;
		const { operationTimeoutMs } = options;
		const contacts = contactsOf(program, nodes);
		const load = new Load(cluster.random('probes'));
		const failed = (error: Error): void => this.#fail(error);
		this.#environment = { cluster, create, operationTimeoutMs, concurrency: contacts.length, load, contacts, failed };
		this.random = cluster.random('repeated probes');
		this.#history = history;
		this.#redirects = redirectStatusesIn(attempts);
		this.#workload = test.workload;
		const highest = Array.from(history.columns.processes).reduce((a, b) => Math.max(a, b), 0);
		this.#nextProcess = highest + options.concurrency + 1;
	}

	/** `Cluster.drive` for code that sends probes. At its end, all clients are closed. */
	async drive(begin: (finish: (error?: Error) => void) => void): Promise<void> {
		try {
			await this.#environment.cluster.drive((finish) => {
				this.#fail = finish;
				begin(finish);
			});
		} finally {
			for (const client of this.#busy) client.close();
			this.#busy.clear();
			for (const { client } of this.#idle) client.close();
			this.#idle = [];
		}
	}

	/**
	 * Sends a probe with an idle client, or with a new one.
	 *
	 * @param node the node that the client contacts first. Without one, new clients rotate through the nodes
	 */
	send(probe: RecoveryAttempt, node: NodeId | undefined, done: (end: AttemptEnd) => void): void {
		const index = this.#idle.findIndex(({ home }) => home === (node ?? home));
		const { client, home } = index === -1 ? this.#open(node) : this.#idle.splice(index, 1)[0]!;
		this.#busy.add(client);
		client.invoke(invocationOf(probe, this.#history), (completion) => {
			// A client may complete inside `invoke`.
			this.#environment.cluster.clock.setTimer(0, () => {
				if (!this.#busy.delete(client)) return;
				if (completion.type === 'info') client.close();
				else this.#idle.push({ client, home });
				const end = withRedirect(endOf({ ...completion, f: probe.f }, this.#workload), this.#redirects);
				this.hasAnswer ||= isAnswered(end);
				done(end);
			});
		});
	}

	/** Sends these attempts again and again, each to its node. As in a test, a client waits for its answer. */
	repeat(attempts: readonly RecoveryAttempt[], { rate, concurrency, forMs }: ClosedLoop): Promise<void> {
		const { clock } = this.#environment.cluster;
		const intervalNanos = 1e9 / rate;
		let sent = 0;
		const send = (): void => {
			const dueAt = clock.now() + concurrency * intervalNanos;
			const attempt = attempts[sent++ % attempts.length]!;
			this.send(attempt, attempt.node, () => sendAfter(dueAt - clock.now()));
		};
		let isOver = false;
		const sendAfter = (nanos: number): void =>
			void clock.setTimer(Math.max(0, Math.ceil(nanos)), () => isOver || send());
		return this.drive((finish) => {
			for (let client = 0; client < concurrency; client++) sendAfter(client * intervalNanos);
			clock.setTimer(forMs * 1e6, () => {
				isOver = true;
				finish();
			});
		});
	}

	#open(node: NodeId | undefined): { readonly client: ClientProcess; readonly home: NodeId } {
		const { contacts } = this.#environment;
		const process = this.#nextProcess++;
		const home = node ?? contacts[process % contacts.length]!;
		return { client: new ClientProcess(process, this.#environment, home), home };
	}
}
