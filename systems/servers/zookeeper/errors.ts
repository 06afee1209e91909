import { type Completion, textOfError } from '../../../harness/model/index.ts';
import { errorCodes, ZookeeperError } from './session.ts';

/** ZooKeeper refuses a write with these errors. README.md says when each of them occurs. */
const refusals: readonly number[] = Object.values(errorCodes);

/** Classifies the error of a write that was sent as `fail` or `info`. Unlisted errors are indeterminate. */
export function completionOf(error: Error): Exclude<Completion, { readonly type: 'ok' }> {
	const isRefused = error instanceof ZookeeperError && refusals.includes(error.code);
	if (isRefused) return { type: 'fail', outcome: 'refused', error: textOfError(error) };
	return {
		type: 'info',
		outcome: error instanceof ZookeeperError ? 'error' : 'unavailable',
		error: textOfError(error),
	};
}
