import { type Completion, ConnectionError, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';
import { EtcdError } from './gateway.ts';

/** etcd rejects a write with these messages before proposing it to the cluster. */
const refusals = /^(etcdserver: request is too large$|grpc: received message larger than max )/;

/** Classifies the error of a write as `fail` or `info`. Unlisted errors are indeterminate. */
export function completionOf(error: Error): Exclude<Completion, { readonly type: 'ok' }> {
	const isRefused =
		error instanceof EtcdError
			? refusals.test(error.message)
			: error instanceof ConnectionError && error.code === 'ECONNREFUSED';
	return { type: isRefused ? 'fail' : 'info', outcome: outcomeOf(error), error: textOfError(error) };
}

/** By gRPC's status codes: DEADLINE_EXCEEDED and UNAVAILABLE; NOT_FOUND, as for an expired lease; OUT_OF_RANGE, for a compacted revision. */
const outcomes: Readonly<Record<number, OperationOutcome>> = {
	4: 'unavailable',
	14: 'unavailable',
	5: 'refused',
	11: 'refused',
};
/**
 * The API identifies these errors by their messages (`rpctypes/error.go`). Raft drops a proposal while there is no leader, or while the
 * leader hands over (`ErrProposalDropped` in `raft/raft.go`).
 */
const elections: readonly string[] = [
	'etcdserver: no leader',
	'etcdserver: not leader',
	'etcdserver: leader changed',
	'raft proposal dropped',
];

function outcomeOf(error: Error): OperationOutcome {
	if (!(error instanceof EtcdError)) return 'unavailable';
	if (refusals.test(error.message)) return 'refused';
	return elections.includes(error.message) ? 'redirected' : (outcomes[error.code] ?? 'error');
}
