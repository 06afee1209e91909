import { join } from 'node:path';
import { explainRun, isExplainingOn, shrinkAndExplain, storeStory } from '../../campaign/explain-failure.ts';
import { formatExtent } from '../../campaign/shrink/trials/extent.ts';
import { hasSlowTrials } from '../../campaign/shrink/trials/judges.ts';
import { versions } from '../../controller/store/versions.ts';
import { firstFailureOf } from '../../explain/subject.ts';
import {
	commandLine,
	hasFailure,
	type Outcome,
	type Registry,
	type RunRecord,
	type Signature,
	type Story,
	traitsOf,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { exitCodeOf } from '../exit-codes.ts';
import { untilInterrupted, wasInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { printRun } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';
import { shortText } from '../print/short-text.ts';

interface ReportEnvironment {
	readonly registry: Registry;
	readonly output: Output;
}

/** The CPU time for shrinking. `faultline shrink` takes longer. */
const budgetMs = 60_000;

/**
 * Prints the verdict of a run at once. After a failure in the simulation it then prints the story of the smallest run.
 *
 * @param moreSeeds the next command after a valid run
 */
export async function reportRun(run: RunRecord, environment: ReportEnvironment, moreSeeds?: string): Promise<Outcome> {
	const { registry, output } = environment;
	if (!isWorthShrinking(run)) return printRun(run, environment, moreSeeds);
	// The smallest run of a Linux program may take a minute to find.
	const storyFollows = !hasSlowTrials(run.options, registry);
	if (!output.short) output.line(registry.reports.terminal(run, { color: output.color, storyFollows }));
	const outcome = await printSmallestRun(run, firstFailureOf(run)!.signature, environment);
	if (output.short) output.line(shortText(outcome));
	return outcome;
}

/** In real time, shrinking takes minutes, so the user has to ask for it. */
export function isWorthShrinking({ verdict, options }: RunRecord): boolean {
	return hasFailure(verdict) && traitsOf(options.runtime).deterministic && isExplainingOn() && !wasInterrupted();
}

/** Shrinks a stored run, and prints the story of the smallest one. Ctrl-C prints what was found so far. */
export async function printSmallestRun(
	run: RunRecord,
	signature: Signature,
	{ registry, output }: ReportEnvironment,
): Promise<Outcome> {
	const known = {
		exitCode: exitCodeOf(run.verdict.valid),
		...(output.short && { text: shortText(registry.reports.outcome(run)) }),
	};
	const print = storyPrinter({ registry, output });
	const line = (text: string): void => (output.short ? undefined : output.line(text));
	const task = async (signal: AbortSignal, show: (text: string) => void): Promise<Outcome> => {
		const environment = { registry, versions, signal };
		try {
			const shrunk = await shrinkAndExplain(run, environment, {
				budgetMs,
				anomaly: signature.behavior ?? signature.type,
				onProgress: ({ size }) =>
					show(`shrinking: ${countOf(size.operations, 'operation')} and ${countOf(size.faults, 'fault')} are left`),
				onStory(smallest) {
					line(`\n${output.chalk.dim(`The run was ${formatExtent(smallest)}:`)}\n`);
					print(smallest.run.story);
					show('trying it on Linux');
				},
			});
			print(shrunk.run.story);
			const repro = join(run.directory!, 'repro.json');
			line(`\nreplay  ${output.chalk.cyan(commandLine('replay', repro))}`);
			return { ...registry.reports.outcome({ ...shrunk.run, repro }), seed: run.options.seed };
		} catch (error) {
			// The verdict stands, whatever keeps the run from being shrunk.
			if (!signal.aborted) output.note(`The run could not be shrunk: ${(error as Error).message}`);
			const story = await explainRun(run, environment, { signature });
			const explained = { ...run, ...(story && { story }), directory: run.directory! };
			line('');
			print(story);
			try {
				storeStory(explained, registry);
			} catch (writeError) {
				output.note((writeError as Error).message);
			}
			return registry.reports.outcome(explained);
		}
	};
	const shown = (signal: AbortSignal) => withProgress(output, 'shrinking the run', (show) => task(signal, show));
	return (await untilInterrupted(output.note, shown, 'the story', known)).result;
}

/** Returns a function that prints the lines of a growing story that it has not printed yet. */
function storyPrinter({ registry, output }: ReportEnvironment): (story: Story | undefined) => void {
	let printed = 0;
	return (story) => {
		const lines = story === undefined || output.short ? [] : registry.reports.story(story, { color: output.color });
		for (const line of lines.slice(printed)) output.line(line);
		printed = lines.length;
	};
}
