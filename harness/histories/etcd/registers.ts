import type { JsonValue } from '../../model/index.ts';
import type { ForeignOperation } from '../foreign-events.ts';
import type { OperationRecord } from '../operation-record.ts';
import { MalformedText } from '../text/malformed-text.ts';
import { type EtcdFields, isFields, listOf, textOf, valueIn } from './raw-values.ts';

type Change = Pick<ForeignOperation, 'f' | 'key' | 'input' | 'output' | 'type'>;

/** Requests that neither change nor return a key. */
const withoutKeys = ['leaseGrant', 'defragment', 'compact'];

/**
 * Converts requests to etcd to reads and writes of registers, one for each key, for the models `kv` and `register`. A
 * transaction becomes several concurrent operations. This checks less than etcd guarantees, and never more:
 * revisions, conditions, atomicity over several keys, and missing keys of a range are not checked.
 */
export class RegisterRequests {
	/** The keys of each lease. */
	readonly #leased = new Map<string, Set<string>>();
	readonly #revocations: { readonly record: OperationRecord; readonly lease: string }[] = [];

	/** Returns the effects of a request on single keys. */
	operationsOf(record: OperationRecord): readonly ForeignOperation[] {
		const input = record.input as EtcdFields;
		const output = isFields(record.output) ? record.output : {};
		const error = textOf(output['Error']) || textOf(output['ClientError']);
		const isKnown = error === '' && output['Persisted'] !== true && output['PartialResponse'] !== true;
		const changes = this.#changesOf(record, input, output, isKnown);
		const { location, process, calledAt, returnedAt } = record;
		return changes.map((change) => ({
			location,
			process,
			calledAt,
			returnedAt,
			...change,
			...(error !== '' && { error }),
		}));
	}

	/**
	 * Returns the deletions caused by revoked leases. A lease deletes its remaining keys some time after the request to revoke
	 * it.
	 */
	deletionsByLeases(): readonly ForeignOperation[] {
		return this.#revocations.flatMap(({ record: { location, calledAt }, lease }) =>
			[...(this.#leased.get(lease) ?? [])].map((key): ForeignOperation => {
				const common = { location, process: null, calledAt, returnedAt: Number.POSITIVE_INFINITY };
				return { ...common, f: 'write', key, input: null, output: undefined, type: 'info' };
			}),
		);
	}

	#changesOf(record: OperationRecord, input: EtcdFields, output: EtcdFields, isKnown: boolean): readonly Change[] {
		const type = input['Type'] as string;
		if (type === 'range') return isKnown ? readsOf(input['Range'] as EtcdFields, output['Range']) : [];
		if (type === 'txn')
			return this.#transaction(input['Txn'] as EtcdFields, isKnown ? (output['Txn'] as EtcdFields | null) : null);
		if (type === 'leaseRevoke') {
			this.#revocations.push({ record, lease: String((input['LeaseRevoke'] as EtcdFields)['LeaseID']) });
			return [];
		}
		if (withoutKeys.includes(type)) return [];
		throw new MalformedText(
			record.location,
			'a request range, txn, leaseGrant, leaseRevoke, defragment or compact',
			type,
		);
	}

	/** Without a reply the executed branch is unknown. */
	#transaction(request: EtcdFields, answer: EtcdFields | null): readonly Change[] {
		const branch = (name: string) => listOf(request[name]);
		const success = branch('OperationsOnSuccess');
		const failure = branch('OperationsOnFailure');
		const taken = answer === null ? [...success, ...failure] : answer['Failure'] === true ? failure : success;
		const results = (answer?.['Results'] ?? []) as readonly JsonValue[];
		return taken.flatMap((operation, i) => {
			if (operation['Type'] === 'range-operation') {
				return answer === null ? [] : readsOf(operation['Range'] as EtcdFields, results[i] ?? null);
			}
			return this.#write(operation, answer === null ? 'info' : 'ok');
		});
	}

	#write(operation: EtcdFields, type: 'ok' | 'info'): readonly Change[] {
		const isPut = operation['Type'] === 'put-operation';
		const { Key, Value, LeaseID } = operation[isPut ? 'Put' : 'Delete'] as EtcdFields & { readonly Key: string };
		if (isPut && LeaseID !== undefined && LeaseID !== 0) {
			const keys = this.#leased.get(String(LeaseID)) ?? new Set();
			this.#leased.set(String(LeaseID), keys.add(Key));
		}
		const input = isPut ? valueIn(Value) : null;
		return [{ f: 'write', key: Key, input, output: input, type }];
	}
}

/** Returns the reads of a range. A read of an older revision is ignored, because it does not show the current value. */
function readsOf(range: EtcdFields, answer: JsonValue | undefined): readonly Change[] {
	if (!isFields(answer ?? null) || (range['Revision'] ?? 0) !== 0) return [];
	const found = listOf((answer as EtcdFields)['KVs']);
	const read = (key: JsonValue, output: JsonValue): Change => ({ f: 'read', key, input: null, output, type: 'ok' });
	if (found.length === 0 && textOf(range['End']) === '') return [read(range['Start'] as string, null)];
	return found.map((entry) => read(entry['Key'] as string, valueIn(entry['Value'])));
}
