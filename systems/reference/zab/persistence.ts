import type { Storage } from '../../../harness/model/index.ts';
import type { Snapshot, Transaction } from './messages.ts';
import type { Zxid } from './zxid.ts';

/** What a server keeps: `f.p`, `f.a` and `h_f` in the paper. */
export interface Persistent {
	/** The last epoch that the server has promised to follow. */
	readonly acceptedEpoch: number;
	/** The last epoch whose initial history it has. */
	readonly currentEpoch: number;
	readonly snapshot: Snapshot | null;
	readonly transactions: readonly Transaction[];
}

type DiskRecord =
	| { readonly kind: 'accepted'; readonly epoch: number }
	| { readonly kind: 'current'; readonly epoch: number }
	| { readonly kind: 'transaction'; readonly transaction: Transaction }
	/** Another history takes the place of everything after `after`. */
	| {
			readonly kind: 'history';
			readonly epoch: number;
			readonly after: Zxid;
			readonly snapshot: Snapshot | null;
			readonly transactions: readonly Transaction[];
	  };

const file = 'zab.log';

/**
 * The persistent state in one file of records. A crash leaves a prefix of them, so each record is a state from which the server
 * can recover.
 */
export class Disk {
	readonly #storage: Storage;

	constructor(storage: Storage) {
		this.#storage = storage;
	}

	accept(epoch: number): void {
		this.#write({ kind: 'accepted', epoch });
	}

	enter(epoch: number): void {
		this.#write({ kind: 'current', epoch });
	}

	append(transaction: Transaction): void {
		this.#write({ kind: 'transaction', transaction });
	}

	/** "Atomically" (phase 2, step f.2.1): the epoch and its initial history in one record. */
	adopt(epoch: number, after: Zxid, snapshot: Snapshot | null, transactions: readonly Transaction[]): void {
		this.#write({ kind: 'history', epoch, after, snapshot, transactions });
	}

	compact({ acceptedEpoch, currentEpoch: epoch, snapshot, transactions }: Persistent): void {
		const records: readonly DiskRecord[] = [
			{ kind: 'accepted', epoch: acceptedEpoch },
			{ kind: 'history', epoch, after: 0, snapshot, transactions },
		];
		this.#storage.replace(file, records);
	}

	whenDurable(then: () => void): void {
		this.#storage.sync(then);
	}

	recover(): Persistent {
		let acceptedEpoch = 0;
		let currentEpoch = 0;
		let snapshot: Snapshot | null = null;
		let transactions: Transaction[] = [];
		for (const record of this.#storage.read(file) as readonly DiskRecord[]) {
			if (record.kind === 'accepted') acceptedEpoch = record.epoch;
			else if (record.kind === 'current') currentEpoch = record.epoch;
			else if (record.kind === 'transaction') transactions.push(record.transaction);
			else {
				currentEpoch = record.epoch;
				snapshot = record.snapshot ?? snapshot;
				const kept = record.snapshot === null ? transactions.filter(({ zxid }) => zxid <= record.after) : [];
				transactions = [...kept, ...record.transactions];
			}
		}
		return { acceptedEpoch, currentEpoch, snapshot, transactions };
	}

	#write(record: DiskRecord): void {
		this.#storage.append(file, record);
	}
}
