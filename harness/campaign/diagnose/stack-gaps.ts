import type { Diagnosis } from '../../model/index.ts';
import type { TracedRun } from './trace-calls.ts';

/** What the stacks in a diagnosis lack. The gaps of other stacks, such as those of a start script, would only distract. */
export function stackGapsOf({ steps, likelyCause, overlapping }: Diagnosis, traced: TracedRun): readonly string[] {
	const shown = [...steps, ...(overlapping?.sides.flatMap((side) => side.steps) ?? []), likelyCause];
	return shown.flatMap((one) => traced.gapsOf(one?.frames));
}
