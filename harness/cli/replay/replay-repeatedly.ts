import { CannotTry } from '../../campaign/confirm/cannot-try.ts';
import { differencesOf, inRealTime } from '../../campaign/confirm/real-time.ts';
import { assertRunnable, optionsOf, readRepro } from '../../campaign/shrink/repro/repro.ts';
import type { Candidate } from '../../campaign/shrink/trials/candidate.ts';
import { candidateOf, type RepeatedRun, repeat, reproductionRateOf } from '../../campaign/shrink/trials/repeat.ts';
import {
	formatReproductionRate,
	type ReproductionRate,
	wilsonInterval,
} from '../../campaign/shrink/trials/reproduction-rate.ts';
import { runTest } from '../../controller/run-test.ts';
import { loadRun } from '../../controller/store/load-run.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	outcomeWith,
	type Registry,
	type RunRecord,
	type RuntimeName,
	type Signature,
	signedFailures,
	UsageError,
	worst,
} from '../../model/index.ts';
import { createRuntime, simulation } from '../../runtimes/index.ts';
import { isFile } from '../../runtimes/shared/host/status-of.ts';
import { type ExitCode, exitCodeOf, exitCodes } from '../exit-codes.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import { runShown } from '../lifecycle/run-shown.ts';
import type { Output } from '../print/output.ts';
import { printRun } from '../print/print-verdict.ts';
import { startProgress } from '../print/progress.ts';

/** The default of `--times`. */
export const timesDefault = 10;

export interface Repeated {
	/** The folder of a run, or the file of a repro. */
	readonly path: string;
	/** That of the run, unless the run was simulated. */
	readonly runtime: RuntimeName;
	readonly times: number;
	readonly registry: Registry;
	readonly json: boolean;
	readonly output: Output;
}

/**
 * Repeats the recorded operations and faults of a run outside the simulation, and prints how often it fails. Exit
 * code 1 if it failed at least once.
 */
export async function replayRepeatedly(repeated: Repeated): Promise<ExitCode> {
	const { times, registry, output } = repeated;
	const { candidate, signature } = await read(repeated);
	let share: ReproductionRate = { shown: 0, runs: 0 };
	const progress = startProgress(output, () => `replaying: ${share.runs} of ${times} runs, ${share.shown} failed`);
	const { result: repetitions, interrupted } = await untilInterrupted(output.note, (signal) =>
		repeat(
			candidate,
			{ registry, versions, runtime: createRuntime(candidate), signal },
			{
				times,
				signature,
				onProgress: (now) => {
					share = now;
				},
			},
		),
	).finally(() => progress.stop());
	printRepetitions(repetitions, signature, repeated);
	if (interrupted) return exitCodes.interrupted;
	return exitCodeOf(worst(repetitions.map(validityOf)));
}

async function read(repeated: Repeated): Promise<{ candidate: Candidate; signature: Signature | undefined }> {
	const { path, runtime, registry, output } = repeated;
	if (!isFile(path)) {
		const run = loadRun(path);
		const candidate = run.options.runtime === runtime ? candidateOf(run) : converted(run, repeated);
		return { candidate, signature: signedFailures(run)[0]?.signature };
	}
	const repro = readRepro(path, versions.faultline);
	assertRunnable(path, repro, registry);
	const options = { ...optionsOf(repro), scenario: repro.options.scenario };
	if (options.runtime === runtime) return { candidate: options, signature: repro.found };
	// Only a run shows when a triggered fault comes, and which node leads.
	const run = await runShown(output, 'replaying in the simulation', (signal) =>
		runTest(options, { registry, versions, runtime: simulation, signal, checkers: [] }),
	);
	return { candidate: converted(run, repeated), signature: repro.found };
}

function converted(run: RunRecord, { path, runtime, registry, output }: Repeated): Candidate {
	try {
		const candidate = inRealTime(run, runtime, registry);
		for (const difference of differencesOf(run)) output.note(difference);
		return candidate;
	} catch (error) {
		throw error instanceof CannotTry ? new UsageError(`${path} cannot be repeated, because ${error.message}`) : error;
	}
}

/** The verdict of a run without the requested failure. Another anomaly does not make the run valid. */
function validityOf({ run }: RepeatedRun): true | false | 'unknown' {
	return run.verdict.valid;
}

function printRepetitions(
	repetitions: readonly RepeatedRun[],
	signature: Signature | undefined,
	{ path, registry, json, output }: Repeated,
): void {
	const share = reproductionRateOf(repetitions);
	const shown = repetitions.find(({ shows }) => shows)?.run;
	if (shown !== undefined) printRun({ ...shown, repro: path }, { registry, output });
	if (shown !== undefined) output.line();
	output.line(
		`${signature === undefined ? 'an anomaly' : (signature.behavior ?? signature.type)}: ${formatReproductionRate(share)}`,
	);
	const results = repetitions.map(({ run, shows }) => ({ valid: run.verdict.valid, shows }));
	if (!json) return;
	const valid = worst(repetitions.map(validityOf));
	const deciding = shown ?? repetitions.find((one) => validityOf(one) === valid)?.run;
	const outcome =
		deciding === undefined
			? outcomeWith({ verdict: 'unknown', reason: 'No run ended.' })
			: registry.reports.outcome({ ...deciding, repro: path });
	const found = signature === undefined ? null : { checker: signature.checker, type: signature.type, f: signature.f };
	output.json({ ...share, confidence: wilsonInterval(share), found, results, outcomes: [outcome] });
}
