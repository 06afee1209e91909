import { explainRun } from '../../campaign/explain-failure.ts';
import { replayRepro } from '../../campaign/shrink/repro/replay-repro.ts';
import { optionsOf, type Repro, readRepro } from '../../campaign/shrink/repro/repro.ts';
import { firstDifferentSyscall } from '../../controller/replay/first-different-syscall.ts';
import { replay as replayRun } from '../../controller/replay/replay.ts';
import { runTest } from '../../controller/run-test.ts';
import { changesSince, describeChanges } from '../../controller/store/identity/changes.ts';
import { processorChange } from '../../controller/store/identity/processor-change.ts';
import { loadRun, loadTest } from '../../controller/store/load-run.ts';
import { maskTrace } from '../../controller/store/secrets/mask-trace.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	outcomeWith,
	type Registry,
	type RunRecord,
	type RuntimeName,
	resultOf,
	runtimeNames,
	type TestOptions,
	traitsOf,
	UsageError,
} from '../../model/index.ts';
import { withConfig } from '../../options/config.ts';
import { parseChoice, parseCount } from '../../options/parse.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { simulation } from '../../runtimes/index.ts';
import { isFile } from '../../runtimes/shared/host/status-of.ts';
import { chooseRun, endedRun } from '../arguments/newest.ts';
import { type Command, configOption, defineCommand, flag, jsonOption, text } from '../command.ts';
import { type ExitCode, exitCodeOf, exitCodes } from '../exit-codes.ts';
import { interruptible, untilInterrupted } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { failureName, printRun, storyLines } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';
import { replayAt } from '../replay/halt/replay-at.ts';
import { replayRepeatedly, timesDefault } from '../replay/replay-repeatedly.ts';
import { compareBuild } from '../replay/same-build.ts';

const lookHint = 'With `--at anomaly`, the replay pauses there and shows the state, files and processes of each node.';

const hasChanged = 'The system has changed since the file was written.';

export const replay: Command = defineCommand({
	usage: 'replay [run]',
	description: 'Replay a run or a repro.json, and compare the result with the original',
	positionals: {
		run: { type: 'string', describe: 'Run folder or repro.json [default: the latest finished run]' },
	},
	options: {
		runtime: text('Repeat the operations and faults of a simulated run in real time: process or docker'),
		times: text('Number of repetitions, outside sim only [default: 10]'),
		at: text('In sim, pause at a time (31.5s), when a node answers an operation (op:123), or at the `anomaly`'),
		shell: text("With --at, open a shell in a copy of this node's files, or run the command after `--` there"),
		changed: flag('In sim, allow a different build of the program than the repro was recorded with'),
		...jsonOption,
		...configOption,
	},
	examples: [
		['$0 replay', 'replay the latest run'],
		['$0 replay repros/stale-read.json', 'check a fix'],
		['$0 replay runs/latest --times 20', 'measure how often a run of real processes fails'],
		['$0 replay --runtime process', 'try a failure of the simulation with real processes'],
		['$0 replay --at 31.5s', 'inspect all nodes at that moment, then continue'],
		['$0 replay --at 31.5s --shell n4 -- tail -5 log', "the end of n4's file at that moment"],
	],
	passesArguments: true,
	async run(args, { registry: builtIn, output, programArguments }) {
		refuseWithoutTime(args, programArguments);
		const chosen = chooseRun(args.run, endedRun, output);
		const repro = isFile(chosen) ? readRepro(chosen, versions.faultline) : undefined;
		const { options, build } =
			repro === undefined ? loadTest(chosen) : { options: optionsOf(repro), build: repro.build };
		const runtime = runtimeOf(args.runtime, chosen, options);
		const { registry } = await withConfig(builtIn, args.config ?? options.config);
		// The replay of a folder in the simulation compares every event, and says why they differ.
		if (repro !== undefined || !traitsOf(runtime).deterministic) {
			await compareBuild(chosen, { options, build }, { registry, accepts: args.changed, note: output.note });
		}
		if (!traitsOf(runtime).deterministic) {
			if (args.at !== undefined) throw new UsageError(notRepeatable(runtime));
			const times = args.times === undefined ? timesDefault : parseCount('--times', args.times);
			return replayRepeatedly({ path: chosen, runtime, times, registry, json: args.json, output });
		}
		if (args.times !== undefined) {
			throw new UsageError(
				'Expected no `--times` with a simulation: its result is always the same. Add `--runtime process`',
			);
		}
		const { at } = args;
		if (at !== undefined) {
			return interruptible(output.note, async (signal) => {
				const recorded =
					repro === undefined ? loadRun(chosen) : { ...(await runTraced(options, registry, signal)), repro: chosen };
				if (repro !== undefined && recorded.verdict.traceHash !== repro.traceHash) {
					output.note(`This run differs from the repro. ${(await whyDifferent(repro, registry)) ?? hasChanged}`);
				}
				const { shell, json } = args;
				return replayAt({ recorded, at, shell, json, command: programArguments, registry, output, signal });
			});
		}
		if (repro !== undefined) {
			return replayOfRepro(chosen, registry, args.json, output);
		}
		const { recorded, replayed, identical, difference, isUnexplained } = await interruptible(output.note, (signal) =>
			replayRun(chosen, { registry, runtime: simulation, versions, signal }),
		);
		const firstSyscall = isUnexplained
			? await interruptible(output.note, (signal) =>
					firstDifferentSyscall(recorded.options, { registry, runtime: simulation, versions, signal }),
				)
			: undefined;
		const { valid, traceHash } = replayed.verdict;
		const reason = `The replay differs from the original run. ${difference}`;
		const { story = replayed.story } = recorded;
		const outcome = identical
			? printRun(
					{ ...replayed, ...(story && { story }), ...(output.short && { directory: chosen }) },
					{ registry, output },
				)
			: outcomeWith({ verdict: 'error', reason, system: options.system, seed: options.seed });
		const recordedTraceHash = recorded.verdict.traceHash;
		if (args.json)
			output.json({ identical, difference, firstSyscall, valid, traceHash, recordedTraceHash, outcomes: [outcome] });
		const otherCpu = identical ? processorChange(build?.processor) : undefined;
		if (otherCpu !== undefined) output.note(`Since the run, ${otherCpu}.`);
		if (!identical) {
			output.note(reason);
			if (firstSyscall !== undefined) output.note(firstSyscall);
			return exitCodes.failed;
		}
		output.line(`Identical: ${replayed.history.length} events, trace hash ${traceHash}`);
		if (valid === false) output.line(lookHint);
		return exitCodeOf(valid);
	},
});

function refuseWithoutTime(
	args: { at: string | undefined; shell: string | undefined },
	command: readonly string[],
): void {
	if (args.at !== undefined) return;
	if (args.shell !== undefined) throw new UsageError('Expected `--at` with `--shell`: `--at 31.5s --shell n1`');
	if (command.length === 0) return;
	throw new UsageError(`Expected \`--at\` with a command after \`--\`, got only \`${command.join(' ')}\``);
}

function runtimeOf(given: string | undefined, run: string, { runtime }: TestOptions): RuntimeName {
	const wanted = given === undefined ? runtime : parseChoice('--runtime', given, runtimeNames);
	if (wanted === runtime || traitsOf(runtime).deterministic) return wanted;
	throw new UsageError(`Expected a run of the simulation with \`--runtime\`, got ${run}: it ran in \`${runtime}\``);
}

function notRepeatable(runtime: string): string {
	return `Expected a run of the simulation with \`--at\`, got one in \`${runtime}\`, which is not deterministic`;
}

/** A repro has no recorded trace, so it is run once to produce one. */
async function runTraced(options: TestOptions, registry: Registry, signal: AbortSignal): Promise<RunRecord> {
	let trace = (): Iterable<string> => [];
	const onDeployed = (cluster: Cluster): void => {
		trace = () => maskTrace(cluster.trace());
	};
	return { ...(await runTest(options, { registry, runtime: simulation, versions, signal, onDeployed })), trace };
}

async function whyDifferent(repro: Repro, registry: Registry): Promise<string | undefined> {
	const changes = describeChanges(await changesSince(repro.build, optionsOf(repro), registry));
	return changes && `Since the file was written, ${changes}.`;
}

/** Replays a repro as a regression test: it exits with 0 if the failure does not occur any more. */
async function replayOfRepro(file: string, registry: Registry, json: boolean, output: Output): Promise<ExitCode> {
	const { repro, run, reproduced, identical, stretch } = await interruptible(output.note, (signal) =>
		replayRepro(file, { registry, versions, signal }),
	);
	const { valid, traceHash } = run.verdict;
	const reason = identical ? undefined : await whyDifferent(repro, registry);
	const { id = null, state = null } = repro.finding ?? {};
	const about = { signature: repro.found, needsAllFaults: identical && repro.shrunk === undefined };
	const explain = (signal: AbortSignal) =>
		withProgress(output, 'looking for the cause', () => explainRun(run, { registry, versions, signal }, about));
	const story = reproduced ? (await untilInterrupted(output.note, explain, 'the story')).result : undefined;
	const explained = { ...run, ...(story && { story }) };
	const outcomes = [{ ...registry.reports.outcome(explained), finding: id, state }];
	if (json) output.json({ reproduced, identical, valid, traceHash, recordedTraceHash: repro.traceHash, outcomes });
	const { checker, behavior = repro.found.type } = repro.found;
	if (!reproduced) {
		output.line(
			`Not reproduced: ${checker} does not find \`${behavior}\` any more. Its verdict is ${resultOf(valid)}.`,
		);
		if (reason) output.line(`${reason} This may be the reason.`);
		return exitCodeOf(valid);
	}
	const type = failureName(repro.found, run);
	for (const line of storyLines(explained, { registry, output })) output.line(line);
	output.line();
	if (stretch !== undefined) {
		output.line(
			`Reproduced: ${type}, but only with the start of each event multiplied by ${stretch}. ${reason ?? hasChanged}`,
		);
		output.line('Find and shrink the failure again for a repro that fits the program.');
		return exitCodeOf(valid);
	}
	output.line(
		identical
			? `Reproduced: ${type}, identical event by event, trace hash ${traceHash}`
			: `Reproduced: ${type}. ${reason ?? hasChanged} The trace hash was ${repro.traceHash} and is now ${traceHash}`,
	);
	if (traitsOf(run.options.runtime).deterministic) output.line(lookHint);
	return exitCodeOf(valid);
}
