import {
	errorCodes,
	type Inspection,
	type JsonValue,
	type Message,
	type MessageBody,
	type NodeContext,
	type NodeProgram,
} from '../../../harness/model/index.ts';
import { accounts } from '../../workloads/isolation/index.ts';
import { Refusal, type Script, scriptOf } from '../transactions/scripts.ts';
import { assertions } from './assertions.ts';
import { Versions } from './versions.ts';

/** The isolation level of the store. */
export type Isolation = 'read-committed' | 'snapshot-isolation' | 'serializable';

/** The maximum duration of a step, as on a server with many clients. Transactions then overlap. */
const stepMsMax = 8;
const log = 'log';

/** A record of the log: an accepted request, or a committed transaction. */
type LogRecord =
	readonly ['accept', request: string] | readonly ['commit', writes: readonly (readonly [string, JsonValue])[]];

/** A transaction that is running. */
export interface Transaction {
	readonly name: string;
	readonly request: Message;
	readonly script: Script;
	/** The last commit when it began. */
	readonly snapshot: number;
	readonly writes: Map<string, JsonValue>;
	readonly reads: Set<string>;
}

/**
 * A database server that keeps old versions, so that readers never wait for writers (Bernstein and Goodman,
 * *Multiversion Concurrency Control*, 1983). In short:
 *
 * 1. Writes stay with their transaction until it commits. Then all of them become visible at once.
 * 2. A writer locks the key. A transaction that finds a lock aborts, so there is no waiting and no deadlock.
 * 3. Under **read committed** each read sees the newest commit.
 * 4. Under **snapshot isolation** all reads see the newest commit at the start of the transaction. A transaction that
 *   would overwrite a newer version aborts (Berenson et al. 1995, section 4.2; first updater wins).
 * 5. **Serializable** is snapshot isolation, and a writing transaction also aborts if any value that it read has
 *   changed (Kung and Robinson, *On Optimistic Methods for Concurrency Control*, 1981).
 *
 * A commit is in the log, and the log on disk, before any client, readers included, learns of it. A retried request
 * is executed once.
 */
export class MultiVersionStore implements NodeProgram {
	protected readonly context: NodeContext;
	protected readonly isolation: Isolation;
	protected readonly versions: Versions = new Versions();
	protected readonly running: Map<string, Transaction> = new Map();
	/** For each key, the transaction that is writing it. */
	readonly #locks = new Map<string, Transaction>();
	readonly #accepted = new Set<string>();
	#begun = 0;

	constructor(context: NodeContext, isolation: Isolation) {
		this.context = context;
		this.isolation = isolation;
	}

	start(): void {
		for (const record of this.context.storage.read(log) as readonly LogRecord[]) {
			if (record[0] === 'accept') this.#accepted.add(record[1]);
			else this.versions.commit(record[1], Number.POSITIVE_INFINITY);
		}
	}

	receive(request: Message): void {
		const id = `${request.src}:${request.body.msg_id}`;
		if (this.#accepted.has(id)) return;
		this.#accepted.add(id);
		this.context.storage.append(log, ['accept', id]);
		this.context.storage.sync(() => this.#begin(request));
	}

	inspect(): Inspection {
		return { commits: this.versions.lastCommit, running: this.running.size };
	}

	#begin(request: Message): void {
		const { type, value = null } = request.body as MessageBody & { readonly value?: JsonValue };
		const transaction: Transaction = {
			name: `transaction ${++this.#begun}`,
			request,
			script: scriptOf({ f: type, value }, accounts),
			snapshot: this.versions.lastCommit,
			writes: new Map(),
			reads: new Set(),
		};
		this.running.set(transaction.name, transaction);
		this.#continue(transaction, null);
	}

	/** Executes the next step after a delay. */
	#continue(transaction: Transaction, answer: JsonValue): void {
		const delayMs = this.context.random.integer(0, stepMsMax);
		this.context.setTimer(transaction.name, delayMs, () => {
			try {
				const next = transaction.script.next(answer);
				if (next.done === true) this.#end(transaction, next.value);
				else this.#continue(transaction, this.#carryOut(transaction, next.value as Step));
			} catch (error) {
				if (!(error instanceof Refusal)) throw error;
				this.abort(transaction);
				this.#close(transaction);
				this.context.assert.reachable(assertions.conflict);
				this.#reply(transaction, { type: 'error', code: errorCodes.txnConflict, text: error.message });
			}
		});
	}

	#carryOut(transaction: Transaction, [f, key, value]: Step): JsonValue {
		if (f === 'r') return this.#read(transaction, key);
		this.#lock(transaction, key);
		const before = f === 'append' ? (this.#read(transaction, key) ?? []) : [];
		transaction.writes.set(key, f === 'append' ? [...(before as readonly JsonValue[]), value] : value);
		return null;
	}

	#read(transaction: Transaction, key: string): JsonValue {
		transaction.reads.add(key);
		return transaction.writes.get(key) ?? this.valueFor(transaction, key);
	}

	/** The value that a transaction reads. */
	protected valueFor(transaction: Transaction, key: string): JsonValue {
		return this.versions.at(key, this.snapshotOf(transaction));
	}

	protected snapshotOf({ snapshot }: Transaction): number {
		return this.isolation === 'read-committed' ? this.versions.lastCommit : snapshot;
	}

	#lock(transaction: Transaction, key: string): void {
		const owner = this.#locks.get(key) ?? transaction;
		if (owner !== transaction) throw new Refusal(`${key} is being written by another transaction`);
		if (!this.mayOverwrite(transaction, key)) throw new Refusal(`${key} has changed since the transaction began`);
		this.#locks.set(key, transaction);
	}

	/** No update is lost: a version that the transaction cannot see is not overwritten. */
	protected mayOverwrite(transaction: Transaction, key: string): boolean {
		return this.versions.lastWrite(key) <= this.snapshotOf(transaction);
	}

	#end(transaction: Transaction, result: JsonValue): void {
		if (!this.mayCommit(transaction)) throw new Refusal('what the transaction read has changed');
		if (transaction.writes.size > 0) this.commit(transaction);
		this.#close(transaction);
		// Readers wait too, because the values that they read may not be durable yet.
		this.whenDurable(() => this.#reply(transaction, { type: `${transaction.request.body.type}_ok`, value: result }));
	}

	/**
	 * The reads of a writing transaction must still be current. A read-only transaction takes place at its snapshot.
	 */
	protected mayCommit({ reads, writes, snapshot }: Transaction): boolean {
		if (this.isolation !== 'serializable' || writes.size === 0) return true;
		return [...reads].every((key) => this.versions.lastWrite(key) <= snapshot);
	}

	protected commit({ writes }: Transaction): void {
		this.context.storage.append(log, ['commit', [...writes]]);
		this.versions.commit(writes, this.#oldestSnapshot());
	}

	/** Removes all traces of an aborted transaction. */
	protected abort(_transaction: Transaction): void {}

	protected whenDurable(then: () => void): void {
		this.context.storage.sync(then);
	}

	#close(transaction: Transaction): void {
		this.running.delete(transaction.name);
		for (const [key, owner] of this.#locks) if (owner === transaction) this.#locks.delete(key);
	}

	#oldestSnapshot(): number {
		return Math.min(...[...this.running.values()].map(({ snapshot }) => snapshot));
	}

	#reply({ request }: Transaction, body: MessageBody & { readonly [field: string]: JsonValue }): void {
		this.context.reply(request, body);
	}
}

type Step = readonly [f: 'r' | 'w' | 'append', key: string, value: JsonValue];
