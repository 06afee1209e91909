import {
	commandLine,
	type Registry,
	resultOf,
	reviewItemsOf,
	type SystemChoice,
	serverCommandOf,
	systemArguments,
	UsageError,
} from '../../model/index.ts';
import { wordsOfSpec } from '../../model/run/replay-command.ts';
import { withoutMissing } from '../../options/campaign-arguments.ts';
import { type LoadedConfig, namedSystems, ownSystems, withConfig } from '../../options/config.ts';
import { decisionsFor, withProjectDecisions } from '../../options/decisions.ts';
import { choiceOf } from '../../options/system-choice.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { moreSeeds } from '../agents/more-seeds.ts';
import {
	chooseSystem,
	clientModuleOf,
	isSystemModule,
	noteMovedSecrets,
	refuseUnusedHints,
	type ServerArguments,
} from '../arguments/program-name.ts';
import { acceptOption, outOption, serverOptions, testOptions } from '../arguments/test-options.ts';
import {
	type Command,
	type CommandEnvironment,
	configOption,
	defineCommand,
	flag,
	jsonOption,
	text,
} from '../command.ts';
import { exitCodeOf } from '../exit-codes.ts';
import { holdSignals } from '../lifecycle/interrupt.ts';
import { printWritten, withLearnedRequests } from '../record/learn-from.ts';
import { accept } from '../review/accept.ts';
import { detectProject, nothingToTest, withInherited, withRightPort } from '../run/detect-project.ts';
import { type Project, runProject } from '../run/project/run-project.ts';
import { writeSystems } from '../run/project/write-systems.ts';
import { reportRun } from '../run/report-run.ts';
import { runTest } from '../run/run-test.ts';

export const run: Command = defineCommand({
	usage: 'run [system]',
	description: 'Run one test: start a cluster, inject faults, check the history',
	positionals: {
		system: {
			type: 'string',
			describe:
				'A system (see `npx faultline list systems`), a module that exports one, an executable, or a Compose file [default: the project in this folder]',
		},
	},
	options: {
		...testOptions,
		...serverOptions,
		delays: text(
			'Mean message latency: 5ms. In sim also priorities or adversary, which --strategy sets. Not in docker',
		),
		spec: text('The load and the faults of an earlier run, as its replay command has them. Other options override it'),
		seed: text('The number that decides all random choices. In sim, the same seed repeats the run [default: random]'),
		write: flag('Run no test, but save what --learn-from has learned, or else an editable module for each service'),
		...acceptOption,
		...outOption,
		...jsonOption,
		...configOption,
	},
	usual: [
		'workload',
		'nemesis',
		'time',
		'nodes',
		'seed',
		'port',
		'client',
		'openapi',
		'env',
		'runtime',
		'mutant',
		'accept',
		'json',
	],
	examples: [
		['$0 run raft', 'Raft in the simulation, with its default faults'],
		['$0 run raft --runtime docker --time 20s --nemesis partition,crash', 'the same program in containers'],
		['$0 run ./broadcast.py --workload broadcast', "a program in any language that speaks Maelstrom's protocol"],
		['$0 run "java -jar orders.jar" --port 8080 --client client.ts --workload unique-ids', 'a server and its client'],
		['$0 run ./shop.faultline.ts --compose compose.yaml', 'your own system, on the services of a Compose project'],
		['$0 run raft --mutant stale-reads --seed 1', 'Raft with a deliberate bug, which the checkers find'],
	],
	passesArguments: true,
	async run(given, context) {
		const ofSpec = Object.fromEntries(given.spec === undefined ? [] : wordsOfSpec(given.spec));
		const args = { ...given, ...ofSpec, ...withoutMissing(given) } as typeof given;
		const { system } = args;
		if (system === undefined) return runDetected(args, context);
		if (!isSystemModule(system)) return runNamed(system, args, context);
		refuseUnusedHints(args, system);
		return runLoaded(await withConfig(context.registry, system, 'system'), system, undefined, args, context);
	},
});

type RunArguments = Parameters<typeof singleTestOptions>[1] &
	ServerArguments & {
		readonly out: string;
		readonly json: boolean;
		readonly write: boolean;
		readonly accept: boolean;
		readonly config?: string | undefined;
	};

async function runDetected(args: RunArguments, context: CommandEnvironment): Promise<number> {
	const found = await detectProject(args, context);
	if (found === undefined) throw nothingToTest(context.registry);
	if (!('loaded' in found))
		return withRightPort(found, context, (start) => runNamed(start.command, { ...args, ...start }, context));
	const { file, loaded } = found;
	refuseUnusedHints(args, file);
	if (isSystemModule(file)) return runLoaded(loaded, file, undefined, args, context);
	const [only, ...others] = namedSystems(loaded.config) ?? [];
	if (only !== undefined && others.length === 0) return runChosen(choiceOf(only), args, context);
	const names = namedSystems(loaded.config)?.map((given) => choiceOf(given).system);
	throw new UsageError(
		`Expected one of the systems of ${file}: ${names?.join(', ')}. \`npx faultline campaign\` tests all`,
	);
}

function runNamed(command: string, args: RunArguments, context: CommandEnvironment): Promise<number> {
	return runChosen(chooseSystem(command, context.programArguments, args), args, context);
}

async function runChosen(chosen: SystemChoice, args: RunArguments, context: CommandEnvironment): Promise<number> {
	const client = clientModuleOf(chosen);
	const config = client ?? args.config;
	const loaded = await withConfig(context.registry, config, client ? 'client' : 'config');
	const named = await withLearnedRequests(chosen, args, loaded, context.output);
	if (args.write && named !== chosen) return printWritten(named, context.output);
	noteMovedSecrets(context.output);
	return runLoaded(loaded, config, named, args, context);
}

/** @param named the system; absent for those of the config */
async function runLoaded(
	loaded: LoadedConfig,
	config: string | undefined,
	named: SystemChoice | undefined,
	args: RunArguments,
	{ output }: CommandEnvironment,
): Promise<number> {
	const { registry } = loaded;
	const words = withInherited(args, loaded);
	const decided = (await withProjectDecisions(loaded)).config;
	const testOf = (system: string) => {
		const test = singleTestOptions(named ?? { system }, words, registry);
		return { ...test, ...decisionsFor(test.system, [decided, test]), config };
	};
	const project = named === undefined ? projectOfFile(loaded, config!) : projectOfCommand(named, registry);
	if (args.write) return writeSystems(project?.parts, output);
	const isOneRun = named !== undefined && (args.nemesis ?? args.schedule) !== undefined;
	if (project !== undefined && !isOneRun) {
		const { valid, runs } = await runProject({ ...project, testOf }, { ...args, registry, output });
		if (args.accept) await accept(runs, loaded, output);
		return exitCodeOf(valid);
	}
	using _ = holdSignals();
	const record = await runTest(testOf(named?.system ?? onlySystemOf(loaded)), { out: args.out, registry, output });
	const outcome = await reportRun(record, { registry, output }, moreSeeds(named ?? { system: config! }, args));
	if (args.json) output.json({ ...record.verdict, directory: record.directory ?? null, outcomes: [outcome] });
	const { system, valid } = record.verdict;
	if (args.accept)
		await accept([{ system, result: resultOf(valid), toReview: reviewItemsOf(record.verdict) }], loaded, output);
	return exitCodeOf(valid);
}

function projectOfFile({ parts }: LoadedConfig, file: string): Omit<Project, 'testOf'> | undefined {
	return parts && { file, parts, campaign: commandLine('campaign', file) };
}

function projectOfCommand(named: SystemChoice, { partOfCommand }: Registry): Omit<Project, 'testOf'> | undefined {
	const part = named.server ? partOfCommand?.(serverCommandOf(named.system, named.server)) : undefined;
	return part && { parts: [part], campaign: commandLine('campaign', ...systemArguments(named)) };
}

function onlySystemOf({ config, file }: LoadedConfig): string {
	const [system, ...others] = ownSystems(config);
	if (system !== undefined && others.length === 0) return system.name;
	throw new UsageError(`Expected ${file} to export one system: \`export default defineSystem({ … })\``);
}
