import { formatExtent } from '../../campaign/shrink/trials/extent.ts';
import { formatReproductionRate } from '../../campaign/shrink/trials/reproduction-rate.ts';
import { firstOfEachKind, type ShrunkFailure, shrinkFailures } from '../../campaign/shrink-failures.ts';
import { type CampaignRun, commandLine, type Registry } from '../../model/index.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { storyLines } from '../print/print-verdict.ts';

export interface ShrinkEnvironment {
	/** The total time budget for all failures; 0 disables shrinking. */
	readonly budgetMs: number;
	readonly registry: Registry;
	readonly output: Output;
}

/** Shrinks the first failure of each kind and prints how it fails. The first Ctrl-C keeps the smallest runs so far. */
export async function shrinkAndPrint(
	runs: readonly CampaignRun[],
	environment: ShrinkEnvironment,
): Promise<readonly ShrunkFailure[]> {
	const { budgetMs, registry, output } = environment;
	const failures = budgetMs === 0 ? [] : firstOfEachKind(runs);
	if (failures.length === 0) return [];
	const { result } = await untilInterrupted(output.note, (signal) =>
		shrinkFailures(failures, {
			budgetMs,
			registry,
			signal,
			onShrunk: (failure) => print(failure, environment),
			onError: ({ system, seed }, { message }) =>
				output.note(`${system}, seed ${seed} could not be shrunk: ${message}`),
			onLeftOut: (left) => printLeftOut(left, output),
		}),
	);
	return result;
}

function print({ run, shrunk, file }: ShrunkFailure, environment: ShrinkEnvironment): void {
	const { output } = environment;
	if (output.short) return;
	const { repro, share } = shrunk;
	output.line();
	output.line(`${run.system}, seed ${run.seed}: ${repro.found.type}, ${formatExtent(shrunk)}`);
	for (const line of storyLines(repro.story, shrunk.run.diagnosis, environment)) output.line(line);
	if (share !== undefined) output.line(`sure    ${formatReproductionRate(share)}`);
	output.line(`replay  ${commandLine('replay', file)}`);
}

function printLeftOut(left: readonly CampaignRun[], output: Output): void {
	output.note(
		`${left.length} more ${left.length === 1 ? 'kind of failure was' : 'kinds of failures were'} not shrunk, because --shrink-budget ran out: ${commandLine('shrink', left[0]?.directory as string)}`,
	);
}
