import { existsSync } from 'node:fs';
import {
	chooseServer,
	commandWithoutSecrets,
	movedVariables,
	quoted,
	type SystemChoice,
	UsageError,
} from '../../model/index.ts';
import { isComposeFile } from '../../options/config.ts';
import { isScript } from '../../runtimes/shared/host/executable.ts';
import type { Output } from '../print/output.ts';

/** The options of a server that is given as a command line. */
export type ServerArguments = {
	readonly [Name in 'port' | 'client' | 'openapi' | 'hints' | 'learn-from' | 'with']?: string | undefined;
};

/**
 * Returns the system for an argument: `raft`, `./node.py`, `"go run ./cmd/kv"`. References replace its secrets.
 *
 * @param parameters the arguments after `--`, for the executable
 * @param server the options that make it a server
 */
export function chooseSystem(word: string, parameters: readonly string[], server: ServerArguments = {}): SystemChoice {
	const command = commandOf(word, parameters);
	const { port, client, openapi, hints, 'learn-from': learnFrom } = server;
	return isServer(server)
		? chooseServer({ command, port, client, openapi, hints, learnFrom, with: server.with })
		: { system: commandWithoutSecrets(command) };
}

/** Whether the options make a command a server. */
export function isServer(server: ServerArguments): boolean {
	const { port, client, openapi, hints, 'learn-from': learnFrom } = server;
	return (port ?? client ?? openapi ?? hints ?? learnFrom ?? server.with) !== undefined;
}

function commandOf(word: string, parameters: readonly string[]): string {
	// A path with a space is one argument, and must be quoted.
	const command = existsSync(word) ? quoted(word) : word;
	// Cargo treats the arguments as its own options, unless they follow another `--`.
	const needsDashes = parameters.length > 0 && /^cargo run(?!.* -- )/.test(command);
	return [command, ...(needsDashes ? ['--'] : []), ...parameters.map(quoted)].join(' ');
}

/** Prints which command-line values were treated as secrets, because a replay in another shell needs their variables. */
export function noteMovedSecrets(output: Output): void {
	const names = Object.keys(movedVariables());
	if (names.length === 0) return;
	const exports = names.map((name) => `${name}=…`).join(' ');
	output.note(`Secrets are not recorded. Before a replay, set them: export ${exports}`);
}

/** Throws a `UsageError` for `--hints`, `--learn-from` or `--with` together with a file that defines the systems, where they would have no effect. */
export function refuseUnusedHints(server: ServerArguments, file: string): void {
	const { hints, 'learn-from': learnFrom } = server;
	if (server.with !== undefined)
		throw new UsageError(`Expected the command of a service with \`--with\`, got ${file}. Add the server to that file`);
	if (learnFrom !== undefined)
		throw new UsageError(
			`Expected the command of a service with \`--learn-from\`, got ${file}. A file that \`--write\` has saved can be the description of any service`,
		);
	if (hints === undefined) return;
	throw new UsageError(
		`Expected the command of a service with \`--hints\`, got ${file}. Put hints in the label \`faultline.hints\` of a Compose service, or in \`describedService({ hints })\``,
	);
}

/** Whether a command-line argument is a file that describes systems: `./shop.faultline.ts`, `compose.yaml`. */
export function isSystemModule(word: string): boolean {
	return isPath(word) && (/\.faultline\.[cm]?[jt]s$/.test(word) || isComposeFile(word));
}

/**
 * Whether the first argument of `campaign` names a system and not a config file. A config is a module. A module that is
 * a program has a shebang. Its permissions prove nothing: on some file systems every file is executable.
 */
export function isSystemName(word: string): boolean {
	if (!isPath(word)) return true;
	return !isComposeFile(word) && (!/\.[cm]?[jt]s$/.test(word) || isScript(word));
}

/** A command line may end like a file: `./shop --config shop.yaml`. */
function isPath(word: string): boolean {
	return existsSync(word) || !/\s/.test(word);
}

/** Returns the module that exports the client, if the system is a server whose client is a module rather than a program. */
export function clientModuleOf({ server }: SystemChoice): string | undefined {
	return server && 'client' in server && !isSystemName(server.client) ? server.client : undefined;
}
