import { optionsOf, readRepro } from '../../campaign/shrink/repro/repro.ts';
import { runTest } from '../../controller/run-test.ts';
import { loadRun, loadTest } from '../../controller/store/load-run.ts';
import { maskTrace } from '../../controller/store/secrets/mask-trace.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type Registry,
	type RunRecord,
	type RuntimeName,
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
import { interruptible } from '../lifecycle/interrupt.ts';
import { replayAt } from '../replay/halt/replay-at.ts';
import { hasChanged, replayFolder, replayReproFile } from '../replay/replay-once.ts';
import { replayRepeatedly, timesDefault } from '../replay/replay-repeatedly.ts';
import { compareBuild } from '../replay/same-build.ts';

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
		changed: flag('In sim, exit with 0 if the failure is gone, although the program is a different build'),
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
		const { changes, isOtherBuild } = await compareBuild(chosen, { options, build }, registry, output.note);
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
					output.note(`This run differs from the repro. ${changes === undefined ? hasChanged : ''}`.trimEnd());
				}
				const { shell, json } = args;
				return replayAt({ recorded, at, shell, json, command: programArguments, registry, output, signal });
			});
		}
		const replaying = { registry, output, json: args.json, changes, isPassProof: args.changed || !isOtherBuild };
		return repro === undefined ? replayFolder(chosen, replaying) : replayReproFile(chosen, replaying);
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
