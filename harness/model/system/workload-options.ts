import type { TestOptions } from '../run/run.ts';
import { findByName } from '../support/errors.ts';
import type { Workload } from './system.ts';

/** The workload with these options. Throws a `UsageError` for an option that it does not have. */
export function withOptions(workload: Workload, values: TestOptions['workloadOptions'] = {}): Workload {
	const { name, options = [] } = workload;
	return Object.entries(values).reduce(
		(configured, [option, value]) =>
			findByName(options, option, `known option of the workload ${name}`).apply(configured, value),
		workload,
	);
}
