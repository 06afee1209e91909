/** Replays a run or a repro in the simulation, and says whether it is identical and whether its failure came back. */
import { explainRun } from '../../campaign/explain-failure.ts';
import { replayRepro } from '../../campaign/shrink/repro/replay-repro.ts';
import { firstDifferentSyscall } from '../../controller/replay/first-different-syscall.ts';
import { type Replay, replay } from '../../controller/replay/replay.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	outcomeWith,
	type Registry,
	type RunRecord,
	resultOf,
	showsFailure,
	signedFailures,
} from '../../model/index.ts';
import { simulation } from '../../runtimes/index.ts';
import { type ExitCode, exitCodeOf, exitCodes } from '../exit-codes.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import { runShown } from '../lifecycle/run-shown.ts';
import type { Output } from '../print/output.ts';
import { failureName, printRun, storyLines } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';

const lookHint = 'With `--at anomaly`, the replay pauses there and shows the state, files and processes of each node.';

export const hasChanged = 'The system has changed since the file was written.';

export interface Replaying {
	readonly registry: Registry;
	readonly output: Output;
	readonly json: boolean;
	/** What has changed since the recording, as the end of a sentence. */
	readonly changes: string | undefined;
	/** False if the program is another build, and the user has not said that this is meant. */
	readonly isPassProof: boolean;
}

/** Compares every event with the recording. */
export async function replayFolder(folder: string, replaying: Replaying): Promise<ExitCode> {
	const { registry, output, json } = replaying;
	const environment = { registry, runtime: simulation, versions };
	const result = await runShown(output, 'replaying', (signal) => replay(folder, { ...environment, signal }));
	const { recorded, replayed, identical, difference, isUnexplained } = result;
	const firstSyscall = isUnexplained
		? await runShown(output, 'looking for the first syscall that differs', (signal) =>
				firstDifferentSyscall(recorded.options, { ...environment, signal }),
			)
		: undefined;
	const { valid, traceHash } = replayed.verdict;
	const [failure] = signedFailures(recorded);
	const reproduced = failure && showsFailure(replayed, failure.signature, 'operation');
	const reason = `The replay differs from the original run. ${difference}`;
	const story = identical && valid === recorded.verdict.valid ? (recorded.story ?? replayed.story) : replayed.story;
	const printed = { ...replayed, ...(story && { story }), ...(identical && output.short && { directory: folder }) };
	const { system, seed } = recorded.options;
	const outcome = isUnexplained
		? outcomeWith({ verdict: 'error', reason, system, seed })
		: printRun(printed, { registry, output });
	const recordedTraceHash = recorded.verdict.traceHash;
	if (json)
		output.json({
			identical,
			reproduced,
			difference,
			firstSyscall,
			valid,
			traceHash,
			recordedTraceHash,
			outcomes: [outcome],
		});
	if (identical) {
		output.line(`Identical: ${replayed.history.length} events, trace hash ${traceHash}`);
		if (valid === false) output.line(lookHint);
		return exitCodeOf(valid);
	}
	output.note(reason);
	if (firstSyscall !== undefined) output.note(firstSyscall);
	const exitCode = printRecurrence(result, replaying);
	return isUnexplained ? exitCodes.failed : exitCode;
}

function printRecurrence({ recorded, replayed }: Replay, replaying: Replaying): ExitCode {
	const [failure] = signedFailures(recorded);
	if (failure === undefined) return exitCodeOf(replayed.verdict.valid);
	const name = failureName(failure.signature, recorded);
	if (!showsFailure(replayed, failure.signature, 'operation'))
		return printPass(`${name} did not occur`, replayed, replaying);
	replaying.output.line(`Reproduced: ${name}, in a run that is not identical.`);
	return exitCodeOf(replayed.verdict.valid);
}

/** Replays a repro as a regression test: it exits with 0 if the failure does not occur any more. */
export async function replayReproFile(file: string, replaying: Replaying): Promise<ExitCode> {
	const { registry, output, json, changes } = replaying;
	const { repro, run, reproduced, identical, stretch } = await runShown(output, 'replaying', (signal) =>
		replayRepro(file, { registry, versions, signal }),
	);
	const { valid, traceHash } = run.verdict;
	const { id = null, state = null } = repro.finding ?? {};
	const about = { signature: repro.found, needsAllFaults: identical && repro.shrunk === undefined };
	const explain = (signal: AbortSignal) =>
		withProgress(output, 'looking for the cause', () => explainRun(run, { registry, versions, signal }, about));
	const story = reproduced ? (await untilInterrupted(output.note, explain, 'the story')).result : undefined;
	const explained = { ...run, ...(story && { story }) };
	const outcomes = [{ ...registry.reports.outcome(explained), finding: id, state }];
	if (json) output.json({ reproduced, identical, valid, traceHash, recordedTraceHash: repro.traceHash, outcomes });
	const { checker, behavior = repro.found.type } = repro.found;
	if (!reproduced) return printPass(`${checker} does not find \`${behavior}\` any more`, run, replaying);
	const type = failureName(repro.found, run);
	const reason = changes === undefined ? hasChanged : `Since the file was written, ${changes}.`;
	for (const line of storyLines(explained, { registry, output })) output.line(line);
	output.line();
	if (stretch !== undefined) {
		output.line(`Reproduced: ${type}, but only with the start of each event multiplied by ${stretch}. ${reason}`);
		output.line('Find and shrink the failure again for a repro that fits the program.');
		return exitCodeOf(valid);
	}
	output.line(
		identical
			? `Reproduced: ${type}, identical event by event, trace hash ${traceHash}`
			: `Reproduced: ${type}. ${reason} The trace hash was ${repro.traceHash} and is now ${traceHash}`,
	);
	output.line(lookHint);
	return exitCodeOf(valid);
}

function printPass(what: string, { verdict }: RunRecord, { output, changes, isPassProof }: Replaying): ExitCode {
	output.line(`Not reproduced: ${what}. Its verdict is ${resultOf(verdict.valid)}.`);
	if (changes !== undefined) output.line(`Since the file was written, ${changes}. This may be the reason.`);
	if (isPassProof || verdict.valid !== true) return exitCodeOf(verdict.valid);
	output.line(
		'Another build behaves differently with the same seed, so this pass does not show a fix. Use the original files to see the failure, or add `--changed` to accept the pass.',
	);
	return exitCodeOf('unknown');
}
