import { UsageError } from '../../model/index.ts';
import { type LoadedConfig, ownSystems, withConfig } from '../../options/config.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { moreSeeds } from '../agents/more-seeds.ts';
import { tellRun } from '../agents/tell-run.ts';
import { type Command, configOption, defineCommand, flag, jsonOption, text } from '../command.ts';
import { exitCodeOf } from '../exit-codes.ts';
import { clientModuleOf, isSystemModule, systemNameOf } from '../program-name.ts';
import { findCompose, nothingToTest, runProject } from '../run-project.ts';
import { runTest } from '../run-test.ts';
import { findStart } from '../start/find-start.ts';
import { describeStart } from '../start/found-start.ts';
import { outOption, serverOptions, testOptions } from '../test-options.ts';
import { writeSystems } from '../write-systems.ts';

export const run: Command = defineCommand({
	usage: 'run [system]',
	description: 'Run one test: start a cluster, inject faults, check the history',
	positionals: {
		system: {
			type: 'string',
			describe:
				'A system (see `npx faultline list systems`), a module that exports one, an executable, or a Compose file [default: the one in this folder]',
		},
	},
	options: {
		...testOptions,
		...serverOptions,
		delays: text('Average message delay: 5ms; or, only in sim, priorities, adversary. Not in docker'),
		branches: text('In sim, switch to other seeds at these times: 12s:77,14500ms:3'),
		seed: text('The random seed [default: random, and printed]'),
		write: flag('Write a module for each service of a Compose project, to edit, instead of running tests'),
		...outOption,
		...jsonOption,
		...configOption,
	},
	examples: [
		['$0 run raft', 'Raft in the simulation, with its default faults'],
		['$0 run raft --runtime docker --time 20s --nemesis partition,crash', 'the same program in containers'],
		['$0 run ./broadcast.py --workload broadcast', "a program in any language that speaks Maelstrom's protocol"],
		['$0 run "java -jar orders.jar" --port 8080 --client client.ts --workload unique-ids', 'a server and its client'],
		['$0 run ./shop.faultline.ts --compose compose.yaml', 'your own system, on the services of a Compose project'],
		['$0 run raft --mutant stale-reads --seed 7', 'a known bug, which the checkers find'],
	],
	passesArguments: true,
	async run(args, { registry: builtIn, output, programArguments }) {
		const given = args.system ?? (await findCompose(output));
		const start = given === undefined ? await findStart() : undefined;
		if (start !== undefined) output.line(`${describeStart(start)}\n`);
		const command = given ?? start?.command;
		if (command === undefined) throw nothingToTest(builtIn);
		const module = isSystemModule(command) ? command : undefined;
		const named = module === undefined ? systemNameOf(command, programArguments, { ...args, ...start }) : undefined;
		const client = clientModuleOf(named);
		const config = module ?? client ?? args.config;
		const loaded = await withConfig(builtIn, config, module ? 'system' : client ? 'client' : 'config');
		const { registry } = loaded;
		const testOf = (system: string) => ({ ...singleTestOptions(system, args, registry), config });
		if (args.write) return writeSystems(loaded.parts, output);
		if (module !== undefined && loaded.parts !== undefined)
			return runProject(module, loaded.parts, testOf, { ...args, registry, output });
		const record = await runTest(testOf(named ?? onlySystemOf(loaded)), { out: args.out, registry, output });
		const outcome = tellRun(record, { registry, output }, moreSeeds(named ?? command, args));
		if (args.json) output.json({ ...record.verdict, directory: record.directory ?? null, outcomes: [outcome] });
		return exitCodeOf(record.verdict.valid);
	},
});

function onlySystemOf({ config, file }: LoadedConfig): string {
	const [system, ...others] = ownSystems(config);
	if (system !== undefined && others.length === 0) return system.name;
	throw new UsageError(`Expected ${file} to export one system: \`export default defineSystem({ … })\``);
}
