import {
	type ComposePart,
	type CreateClient,
	noWasmServers,
	quoted,
	type ServerCommand,
	type System,
	UsageError,
} from '../../harness/model/index.ts';
import { serviceWorkloads } from '../servers/shared/service-workloads.ts';
import { loadClientsOf, withDependencies } from './dependencies.ts';
import { moduleText } from './module-text.ts';
import { describedService } from './openapi/index.ts';

/**
 * A server that was given as a command line.
 *
 * @param createClient absent for a server with an OpenAPI description
 * @param folder where it starts
 */
export function commandServer(
	{ name, command, env, options: requests }: ServerCommand,
	createClient: CreateClient | undefined,
	folder: string,
): System {
	if (command[0]?.endsWith('.wasm'))
		throw new UsageError(`\`${command[0]}\` cannot listen on a port. ${noWasmServers}`);
	const server = { command: () => command, env, port: requests.port, dataFolder: folder };
	if ('openapi' in requests) {
		const service = describedService({
			name,
			...withDependencies({ ...server, forwardsPort: true }, requests.with),
			description: requests.openapi,
			learned: requests.learnFrom,
			hints: requests.hints,
		});
		return { ...service, loadClient: () => loadClientsOf(requests.with).then(() => service.loadClient?.()) };
	}
	if (createClient === undefined) throw new UsageError(`Expected a client for \`${name}\``);
	return {
		name,
		description: 'A server that was given as a command line',
		...withDependencies(server, requests.with),
		createClient,
		loadClient: () => loadClientsOf(requests.with),
		workloads: serviceWorkloads,
		nemeses: ['crash'],
		mutants: [],
		defaults: { timeMs: 10_000, recoveryMs: 5_000 },
		hasLeader: false,
	};
}

/** A server with an OpenAPI description as the only part of a project. Undefined if it has a client instead. */
export function partOfCommand(server: ServerCommand, folder: string): ComposePart | undefined {
	const { command, env, options: requests } = server;
	const { port } = requests;
	if (!('openapi' in requests)) return undefined;
	const system = commandServer(server, undefined, folder);
	const part = { service: 'service', what: `${command.map(quoted).join(' ')}, port ${port}`, notes: [], system };
	// A module with roles is written by hand: docs/deployments.md.
	if (requests.with !== undefined) return part;
	const program = {
		command: 'COMMAND',
		...(Object.keys(env).length > 0 && { env }),
		port,
		dataFolder: 'FOLDER',
		forwardsPort: true,
	};
	const options = {
		name: 'service',
		program,
		description: requests.openapi,
		learned: requests.learnFrom,
		hints: requests.hints,
	};
	const source = moduleText('describedService', options, `${folder}/`)
		.replace("'COMMAND'", () => `() => ${JSON.stringify(command)}`)
		.replace("'FOLDER'", 'process.cwd()');
	return { ...part, source };
}
