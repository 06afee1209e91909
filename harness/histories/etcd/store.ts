import type { JsonValue } from '../../model/index.ts';
import type { ForeignOperation } from '../foreign-events.ts';
import type { OperationRecord } from '../operation-record.ts';
import { MalformedText, type TextLocation } from '../text/malformed-text.ts';
import { type EtcdFields, isFields, listOf, numberOf, textOf, valueIn } from './raw-values.ts';

type Answered = Pick<ForeignOperation, 'f' | 'input' | 'output'>;

/** An interval that begins at the start of the log, because past revisions do not change. */
const always = Number.NEGATIVE_INFINITY;

/**
 * Converts a request to etcd to operations of the model `etcd`, with everything that the request and its answer
 * state. Throws a `MalformedText` for an unknown kind of request.
 */
export function storeOperations(record: OperationRecord): readonly ForeignOperation[] {
	const { location, process, calledAt, returnedAt } = record;
	const input = record.input as EtcdFields;
	const output = isFields(record.output) ? record.output : {};
	const error = textOf(output['Error']) || textOf(output['ClientError']);
	const common = { location, process, calledAt };
	if (error !== '' || output['Persisted'] === true || output['PartialResponse'] === true) {
		const request = textOf(output['ClientError']) === '' ? changeOf(location, input) : undefined;
		if (request === undefined) return [];
		const unknown = { ...common, ...request, returnedAt: Number.POSITIVE_INFINITY, output: undefined };
		return [{ ...unknown, type: 'info', ...(error !== '' && { error }) }];
	}
	return answersOf(location, input, output).map(({ isPast, ...answer }) => ({
		...common,
		...answer,
		returnedAt,
		type: 'ok',
		...(isPast && { process: null, calledAt: always }),
	}));
}

/** A request that may have changed the store without an answer. Undefined for one that only reads. */
function changeOf(location: TextLocation, input: EtcdFields): Pick<ForeignOperation, 'f' | 'input'> | undefined {
	const type = input['Type'];
	if (type === 'leaseRevoke') return { f: 'lease-revoke', input: leaseOf(input) };
	if (type !== 'txn') return typeof type === 'string' && known.includes(type) ? undefined : refuse(location, type);
	const transaction = transactionOf(input['Txn'] as EtcdFields);
	const isWriting = [...transaction.do, ...(transaction.else ?? [])].some((step) => !('range' in step));
	return isWriting ? { f: 'txn', input: transaction } : undefined;
}

const known = ['range', 'txn', 'leaseGrant', 'leaseRevoke', 'defragment', 'compact'];

function refuse(location: TextLocation, type: JsonValue | undefined): never {
	throw new MalformedText(location, `a request ${known.join(', ')}`, JSON.stringify(type) ?? 'none');
}

function answersOf(
	location: TextLocation,
	input: EtcdFields,
	output: EtcdFields,
): readonly (Answered & { isPast?: true })[] {
	const revision = revisionOf(output);
	const stated: readonly Answered[] =
		revision.revision === undefined ? [] : [{ f: 'revision', input: null, output: revision as JsonValue }];
	switch (input['Type']) {
		case 'range': {
			const range = input['Range'] as EtcdFields;
			const past = numberOf(range['Revision']);
			const found = entriesOf(output['Range']);
			if (past === undefined) return [{ f: 'range', input: rangeOf(range), output: { ...found, ...revision } }];
			return [...stated, { f: 'range', input: rangeOf(range), output: { ...found, revision: past }, isPast: true }];
		}
		case 'txn': {
			const answer = (output['Txn'] ?? {}) as EtcdFields;
			const succeeded = answer['Failure'] !== true;
			const transaction = transactionOf(input['Txn'] as EtcdFields);
			const steps = succeeded ? transaction.do : (transaction.else ?? []);
			const answers = listOf(answer['Results']);
			const results = steps.map((step, i) => resultOf(step, answers[i]));
			return [{ f: 'txn', input: transaction, output: { succeeded, results, ...revision } }];
		}
		case 'leaseRevoke':
			return [{ f: 'lease-revoke', input: leaseOf(input), output: revision as JsonValue }];
		case 'leaseGrant':
			return stated;
		case 'defragment':
		case 'compact':
			return [];
		default:
			return refuse(location, input['Type']);
	}
}

/** Some requests return -1, because their answer is not linearizable. */
function revisionOf(output: EtcdFields): { readonly revision?: number } {
	const revision = numberOf(output['Revision']);
	return revision === undefined || revision < 0 ? {} : { revision };
}

function leaseOf(input: EtcdFields): JsonValue {
	return String((input['LeaseRevoke'] as EtcdFields)['LeaseID']);
}

type Step = { readonly [field: string]: JsonValue };

function transactionOf(request: EtcdFields) {
	const [conditions, success, failure] = ['Conditions', 'OperationsOnSuccess', 'OperationsOnFailure'].map((name) =>
		listOf(request[name]),
	) as [readonly EtcdFields[], readonly EtcdFields[], readonly EtcdFields[]];
	return {
		...(conditions.length > 0 && { if: conditions.map(conditionOf) }),
		do: success.map(stepOf),
		...(failure.length > 0 && { else: failure.map(stepOf) }),
	};
}

function conditionOf(condition: EtcdFields): Step {
	const key = textOf(condition['Key']);
	const version = numberOf(condition['ExpectedVersion']);
	return version === undefined ? { key, mod: numberOf(condition['ExpectedRevision']) ?? 0 } : { key, version };
}

function stepOf(operation: EtcdFields): Step {
	const { Key, Value, LeaseID } = (operation['Put'] ?? {}) as EtcdFields;
	switch (operation['Type']) {
		case 'put-operation': {
			const lease = LeaseID === undefined || LeaseID === 0 ? {} : { lease: String(LeaseID) };
			return { put: textOf(Key), value: valueIn(Value), ...lease };
		}
		case 'delete-operation':
			return { delete: textOf((operation['Delete'] as EtcdFields)['Key']) };
		default:
			return rangeOf(operation['Range'] as EtcdFields);
	}
}

function rangeOf({ Start, End, Limit, KeysOnly }: EtcdFields): Step {
	const limit = numberOf(Limit);
	return {
		range: textOf(Start),
		...(textOf(End) !== '' && { end: textOf(End) }),
		...(limit !== undefined && { limit }),
		...(KeysOnly === true && { keysOnly: true }),
	};
}

function resultOf(step: Step, result: JsonValue | undefined): JsonValue {
	if ('range' in step) return entriesOf(result);
	return 'delete' in step && isFields(result) ? { deleted: numberOf(result['Deleted']) ?? 0 } : null;
}

function entriesOf(result: JsonValue | undefined): Step {
	if (!isFields(result)) return {};
	return { entries: listOf(result['KVs']).map(entryOf), count: numberOf(result['Count']) ?? 0 };
}

function entryOf(entry: EtcdFields): Step {
	const mod = numberOf(entry['ModRevision']);
	const version = numberOf(entry['Version']);
	return {
		key: textOf(entry['Key']),
		value: valueIn(entry['Value']),
		...(mod !== undefined && { mod }),
		...(version !== undefined && { version }),
	};
}
