import type { KnownBug } from '../../../harness/model/index.ts';

/** Recognizes a bug by a node that does not start again, and has logged this error. */
export function failedStartWith(error: RegExp): KnownBug['explains'] {
	return ({ type, at }, { logs }) =>
		['failed-start', 'node-crashed'].includes(type) &&
		at?.node !== undefined &&
		(logs().get(at.node) ?? []).some((line) => error.test(line));
}
