import { dirname, join } from 'node:path';
import { prepareTest } from '../controller/prepare/prepare-test.ts';
import { repetitionsOf } from '../controller/replay/repetitions.ts';
import { type RunEnvironment, setupOf } from '../controller/run-test.ts';
import { storyName } from '../controller/store/load-run.ts';
import { makeFolder } from '../controller/store/output-folder.ts';
import { investigate } from '../explain/investigate.ts';
import { eventsOf, proofOf } from '../explain/proof.ts';
import { chooseFaults } from '../explain/steps/choose-faults.ts';
import { firstFailureOf } from '../explain/subject.ts';
import { type Registry, type RunRecord, type Signature, type Story, stepLinesOf, traitsOf } from '../model/index.ts';
import { enterPhase } from '../model/support/phases.ts';
import { createRuntime } from '../runtimes/index.ts';
import { measureSimulation } from '../runtimes/shared/host/cpu-time.ts';
import { Deadline } from '../runtimes/shared/host/deadline.ts';
import { confirm, recorderFor } from './confirm/confirm.ts';
import { premisesOf } from './confirm/premises.ts';
import { earlierRepro, isSmallerRepro } from './shrink/repro/earlier-repro.ts';
import { replayRepro } from './shrink/repro/replay-repro.ts';
import { reportWithRepro } from './shrink/repro/report-with-repro.ts';
import { formatRepro } from './shrink/repro/repro.ts';
import { type ShrinkSearchOptions, type Shrunk, shrink } from './shrink/shrink.ts';
import { chooseFailure } from './shrink/trials/failures.ts';
import { writeFileOf } from './write-file.ts';

type ExplainEnvironment = Pick<RunEnvironment, 'registry' | 'versions' | 'signal'>;

export interface ExplainFailureOptions {
	/** The failure to explain. Default: the first wrong answer. */
	readonly signature?: Signature | undefined;
	/** The folder for the script that confirms the failure. Default: the folder of the run, if it has one. */
	readonly directory?: string | undefined;
	/** See `Shrunk`. Default: false. */
	readonly needsAllFaults?: boolean;
	/** Called when the story lacks only the confirmation on Linux. */
	onStory?(story: Story): void;
}

export interface ShrinkAndExplainOptions extends ShrinkSearchOptions, Pick<ExplainFailureOptions, 'directory'> {
	/** The file for the repro. Default: `repro.json` in `directory`, which also gets the story and the report. */
	readonly file?: string | undefined;
	/** Called with the smallest run when its story lacks only the confirmation on Linux. */
	onStory?(shrunk: Shrunk): void;
}

export interface StoredShrunk extends Shrunk {
	/** Set if the file already has a smaller repro of this failure. Nothing was written then. */
	readonly keepsFile?: true;
}

/** The CPU time for the repetitions of one story: this much, or this many times as long as the run took. */
const budgetMsMin = 60_000;
const budgetFactor = 5;

/** Whether commands and campaigns repeat a failed run for its story. A call of the library always does. */
export function isExplainingOn(): boolean {
	return process.env['FAULTLINE_EXPLAIN'] !== 'off';
}

/**
 * Shrinks a failed run, and tells the story of the smallest one. That comes first, because it makes every further repetition cheap.
 * After an interruption the result has what was found so far. Rejects like `shrink`.
 *
 * @param repeats whether the story may repeat the smallest run
 */
export async function shrinkAndExplain(
	original: RunRecord,
	environment: ExplainEnvironment,
	options: ShrinkAndExplainOptions,
	repeats: boolean = isExplainingOn(),
): Promise<StoredShrunk> {
	const { directory = original.directory, file = directory && join(directory, 'repro.json') } = options;
	const smallest = await continueShrinking(original, directory && join(directory, 'repro.json'), environment, options);
	const present = earlierRepro(file, smallest.repro.found, environment);
	if (present !== undefined && isSmallerRepro(present, smallest.repro)) return { ...smallest, keepsFile: true };
	const withStory = (story: Story | undefined): Shrunk => ({
		...smallest,
		run: { ...smallest.run, ...(story && { story }) },
		repro: { ...smallest.repro, story: stepLinesOf(story) },
	});
	const { run, repro, needsAllFaults } = smallest;
	if (file !== undefined) writeFileOf('the repro', file, formatRepro(repro), () => makeFolder(dirname(file)));
	const about = { signature: repro.found, directory, needsAllFaults };
	const onStory = (story: Story): void => options.onStory?.(withStory(story));
	const shrunk = withStory(await explainRun(run, environment, { ...about, onStory }, repeats));
	if (file !== undefined) writeFileOf('the repro', file, formatRepro(shrunk.repro));
	if (directory !== undefined && file !== undefined)
		storeStory({ ...withStoryOf(shrunk, original), directory }, environment.registry, {
			repro: shrunk.repro,
			file,
		});
	return shrunk;
}

/** Continues from the repro in this file if it still shows the failure. */
async function continueShrinking(
	original: RunRecord,
	file: string | undefined,
	environment: ExplainEnvironment,
	options: ShrinkSearchOptions,
): Promise<Shrunk> {
	const withRuntime = { ...environment, runtime: createRuntime(original.options) };
	const earlier = earlierRepro(file, chooseFailure(original, options.anomaly), environment);
	const replayed = earlier && earlier.shrunk !== 'not' ? await replayRepro(file!, environment) : undefined;
	if (replayed?.reproduced !== true) return shrink(original, withRuntime, options);
	return shrink(replayed.run, withRuntime, { ...options, earlier });
}

/** A run with the story of its smallest run. */
export function withStoryOf({ run: { story } }: Shrunk, original: RunRecord): RunRecord {
	return story === undefined ? original : { ...original, story: { ...story, isShrunk: true } };
}

/**
 * Tells the story of a failed run as it is. In the simulation it repeats the run for that, and tries a failure of a Linux program on the
 * host's kernel. Returns undefined if the run has no such failure. After an interruption it returns what it has found so far.
 *
 * @param repeats whether it may repeat the run
 */
export async function explainRun(
	run: RunRecord,
	{ registry, versions, signal }: ExplainEnvironment,
	{ signature, directory = run.directory, needsAllFaults = false, onStory }: ExplainFailureOptions = {},
	repeats: boolean = isExplainingOn(),
): Promise<Story | undefined> {
	const failure = firstFailureOf(run, signature);
	if (failure === undefined) return undefined;
	if (!repeats || signal?.aborted || !traitsOf(run.options.runtime).deterministic) {
		if (run.story !== undefined) onStory?.(run.story);
		return run.story;
	}
	using deadline = new Deadline(Math.max(budgetMsMin, budgetFactor * run.verdict.millis), measureSimulation(), signal);
	const environment = { registry, versions, runtime: createRuntime(run.options), signal: deadline.signal };
	const setup = setupOf(prepareTest(run.options, registry, environment.runtime));
	const repeat = repetitionsOf(run.options, failure.signature, environment);
	const investigation = { run, ...failure, setup, needsAllFaults, repeat, signal: deadline.signal };
	// The confirmation is a bug report, and a behavior to review accuses nobody.
	const recorder = setup.isLinuxProgram && run.verdict.valid === false ? recorderFor(run) : undefined;
	const phase = enterPhase({ describe: () => 'repeating the run for its story' });
	const draft = await investigate(investigation, recorder).finally(() => phase[Symbol.dispose]());
	onStory?.(draft.story);
	if (recorder === undefined || draft.story.calls === undefined) return draft.story;
	const { anomaly } = failure;
	const faults = eventsOf(chooseFaults(investigation, proofOf(anomaly, run.history)).all);
	const finding = { run, ...failure, faults, premises: premisesOf(anomaly, run.history), environment, directory };
	const confirmation = await draft.attempt('try it on Linux', () =>
		confirm(finding, recorder.incarnations, draft.story),
	);
	draft.add(confirmation && { confirmation });
	return draft.story;
}

/** Writes `story.json` and a new report into the folder of a run. */
export function storeStory(
	run: RunRecord & { readonly directory: string },
	registry: Registry,
	smallest?: Parameters<typeof reportWithRepro>[1],
): void {
	const { story } = run;
	if (story !== undefined)
		writeFileOf('the story', join(run.directory, storyName), `${JSON.stringify(story, null, 2)}\n`);
	const page = reportWithRepro(run, smallest, registry);
	writeFileOf('the report', join(run.directory, 'report.html'), page);
}
