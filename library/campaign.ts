import { chooseReporters } from '../harness/campaign/choose-reporters.ts';
import { executeCampaign } from '../harness/campaign/execute-campaign.ts';
import { checkFaultPoints } from '../harness/campaign/fault-points/fault-point-tests.ts';
import { recordCampaign } from '../harness/campaign/findings/record-campaign.ts';
import { checkPlan, planFrom } from '../harness/campaign/plan/campaign-plan.ts';
import type { ResolvedCampaign } from '../harness/campaign/plan/resolved-campaign.ts';
import { openSession } from '../harness/campaign/session.ts';
import { Shrinker, type ShrunkFailure, smallestRunOf } from '../harness/campaign/shrink-failures.ts';
import { createLocalExecutor } from '../harness/campaign/workers/executor.ts';
import { versions } from '../harness/controller/store/versions.ts';
import { type CampaignSummary, campaignExitCode, optionWords, type TestOptions } from '../harness/model/index.ts';
import { checkConfig } from '../harness/options/check-config.ts';
import { assertSystemsNamed, joinConfig, type LoadedConfig, withConfig } from '../harness/options/config.ts';
import type { FaultlineConfig } from '../harness/options/define-config.ts';
import { parseDurationMs } from '../harness/options/parse.ts';
import { registry as builtIn } from '../registry.ts';

/** Options of `campaign` that are not part of a config. */
export interface CampaignOptions {
	/** Interrupts the campaign. The promise then rejects with the reason of the signal. */
	readonly signal?: AbortSignal;
}

/** The result of a campaign. */
export interface CampaignReport extends CampaignSummary {
	/** Whether every run was valid and every threshold was met. The exit code of the command line would be 0. */
	readonly passed: boolean;
	/** The smallest run for the first failure of each kind, and for each behavior to review. */
	readonly shrunk: readonly ShrunkFailure[];
}

/**
 * Runs a matrix of tests and shrinks its failures. Takes a config, or the path of a config file.
 *
 * Failing runs, reports and the journal go to `out` (default: `runs`). With a config file, the next call resumes an
 * interrupted campaign. With a config object the campaign starts over, because its code cannot be compared.
 * Simulations run in this thread; the command `faultline campaign` uses all cores, and can stop a system with an infinite loop.
 *
 * Rejects with a `UsageError` for an invalid config. Failures are results: pass the report to `assertValid`.
 *
 * ```ts
 * assertValid(await campaign({ systems: [register], nemeses: ['swarm'], seeds: '1..50', time: '10s' }));
 * ```
 */
export async function campaign(
	config: FaultlineConfig | string,
	{ signal = new AbortController().signal }: CampaignOptions = {},
): Promise<CampaignReport> {
	const loaded = await load(config);
	const resolved = resolve(loaded);
	const { registry } = loaded;
	const reporters =
		resolved.reporters.length === 0 ? [] : chooseReporters(resolved.reporters, resolved.out, registry, toConsole);
	const session = await openSession({
		campaign: resolved,
		code: [],
		registry,
		again: null,
		fresh: loaded.file === null,
		note: () => {},
	});
	const { out } = resolved;
	const callOf = hasOwnParts(loaded) ? runCallOf : undefined;
	const shrinker = new Shrinker({ budgetMs: parseDurationMs('shrinkBudget', loaded.config.shrinkBudget ?? '60s') });
	const summary = await executeCampaign(resolved, session, {
		registry,
		reporters,
		signal,
		note: () => {},
		shrinker,
		createExecutor: () => createLocalExecutor({ registry, versions, out, signal, callOf }),
	});
	const shrunk = await shrinker.shrinkRest(summary.runs, { registry, signal });
	const folder = loaded.config.findings;
	if (folder !== undefined) await recordCampaign(summary, shrunk, { folder, registry });
	for (const reporter of reporters) reporter.onEnd?.({ ...summary, smallest: shrunk.map(smallestRunOf) });
	return { ...summary, passed: campaignExitCode(summary) === 0, shrunk };
}

async function load(config: FaultlineConfig | string): Promise<LoadedConfig> {
	if (typeof config === 'string') return withConfig(builtIn, config);
	return joinConfig(builtIn, checkConfig(config, 'the config'), null);
}

/** The options that a campaign may choose for each run. */
const variedOptions =
	/^(workload|nemesis|idle-nemeses|mutant|schedule|steps|restarts|nodes|concurrency|rate|time|pace|size|tried-faults|learning|recovery-load|setting|initial-sync|delays|seed)$/;

/** The call of `run` that repeats a run of the campaign. */
function runCallOf(options: TestOptions): string {
	const fields = optionWords(options)
		.filter(([name]) => variedOptions.test(name))
		.map(([name, value]) => `${name.replace(/-./g, (part) => part[1]!.toUpperCase())}: '${value}'`);
	return `run({ …, ${fields.join(', ')} })`;
}

/** Whether the campaign uses a system, nemesis or checker that exists only in this process. */
function hasOwnParts({ file, registry }: LoadedConfig): boolean {
	const kinds = ['systems', 'nemeses', 'checkers'] as const;
	return file === null && kinds.some((kind) => registry[kind].length > builtIn[kind].length);
}

/** Default to one simulation at a time, because all of them would share this thread. */
function resolve(loaded: LoadedConfig): ResolvedCampaign {
	assertSystemsNamed(undefined, { ...loaded, file: loaded.file ?? 'the config' });
	const resolved = planFrom({}, loaded, loaded.file ?? undefined);
	checkPlan(resolved, loaded);
	checkFaultPoints(resolved.matrices, loaded.registry);
	return { ...resolved, jobs: resolved.jobs ?? 1 };
}

const toConsole = { color: false, line: (text: string): void => console.log(text) };
