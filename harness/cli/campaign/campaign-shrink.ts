import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { canDiagnose, isDiagnosisOn } from '../../campaign/diagnose/diagnose.ts';
import { formatExtent } from '../../campaign/shrink/trials/extent.ts';
import { formatReproductionRate } from '../../campaign/shrink/trials/reproduction-rate.ts';
import { type CampaignFailure, Shrinker, type ShrunkFailure } from '../../campaign/shrink-failures.ts';
import { type CampaignRun, commandLine, type Registry, UsageError } from '../../model/index.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { failureName, storyLines } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';

export interface ShrinkEnvironment {
	/** The total time budget for all failures; 0 disables shrinking. */
	readonly budgetMs: number;
	readonly registry: Registry;
	readonly output: Output;
}

/** Whether `shrinkAndPrint` explains this kind of failure, so that reporters need not. */
export function isDiagnosed(
	{ result, options, directory }: CampaignRun,
	{ budgetMs, registry }: Omit<ShrinkEnvironment, 'output'>,
): boolean {
	const isStored = directory !== null && existsSync(directory);
	try {
		return result === 'invalid' && budgetMs > 0 && isStored && isDiagnosisOn() && canDiagnose(options, registry);
	} catch (error) {
		// Shards can be merged without the definition of their system.
		if (error instanceof UsageError) return false;
		throw error;
	}
}

/** A shrinker that prints how each failure fails. */
export function printingShrinker(environment: ShrinkEnvironment): Shrinker {
	const { budgetMs, output } = environment;
	return new Shrinker({
		budgetMs,
		onShrunk: (failure) => print(failure, environment),
		onError({ run, toReview }, { message }) {
			output.note(`${run.system}, seed ${run.seed} could not be shrunk: ${message}`);
			if (toReview === undefined) printUnshrunk(run, environment);
		},
		onLeftOut(left) {
			printLeftOut(left, output);
			for (const { run, toReview } of left) if (toReview === undefined) printUnshrunk(run, environment);
		},
	});
}

/** Shrinks the kinds of failures that are left. The first Ctrl-C keeps the smallest runs so far. */
export async function shrinkAndPrint(
	runs: readonly CampaignRun[],
	environment: ShrinkEnvironment,
	shrinker: Shrinker = printingShrinker(environment),
): Promise<readonly ShrunkFailure[]> {
	const { registry, output } = environment;
	const { result } = await untilInterrupted(output.note, (signal) =>
		withProgress(output, 'shrinking and diagnosing the failures', () =>
			shrinker.shrinkRest(runs, { registry, signal }),
		),
	);
	return result;
}

function print({ run, shrunk, file }: ShrunkFailure, environment: ShrinkEnvironment): void {
	const { output } = environment;
	if (output.short) return;
	const { repro, share } = shrunk;
	output.line();
	output.line(`${run.system}, seed ${run.seed}: ${failureName(repro.found, shrunk.run)}, ${formatExtent(shrunk)}`);
	for (const line of storyLines(repro.story, shrunk.run.diagnosis, environment)) output.line(line);
	if (share !== undefined) output.line(`sure    ${formatReproductionRate(share)}`);
	output.line(`replay  ${commandLine('replay', file)}`);
	if (shrunk.run.diagnosis !== undefined) output.line(`report  ${join(dirname(file), 'report.html')}`);
}

/** The reporters have left out the verdict, because they expected a diagnosis. */
function printUnshrunk(run: CampaignRun, environment: ShrinkEnvironment): void {
	const { output } = environment;
	if (!output.short && run.text !== null && isDiagnosed(run, environment)) output.line(`\n${run.text}`);
}

function printLeftOut(left: readonly CampaignFailure[], output: Output): void {
	output.note(
		`${left.length} more ${left.length === 1 ? 'kind of failure was' : 'kinds of failures were'} not shrunk, because --shrink-budget ran out: ${commandLine('shrink', left[0]?.run.directory as string)}`,
	);
}
