import type { Anomaly } from '../../../harness/model/index.ts';

const types = [
	'lost-write',
	'lost-element',
	'stale-value',
	'nonlinearizable',
	'version-went-back',
	'reused-version',
	'incompatible-order',
];

/** Whether a lost suffix of a log can cause an anomaly. A lost transaction shows as a cycle with a later one, or as two orders of a list. */
export function mayBeLoss({ type, cycle }: Anomaly): boolean {
	return types.includes(type) || cycle !== undefined;
}
