import type { ExtraFacts } from '../../model/history/event-columns.ts';
import type { JsonValue } from '../../model/index.ts';
import type { ForeignOperation } from '../foreign-events.ts';
import type { OperationRecord } from '../operation-record.ts';
import type { TextLocation } from '../text/malformed-text.ts';
import { type EtcdFields, isFields } from './raw-values.ts';
import { RegisterRequests } from './registers.ts';
import { storeOperations } from './store.ts';
import { Watches } from './watches.ts';

/** Whether an input is a request as etcd's robustness tests record it (`tests/robustness/model/types.go`). */
export function isEtcdRequest(input: JsonValue): boolean {
	return isFields(input) && typeof input['Type'] === 'string' && ('Range' in input || 'Txn' in input);
}

/**
 * The requests and watches of etcd's robustness tests: complete for the model `etcd`, or as reads and writes of
 * registers for all other models.
 */
export class EtcdLog {
	readonly #isComplete: boolean;
	readonly #registers = new RegisterRequests();
	readonly #watches = new Watches();
	#isUsed = false;

	constructor(isComplete: boolean) {
		this.#isComplete = isComplete;
	}

	/** Undefined if the log contains no requests to etcd. */
	get extra(): ExtraFacts | undefined {
		if (!this.#isUsed) return undefined;
		const what = "the conditions, revisions, ranges, leases and watches of etcd's log";
		return { what, model: 'etcd', isKept: this.#isComplete };
	}

	operationsOf(record: OperationRecord): readonly ForeignOperation[] {
		this.#isUsed = true;
		return this.#isComplete ? storeOperations(record) : this.#registers.operationsOf(record);
	}

	addWatch(location: TextLocation, watch: EtcdFields): void {
		this.#isUsed = true;
		if (this.#isComplete) this.#watches.add(location, watch);
	}

	/** The operations that only the complete log shows. */
	finalOperations(): readonly ForeignOperation[] {
		return this.#isComplete ? this.#watches.operations : this.#registers.deletionsByLeases();
	}
}
