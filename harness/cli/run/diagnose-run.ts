import { type DiagnoseOptions, diagnose, isDiagnosisOn } from '../../campaign/diagnose/diagnose.ts';
import { versions } from '../../controller/store/versions.ts';
import { type Diagnosis, hasFailure, type Registry, type RunRecord } from '../../model/index.ts';
import { formatDuration } from '../../model/support/words.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { startProgress } from '../print/progress.ts';
import { shortText } from '../print/short-text.ts';

/** Diagnoses a failed run and shows the progress. Ctrl-C keeps what was found so far. */
export async function diagnoseRun(
	run: RunRecord,
	{ registry, output }: { readonly registry: Registry; readonly output: Output },
	options?: DiagnoseOptions,
): Promise<Diagnosis | undefined> {
	if (!hasFailure(run.verdict) || !isDiagnosisOn()) return undefined;
	const startedAt = performance.now();
	const elapsed = (): string => formatDuration((performance.now() - startedAt) * 1e6, 1);
	const progress = startProgress(
		output,
		() =>
			`the run ${run.verdict.valid === false ? 'has failed' : 'needs a review'}: looking for the cause for ${elapsed()}`,
		() => 'diagnosing',
	);
	const task = (signal: AbortSignal) => diagnose(run, { registry, versions, signal }, options);
	const known = shortText(registry.reports.outcome(run));
	const { result } = await untilInterrupted(output.note, task, 'the diagnosis', known).finally(() => progress.stop());
	return result;
}
