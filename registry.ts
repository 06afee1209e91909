import { asModel, checkers, checkHistoryInThreads, historyModels, linearizability } from './checkers/index.ts';
import {
	type Checker,
	type CreateClient,
	expandSecrets,
	type Registry,
	type ServerCommand,
	splitCommandLine,
} from './harness/model/index.ts';
import { type ClientCommand, executableClient } from './harness/runtimes/process/executable-client.ts';
import { benchmarkFaults, nemeses } from './nemeses/index.ts';
import {
	benchmarkHtml,
	benchmarkText,
	campaignJson,
	campaignReporters,
	html,
	outcome,
	reviewLines,
	terminal,
} from './reports/index.ts';
import { storyLines } from './reports/terminal/story.ts';
import {
	commandServer,
	defineStore,
	describeTraffic,
	maelstromServices,
	maelstromWorkloads,
	partOfCommand,
	partsOfProject,
	servers,
	serviceWorkloads,
	systems,
} from './systems/index.ts';

/** All built-in parts by name. No other module knows all of them. */
export const registry: Registry = {
	systems,
	servers,
	builtIn: systems,
	protocol: { workloads: maelstromWorkloads, services: maelstromServices },
	defineStore,
	serviceWorkloads,
	commandServer: (server, client) => commandServer(server, client ?? clientOf(server), process.cwd()),
	partsOfProject,
	describeTraffic,
	partOfCommand: (server) => partOfCommand(server, process.cwd()),
	nemeses,
	checkers,
	benchmarkFaults,
	models: historyModels,
	checkerOfModule: linearizabilityOf,
	reports: {
		html,
		terminal,
		story: storyLines,
		outcome,
		toReview: reviewLines,
		campaign: campaignReporters,
		campaignJson,
		benchmark: { html: benchmarkHtml, text: benchmarkText },
	},
};

/** The program that a command line names as the client of a server. */
function clientOf({ options }: ServerCommand): CreateClient | undefined {
	if (!('client' in options)) return undefined;
	const words: readonly string[] = splitCommandLine(options.client).map((word) => expandSecrets(word));
	return executableClient(words as ClientCommand);
}

function linearizabilityOf(exported: unknown, where: string): Checker {
	const model = asModel(exported, where);
	return {
		...linearizability,
		check: async ({ history }, { timeoutMs, memoryMb }) =>
			checkHistoryInThreads(history, {
				model,
				timeoutMs,
				...(typeof memoryMb === 'number' && { memoryMb }),
			}),
	};
}
