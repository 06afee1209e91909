import { join } from 'node:path';
import { diagnosisName } from '../../controller/store/load-run.ts';
import type { Diagnosis, Registry, RunRecord } from '../../model/index.ts';
import { reportWithRepro } from '../shrink/repro/report-with-repro.ts';
import { writeFileOf } from '../write-file.ts';

/** Writes `diagnosis.json` into the folder of a run, unless there is no diagnosis. */
export function writeDiagnosis(diagnosis: Diagnosis | undefined, directory: string): void {
	if (diagnosis === undefined) return;
	writeFileOf('the diagnosis', join(directory, diagnosisName), `${JSON.stringify(diagnosis, null, 2)}\n`);
}

/** Adds a diagnosis to a run. If the run has a folder, it gets the diagnosis and a new report. */
export async function storeDiagnosis(
	run: RunRecord,
	diagnosis: Diagnosis | undefined,
	registry: Registry,
): Promise<RunRecord> {
	if (diagnosis === undefined) return run;
	const diagnosed = { ...run, diagnosis };
	if (run.directory === undefined) return diagnosed;
	writeDiagnosis(diagnosis, run.directory);
	writeFileOf('the report', join(run.directory, 'report.html'), await reportWithRepro(diagnosed, undefined, registry));
	return diagnosed;
}
