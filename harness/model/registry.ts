import type { Checker, CheckerChoice, ReviewItem } from './checker/verdict.ts';
import type { CreateClient } from './client/client.ts';
import type { DescribedTraffic, HttpExchange } from './client/http-exchange.ts';
import type { Nemesis } from './fault/nemesis.ts';
import type { OperationReader } from './history/operation-reader.ts';
import type { Benchmark, BenchmarkFault } from './run/benchmark.ts';
import type { CampaignReporterChoice, CampaignSummary } from './run/campaign.ts';
import type { Outcome } from './run/outcome.ts';
import type { RunRecord } from './run/run.ts';
import type { Story } from './run/story.ts';
import type { ServerCommand } from './server-command.ts';
import type { ComposePart, ComposeProject } from './system/compose.ts';
import type { Service, System, Workload } from './system/system.ts';

/**
 * All built-in parts, by name. `registry.ts` in the root folder creates it, so that the harness does not depend on
 * them.
 */
export interface Registry {
	readonly systems: readonly System[];
	/** Systems that run only in containers. They are found by name. A campaign includes them only if it names them. */
	readonly servers?: readonly System[];
	/** Systems that every process finds by name. Other systems are loaded from their `module`. */
	readonly builtIn: readonly System[];
	/** The path of the config or module that some of the parts come from, if any. */
	readonly config?: string;
	/** Returns a registry whose parts from `config` no run has used yet, so that their libraries have no state. */
	readonly withFreshParts?: (registry: Registry) => Promise<Registry>;
	/** The workloads and services for executables that speak Maelstrom's protocol. */
	readonly protocol: { readonly workloads: readonly Workload[]; readonly services: readonly Service[] };
	/** Returns the system for a program that `--workload store` tests. */
	readonly defineStore?: (store: { readonly name: string; readonly command: readonly [string, ...string[]] }) => System;
	/** The workloads for a service with a client of its own. */
	readonly serviceWorkloads?: readonly Workload[];
	/** Returns the system for the command line of a server. Without a client, the command line names its program. */
	readonly commandServer?: (server: ServerCommand, client: CreateClient | undefined) => System;
	/** Identifies the services of a Compose project. */
	readonly partsOfProject?: (project: ComposeProject) => readonly ComposePart[];
	/** Returns a server with an OpenAPI description as the only part of a project. */
	readonly partOfCommand?: (server: ServerCommand) => ComposePart | undefined;
	/** Returns an OpenAPI description of recorded requests. Their secrets move to the environment. */
	readonly describeTraffic?: (exchanges: readonly HttpExchange[]) => DescribedTraffic;
	/** The client that a module exports instead of a config, if any. */
	readonly client?: CreateClient;
	readonly nemeses: readonly Nemesis[];
	readonly checkers: readonly Checker[];
	/** The faults of `faultline bench`. */
	readonly benchmarkFaults: readonly BenchmarkFault[];
	/** The choices of `check --model`. */
	readonly models: readonly HistoryModel[];
	/** Creates a checker from a sequential specification in a user's module. `where` names the module in errors. */
	readonly checkerOfModule: (exported: unknown, where: string) => Checker;
	/** Reports of a run. */
	readonly reports: {
		/** Returns a self-contained HTML page. */
		html(run: RunRecord): string;
		/**
		 * Returns the report for a terminal: the verdict, the story, and the command that replays the run. With `storyFollows` it
		 * names the anomaly, and leaves its story to the caller.
		 */
		terminal(run: RunRecord, options: { readonly color: boolean; readonly storyFollows?: boolean }): string;
		/** Formats the story of a run as lines for the terminal. */
		story(story: Story, options: { readonly color: boolean }): readonly string[];
		/** Returns the result for coding agents and scripts. */
		outcome(run: RunRecord): Outcome;
		/** Formats a behavior to review as lines of text, with the options that accept or forbid it. */
		toReview(item: ReviewItem): readonly string[];
		/** Reporters of campaigns. The first is the default. */
		readonly campaign: readonly CampaignReporterChoice[];
		/** Returns a campaign as data for `--json`. */
		campaignJson(summary: CampaignSummary): object;
		/** Formats benchmarks as an HTML page and as a table for a terminal. */
		benchmark: {
			html(benchmark: Benchmark): string;
			text(benchmark: Benchmark, options: { readonly color: boolean }): string;
		};
	};
}

/** A named model for histories, and the checker that applies it. */
export interface HistoryModel extends CheckerChoice {
	readonly name: string;
	readonly description: string;
	/** Interprets logs of other tools. By default operations are taken as logged. */
	readonly read?: OperationReader;
}
