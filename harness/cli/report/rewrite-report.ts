import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { reportWithRepro } from '../../campaign/shrink/repro/report-with-repro.ts';
import { type Repro, readRepro } from '../../campaign/shrink/repro/repro.ts';
import { writeFileOf } from '../../campaign/write-file.ts';
import { loadRun } from '../../controller/store/load-run.ts';
import { versions } from '../../controller/store/versions.ts';
import { UsageError } from '../../model/index.ts';
import { chooseRun, endedRun } from '../arguments/newest.ts';
import type { CommandEnvironment } from '../command.ts';
import { exitCodes } from '../exit-codes.ts';
import type { Output } from '../print/output.ts';

/** Regenerates the HTML report of a run, by default the newest. Returns the exit code. */
export async function rewriteReport(
	named: string | undefined,
	{ registry, output }: CommandEnvironment,
): Promise<number> {
	const folder = chooseRun(named, endedRun, output);
	const path = join(folder, 'report.html');
	const run = loadRun(folder);
	writeFileOf('the report', path, reportWithRepro(run, shrunkBeside(folder, output), registry));
	output.line(path);
	return exitCodes.valid;
}

/** Reads the result of `shrink` from the run's folder. An unreadable file must not prevent the report. */
function shrunkBeside(folder: string, output: Output): { repro: Repro; file: string } | undefined {
	const file = join(realpathSync(folder), 'repro.json');
	if (!existsSync(file)) return undefined;
	try {
		return { repro: readRepro(file, versions.faultline), file };
	} catch (error) {
		if (!(error instanceof UsageError)) throw error;
		output.note(`The report does not show the shrunk run: ${error.message}`);
		return undefined;
	}
}
