import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { shrinkAndExplain } from '../../campaign/explain-failure.ts';
import { replayRepro } from '../../campaign/shrink/repro/replay-repro.ts';
import { type Repro, readRepro } from '../../campaign/shrink/repro/repro.ts';
import { defaultBudget, type ShrinkProgress, type Shrunk } from '../../campaign/shrink/shrink.ts';
import type { Size } from '../../campaign/shrink/trials/candidate.ts';
import { formatReproductionRate } from '../../campaign/shrink/trials/reproduction-rate.ts';
import { assertFolder, loadRun } from '../../controller/store/load-run.ts';
import { versions } from '../../controller/store/versions.ts';
import { commandLine, type Registry, type RunRecord, UsageError } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { withConfig } from '../../options/config.ts';
import { parseDurationMs } from '../../options/parse.ts';
import { isFile } from '../../runtimes/shared/host/status-of.ts';
import { chooseRun, failedRun } from '../arguments/newest.ts';
import { type Command, configOption, defineCommand, jsonOption, text } from '../command.ts';
import { exitCodeOf, exitCodes } from '../exit-codes.ts';
import { untilInterrupted } from '../lifecycle/interrupt.ts';
import { runShown } from '../lifecycle/run-shown.ts';
import type { Output } from '../print/output.ts';
import { failureName, storyLines } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';
import { shortText } from '../print/short-text.ts';

export const shrink: Command = defineCommand({
	usage: 'shrink [run]',
	description: 'Reduce a failing run to the fewest faults, operations and nodes',
	positionals: { run: { type: 'string', describe: 'Run folder or repro.json [default: the latest failed run]' } },
	options: {
		budget: text(
			'Time budget (CPU time in sim). When it runs out, or on Ctrl-C, the smallest run so far is kept [default: 60s; 5m for Linux programs and outside sim]',
		),
		anomaly: text('Anomaly type, or behavior to review, to preserve [default: the first]'),
		output: text('Output file [default: the given repro, or repro.json in the run folder]'),
		...jsonOption,
		...configOption,
	},
	examples: [
		['$0 shrink', 'shrink the latest failure'],
		['$0 shrink --output repros/stale-read.json', 'save it as a regression test'],
	],
	async run(args, { registry: builtIn, output }) {
		const chosen = chooseRun(args.run, failedRun, output);
		const { run, registry, earlier } = await load(chosen, args.config, builtIn, output);
		const budgetMs = parseDurationMs('--budget', args.budget ?? defaultBudget(run, registry));
		const file = args.output ?? (run.directory === undefined ? chosen : join(run.directory, 'repro.json'));
		if (earlier?.finding !== undefined && args.output === undefined)
			throw new UsageError(`Expected \`--output\` with ${chosen}, because it is a tracked finding`);
		const isNew = !existsSync(file);
		const anomaly = args.anomaly ?? earlier?.found.behavior ?? earlier?.found.type;
		const options = { budgetMs, anomaly, file, earlier };
		const { result: shrunk, interrupted } = await withProgress(output, 'shrinking', (show) =>
			untilInterrupted(output.note, (signal) =>
				shrinkAndExplain(
					run,
					{ registry, versions, signal },
					{
						...options,
						onProgress: (progress) => show(formatProgress(progress)),
						onStory: () => show('trying it on Linux'),
					},
				),
			),
		);
		const outcome = registry.reports.outcome({ ...shrunk.run, repro: file });
		if (args.json) output.json({ ...summaryOf(shrunk, file), outcomes: [outcome] });
		if (output.short) output.line(shortText(outcome));
		else printShrunk(shrunk, storyLines(shrunk.run, { registry, output }), file, output);
		if (shrunk.correctFails) {
			output.note(
				`${run.options.system} fails in the same run without its mutant: check the workload and the checker first.`,
			);
		}
		if (shrunk.keepsFile) output.note(`${file} has a smaller repro of this failure, and was left as it is`);
		else if (!isNew) output.note(`${file} was updated`);
		return interrupted ? exitCodes.interrupted : exitCodeOf(shrunk.run.verdict.valid);
	},
});

interface Loaded {
	readonly run: RunRecord;
	readonly registry: Registry;
	/** Set if the run is the replay of this repro. */
	readonly earlier?: Repro;
}

/** @param config overrides the config of the run, also in the repro */
async function load(path: string, config: string | undefined, builtIn: Registry, output: Output): Promise<Loaded> {
	const withOwnConfig = (run: RunRecord): RunRecord => (config ? { ...run, options: { ...run.options, config } } : run);
	if (!isFile(path)) {
		assertFolder(path);
		// `latest` may soon point to another run.
		const run = withOwnConfig(loadRun(realpathSync(path)));
		return { run, registry: (await withConfig(builtIn, run.options.config)).registry };
	}
	const { registry } = await withConfig(builtIn, config ?? readRepro(path, versions.faultline).options.config);
	const { run, repro, reproduced } = await runShown(output, 'replaying the repro', (signal) =>
		replayRepro(path, { registry, versions, signal }),
	);
	if (reproduced) return { run: withOwnConfig(run), registry, earlier: repro };
	throw new UsageError(`Expected ${path} to fail, but it no longer does. \`${commandLine('replay', path)}\` says why`);
}

function printShrunk(
	{ repro, run, before, after, candidates, ended, extent, share }: Shrunk,
	story: readonly string[],
	file: string,
	output: Output,
): void {
	const { chalk } = output;
	output.line(
		`${chalk.bold(failureName(repro.found, run))} found by ${repro.found.checker}, ${extent === 'not' ? notShrunk(ended) : howSmall[ended]}:`,
	);
	output.line();
	for (const line of story) output.line(line);
	output.line();
	output.line(`before  ${sizeInWords(before)}`);
	output.line(`after   ${sizeInWords(after)}; ${candidates} candidates tried`);
	if (share !== undefined) output.line(`sure    ${formatReproductionRate(share)}`);
	output.line(`replay  ${chalk.cyan(commandLine('replay', file))}`);
}

function notShrunk(ended: Shrunk['ended']): string {
	return `not shrunk: the search ${ended === 'interrupted' ? 'was interrupted' : 'ended too early (a larger --budget may help)'}`;
}

const howSmall: Readonly<Record<Shrunk['ended'], string>> = {
	smallest: 'as small as possible',
	irreducible: 'no single operation or fault can be removed',
	budget: 'the smallest run within --budget (more time may give a smaller one)',
	effort: 'the smallest run found (further trials are unlikely to help)',
	interrupted: 'the smallest run before the interruption',
};

function sizeInWords({ faults, operations, clients, nodes, millis }: Size): string {
	return [
		countOf(faults, 'fault'),
		`${countOf(operations, 'operation')} of ${countOf(clients, 'client')}`,
		countOf(nodes, 'node'),
		`${(millis / 1000).toFixed(1)} s`,
	].join(', ');
}

function summaryOf({ repro, before, after, candidates, ended, extent, share }: Shrunk, file: string): object {
	const { found, story, traceHash } = repro;
	return { file, found, story, before, after, candidates, ended, extent, traceHash, ...(share && { share }) };
}

function formatProgress({ pass, size, candidates }: ShrinkProgress): string {
	return `shrinking: ${sizeInWords(size)} (${candidates} candidates; ${pass})`;
}
