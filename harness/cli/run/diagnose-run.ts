import { type DiagnoseOptions, diagnose } from '../../campaign/diagnose/diagnose.ts';
import { versions } from '../../controller/store/versions.ts';
import type { Diagnosis, Registry, RunRecord } from '../../model/index.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { withProgress } from '../print/progress.ts';

/** Diagnoses a failed run and shows the progress. The first Ctrl-C keeps what was found so far. */
export async function diagnoseRun(
	run: RunRecord,
	{ registry, output }: { readonly registry: Registry; readonly output: Output },
	options?: DiagnoseOptions,
): Promise<Diagnosis | undefined> {
	if (run.verdict.valid !== false) return undefined;
	const { result } = await withProgress(output, 'The run has failed. Repeating it to find the cause.', () =>
		untilInterrupted(output.note, (signal) => diagnose(run, { registry, versions, signal }, options), 'the diagnosis'),
	);
	return result;
}
