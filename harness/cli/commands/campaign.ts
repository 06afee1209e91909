import { chooseReporters } from '../../campaign/choose-reporters.ts';
import { executeCampaign } from '../../campaign/execute-campaign.ts';
import { checkFaultPoints } from '../../campaign/fault-points/fault-point-tests.ts';
import { readBaseline } from '../../campaign/journal/read-baseline.ts';
import { changesDuring } from '../../campaign/plan/builds.ts';
import { checkPlan, checkRuns, planFrom, replayPlanFrom } from '../../campaign/plan/campaign-plan.ts';
import { jobsOf, type ResolvedCampaign } from '../../campaign/plan/resolved-campaign.ts';
import { Coordinator } from '../../campaign/queue/coordinator.ts';
import { type CampaignSession, openSession } from '../../campaign/session.ts';
import type { Shrinker } from '../../campaign/shrink-failures.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type CampaignBaseline,
	type CampaignReporter,
	type CampaignSummary,
	type PlannedRun,
	UsageError,
} from '../../model/index.ts';
import { assertSystemsNamed, type LoadedConfig, withConfig } from '../../options/config.ts';
import { decisionsFor, withProjectDecisions } from '../../options/decisions.ts';
import { parseDurationMs, parseList } from '../../options/parse.ts';
import { noteMovedSecrets } from '../arguments/program-name.ts';
import { acceptOption, serverOptions, testOptions } from '../arguments/test-options.ts';
import { rejectIgnoredOptions } from '../campaign/campaign-calls.ts';
import { endCampaign, endInterrupted } from '../campaign/campaign-end.ts';
import { recordAndPrint } from '../campaign/campaign-findings.ts';
import { showProgress } from '../campaign/campaign-progress.ts';
import { chooseQueue, type QueueChoice, queueOptions } from '../campaign/campaign-queue.ts';
import { type RunnableRepro, reprosIn, runRepros } from '../campaign/campaign-repros.ts';
import { createShrinker, shrinkRest } from '../campaign/campaign-shrink.ts';
import { runsNamedBy } from '../campaign/choose-runs.ts';
import { chooseSubject } from '../campaign/choose-subject.ts';
import {
	type Command,
	type CommandEnvironment,
	configOption,
	defineCommand,
	flag,
	jsonOption,
	type TextOption,
	text,
} from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import { interruptible } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { printWritten, withLearnedRequests } from '../record/learn-from.ts';
import { accept } from '../review/accept.ts';
import { nothingToTest } from '../run/detect-project.ts';

const campaignOptions = {
	...testOptions,
	...serverOptions,
	write: flag('Run no test, but save what --learn-from has learned'),
	system: text('Systems to test: a,b [default: those in the config, or all]'),
	workload: text("What the clients do, and how it is checked: a,b [default: each system's own]"),
	nemesis: text(
		'Inject only these faults: partition,crash; swarm (each seed picks some at random); none. Can be repeated [default: all that the system must survive]',
	),
	mutant: text('Turn on deliberate bugs of the system, to see that the test finds them: a,b; none; all'),
	runtime: text('sim, process or docker; several run sequentially [default: sim]'),
	project: text('Config projects to run: a,b [default: all]'),
	strategy: text(
		'How seeds choose faults and message delays: swarm (random faults), pct (random priorities of nodes) or adversary (delays that prevent a decision)',
	),
	'fault-points': text(
		'Faults at each file call of a Linux program: on, all (until all are tried), off [default: on without --nemesis]',
	),
	seeds: text(
		'The seeds to run: 1..200, 3,5,8, or 1.. for as many as the budget allows [default: 1.. with a budget; else 1..63, or 1..20 with --nemesis]',
	),
	shard: text('Run one shard of the campaign: 2/5. `faultline report --merge` merges the shards'),
	budget: text('Stop after this time: 10m'),
	jobs: text('Parallel runs [default: one per core in sim, 1 elsewhere]'),
	...queueOptions,
	'run-timeout': text('CPU time limit per simulation [default: 10m]'),
	// The value is optional and defaults to 1.
	bail: { type: 'string', describe: 'Stop after the first run that is not valid, or after N such runs' } as TextOption,
	'last-failed': flag('Rerun only the runs that were not valid in the last campaign in --out'),
	fresh: flag('Start over instead of resuming an interrupted campaign'),
	compare: text('Compare with an earlier campaign (its --out folder) in the HTML report'),
	repros: text('Run the repros in this folder (written by `faultline shrink`) as regression tests'),
	'shrink-budget': text('Time budget for shrinking the first failure of each kind; 0s disables it [default: 60s]'),
	findings: text('Findings folder to update; marks each finding as new, known, fixed or regressed'),
	...acceptOption,
	'fail-on-unreached': flag('Exit with code 2 if an assertion is never reached'),
	reporter: text('Reports to write: list, html, json, junit, github, blob [default: list,html]'),
	out: text('Output folder for failing runs, reports and the journal [default: runs]'),
	debug: flag('Print stack traces of errors'),
};

export const campaign: Command = defineCommand({
	usage: 'campaign [config]',
	description: 'Run many tests and seeds on all cores, within a time budget',
	positionals: {
		config: {
			...configOption.config,
			describe: 'An executable, a system or a config file [default: the project in this folder]',
		},
	},
	passesArguments: true,
	options: { ...campaignOptions, ...jsonOption },
	usual: [
		'budget',
		'seeds',
		'system',
		'workload',
		'nemesis',
		'port',
		'client',
		'env',
		'bail',
		'last-failed',
		'accept',
		'reporter',
		'out',
	],
	repeatable: ['nemesis'],
	examples: [
		['$0 campaign --system raft --nemesis swarm --seeds 1..200', 'a different fault mix per seed'],
		['$0 campaign --system raft --mutant all --bail', 'check that known bugs are found'],
		['$0 campaign --budget 10m --reporter list,junit,html', 'in CI'],
		['$0 campaign ./node --workload lin-kv --seeds 1..50', 'an executable'],
		['$0 campaign --budget 1h --queue redis://queue.internal', 'on many hosts'],
		['$0 campaign --last-failed', 'after a fix'],
	],
	async run(args, environment) {
		const { output, workerFile } = environment;
		rejectIgnoredOptions(args, Object.keys(campaign.options));
		const queue = chooseQueue(args);
		if (args.write && args['learn-from'] === undefined) throw new UsageError('Expected `--learn-from` with `--write`');
		const { program: chosen, config, load, isEmpty } = await chooseSubject(args, environment);
		const loaded = await withProjectDecisions(await load());
		const program = chosen && (await withLearnedRequests(chosen, args, loaded, output));
		if (args.write) return printWritten(program!, output);
		noteMovedSecrets(output);
		if (args.repros !== undefined) {
			// A named config applies to all repros, as in `replay`.
			const registryOf = async (own: string | undefined) =>
				config === undefined && own !== undefined
					? (await withConfig(environment.registry, own)).registry
					: loaded.registry;
			return campaignOfRepros(await reprosIn(args.repros, registryOf, output.note), args, loaded, output);
		}
		const shrinkBudget = args['shrink-budget'] ?? loaded.config.shrinkBudget ?? '60s';
		const budgetMs = parseDurationMs('--shrink-budget', shrinkBudget);
		const again = args['last-failed'] ? runsNamedBy(args) : null;
		const programs = program && { system: undefined, systems: [program] };
		const resolved = again === null ? planFrom({ ...args, ...programs }, loaded, config) : replayPlanFrom(args, loaded);
		checkPlan(resolved, loaded);
		checkFaultPoints(resolved.matrices, loaded.registry);
		// The shards of a campaign find the same failures, so shrinking waits until they are merged.
		const isPart = resolved.shard !== null;
		const reporters = chooseReporters(resolved.reporters, resolved.out, loaded.registry, output);
		// Read it first: the new campaign may overwrite the same journal.
		const baseline = args.compare === undefined ? undefined : baselineOf(args.compare, resolved);
		if (again === null && isEmpty) throw nothingToTest(environment.registry);
		if (again === null) assertSystemsNamed(program?.system ?? args.system, loaded);
		const session = await openSession({
			campaign: resolved,
			code: [workerFile],
			registry: loaded.registry,
			again,
			decide: (run) => withDecisionsOf(loaded, run),
			fresh: args.fresh,
			note: output.note,
		});
		checkRuns(session.header.only ?? [], loaded);
		const shrinker = createShrinker(isPart ? 0 : budgetMs, output);
		const ending = { ...args, reporters, registry: loaded.registry, output, shrunk: shrinker.shrunk };
		const onInterrupted = (soFar: CampaignSummary) => endInterrupted(soFar, ending);
		const summary = await interruptible(output.note, (signal) =>
			execute(resolved, session, reporters, { ...environment, loaded, signal, queue, shrinker, onInterrupted }),
		);
		const changes = await changesDuring(session.header, resolved.matrices, loaded.registry);
		if (changes !== undefined)
			output.note(`While the campaign ran, ${changes}: its runs used different builds. Rerun the campaign.`);
		const failures = await shrinkRest(summary.runs, shrinker, ending);
		// Rerunning failures says nothing about how often a finding occurs.
		const folder = again === null ? (args.findings ?? loaded.config.findings) : undefined;
		if (folder !== undefined && isPart) output.note(`\`faultline report --merge\` updates ${folder} after all shards.`);
		const record = async () =>
			folder === undefined || isPart
				? undefined
				: recordAndPrint(summary, failures, { registry: loaded.registry, folder, output });
		const compared = { ...summary, ...(baseline && { baseline }) };
		const exitCode = await endCampaign(compared, { ...ending, record });
		if (args.accept) await accept(summary.runs, loaded, output);
		return exitCode;
	},
});

function withDecisionsOf({ config }: LoadedConfig, run: PlannedRun): PlannedRun {
	const project = config.projects?.find(({ name }) => name === run.project);
	return { ...run, options: { ...run.options, ...decisionsFor(run.options.system, [config, project, run.options]) } };
}

interface ReproArguments {
	readonly reporter?: string | undefined;
	readonly out?: string | undefined;
	readonly json: boolean;
	readonly debug: boolean;
}

async function campaignOfRepros(
	repros: readonly RunnableRepro[],
	args: ReproArguments,
	{ config, registry }: LoadedConfig,
	output: Output,
): Promise<ExitCode> {
	const names = args.reporter === undefined ? [] : parseList('--reporter', args.reporter);
	const reporters = chooseReporters(names, args.out ?? config.out ?? 'runs', registry, output);
	const summary = await interruptible(output.note, (signal) => runRepros(repros, reporters, signal));
	return endCampaign(summary, { reporters, registry, output, json: args.json, debug: args.debug });
}

interface ExecutionEnvironment extends CommandEnvironment {
	readonly loaded: LoadedConfig;
	readonly signal: AbortSignal;
	readonly queue: QueueChoice | undefined;
	readonly shrinker: Shrinker;
	onInterrupted(summary: CampaignSummary): void;
}

async function execute(
	resolved: ResolvedCampaign,
	session: CampaignSession,
	reporters: readonly CampaignReporter[],
	environment: ExecutionEnvironment,
): Promise<CampaignSummary> {
	const { output, signal, workerFile, createExecutor, queue, shrinker, onInterrupted } = environment;
	const { registry, file } = environment.loaded;
	const { out, runTimeoutMs } = resolved;
	const common = { registry, versions, out, signal, workerFile, configFile: file, runTimeoutMs };
	const builds = session.header.builds ?? {};
	const coordinator = queue && (await Coordinator.open({ ...common, ...queue, builds, note: output.note }));
	const progress = showProgress(output, session.earlier.runs.size);
	try {
		return await executeCampaign(resolved, session, {
			registry,
			reporters: [...reporters, progress.reporter],
			signal,
			note: output.note,
			shrinker,
			onInterrupted(summary) {
				progress.stop();
				onInterrupted(summary);
			},
			queue: coordinator,
			createExecutor: (runtime) => createExecutor(runtime, { ...common, jobs: jobsOf(resolved, runtime) }),
		});
	} finally {
		progress.stop();
		await coordinator?.close();
	}
}

function baselineOf(out: string, { reporters }: ResolvedCampaign): CampaignBaseline {
	if (reporters.length === 0 || reporters.includes('html')) return readBaseline(out);
	throw new UsageError(
		'Expected `--reporter html` with `--compare`, because the comparison is part of the HTML report',
	);
}
