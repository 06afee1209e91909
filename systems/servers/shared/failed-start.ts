import type { KnownBug } from '../../../harness/model/index.ts';

/** Recognizes a bug by a node that does not start again, and has logged all these errors. */
export function failedStartWith(...errors: readonly RegExp[]): KnownBug['explains'] {
	return ({ type, at }, { logs }) => {
		if (!['failed-start', 'node-crashed'].includes(type) || at?.node === undefined) return false;
		const lines = logs().get(at.node) ?? [];
		return errors.every((error) => lines.some((line) => error.test(line)));
	};
}
