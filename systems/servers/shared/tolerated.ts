import type { FaultKind } from '../../../harness/model/index.ts';

/** What TCP may do to any connection. An HTTP error is not among them, because no built-in server calls a third party. */
export const faultsOfConnections: readonly FaultKind[] = [
	'connection-reset',
	'connection-lost-answer',
	'connection-half-open',
	'connection-late-answer',
	'connection-late-request',
	'connection-truncated-request',
	'connection-truncated-answer',
	'connection-split',
];

/** What each server with a disk promises to survive. */
export const faultsOfServer: readonly FaultKind[] = [
	'crash',
	'stop',
	'syscall-error',
	'disk-slow',
	'pause',
	'burst',
	'client-slow',
	'client-crash',
	...faultsOfConnections,
];

/** What each cluster promises to survive. */
export const faultsOfCluster: readonly FaultKind[] = ['cut', 'loss', ...faultsOfServer];
