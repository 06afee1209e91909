import { createRpcClient } from './client/rpc-client.ts';
import type { FaultKind } from './fault/fault.ts';
import type { Registry } from './registry.ts';
import type { SystemChoice } from './run/system-choice.ts';
import { commandWithoutSecrets } from './secrets/in-commands.ts';
import { serverCommandOf } from './server-command.ts';
import { splitCommandLine } from './support/command-line.ts';
import { didYouMean, UsageError } from './support/errors.ts';
import type { System, Workload } from './system/system.ts';

/**
 * Returns the system of a run: a server that a command starts, or else what `findSystem` finds. Throws a `UsageError`.
 */
export function systemOf(
	registry: Pick<Registry, 'systems' | 'servers' | 'protocol' | 'defineStore' | 'commandServer' | 'client'>,
	{ system, server, workload }: SystemChoice & { readonly workload?: string | undefined },
): System {
	if (server == null) return findSystem(registry, system, workload);
	if (registry.commandServer === undefined) throw new UsageError(`The server \`${system}\` cannot be started here`);
	return registry.commandServer(serverCommandOf(system, server), registry.client);
}

/**
 * Returns the system with this name. If the name is a path or a command line (`./node.py`, `go run ./cmd/kv`), the
 * system is that program, which must speak Maelstrom's protocol, or that of a store if the workload is `store`.
 * Throws a `UsageError` that suggests the most similar name.
 */
export function findSystem(
	{ systems, servers = [], protocol, defineStore }: Pick<Registry, 'systems' | 'servers' | 'protocol' | 'defineStore'>,
	name: string,
	workload?: string,
): System {
	const known = [...systems, ...servers];
	const found = known.find((system) => system.name === name);
	if (found !== undefined) return found;
	// The command line becomes the name of the system, which is recorded and printed.
	const command = commandWithoutSecrets(name);
	if (/[\s/\\]/.test(name)) {
		const isStore = workload === 'store' && defineStore !== undefined;
		return isStore ? defineStore({ name: command, command: wordsOf(command) }) : executableSystem(command, protocol);
	}
	const names = known.map((system) => system.name);
	throw new UsageError(
		`Expected a system, got \`${name}\`.${didYouMean(name, names)} To test an executable, give its path: \`./${name}\`.`,
	);
}

/**
 * The faults that an executable tolerates by default. Crashes are not among them: most programs keep everything in
 * memory and would lose acknowledged data.
 */
const tolerated: readonly FaultKind[] = ['cut', 'delay', 'reorder', 'pause', 'burst', 'client-slow', 'client-crash'];

function wordsOf(commandLine: string): readonly [string, ...string[]] {
	const [file, ...parameters] = splitCommandLine(commandLine);
	if (file === undefined) throw new UsageError(`Expected a command, got \`${commandLine}\``);
	return [file, ...parameters];
}

function executableSystem(commandLine: string, { workloads, services }: Registry['protocol']): System {
	const [file, ...parameters] = wordsOf(commandLine);
	return {
		name: commandLine,
		description: "A program that speaks Maelstrom's protocol",
		program: file.endsWith('.wasm') ? { file, args: parameters } : { command: [file, ...parameters] },
		nodeCount: 5,
		firstNode: 0,
		createClient: createRpcClient,
		workloads,
		nemeses: ['partition'],
		mutants: [],
		// Executables run in real time.
		defaults: { timeMs: 10_000 },
		tolerates: tolerated,
		hasLeader: false,
		services,
	};
}

/** The workload of a run that names none. Throws a `UsageError` if the system has no default. */
export function defaultWorkloadOf({ name, defaultWorkload, workloads }: System): string {
	if (defaultWorkload !== undefined) return defaultWorkload;
	const hint = /\.[cm]?[jt]s$/.test(name) ? '. The name of a module that exports a system ends in `.faultline.ts`' : '';
	throw new UsageError(`Expected \`--workload\` with ${name}: ${namesOf(workloads)}${hint}`);
}

function namesOf(workloads: readonly Workload[]): string {
	return workloads.map(({ name }) => name).join(', ');
}
