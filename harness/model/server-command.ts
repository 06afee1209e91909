import type { ServerOptions, SystemChoice } from './run/system-choice.ts';
import { commandWithoutSecrets, hideKnownSecrets, valueWithoutSecrets } from './secrets/in-commands.ts';
import { replaceSecretsInHints } from './secrets/in-hints.ts';
import { moveToEnvironment } from './secrets/known-secrets.ts';
import { quoted, splitCommandLine } from './support/command-line.ts';
import { didYouMean, UsageError } from './support/errors.ts';

/** A server that a command starts, with the options of `faultline run "COMMAND" --port …`. */
export interface ServerDefinition {
	/** The command line, quoted as in a POSIX shell. It may begin with variables: `LEVEL=debug java -jar orders.jar`. */
	readonly command: string;
	/** The port that the server listens on. Required with `client`. Default: the port that the command names. */
	readonly port?: number | string | undefined;
	/** The command line of a client program: `python3 client.py`. */
	readonly client?: string | undefined;
	/** The OpenAPI description: a file, or a path that the server serves. Default without `client`: the usual paths. */
	readonly openapi?: string | undefined;
	/** What the description does not say: `items.sku = "ABC-1"; durable`. */
	readonly hints?: string | undefined;
	/** A description that `--learn-from` has written. On the command line, it may also be a test command or a HAR file. */
	readonly learnFrom?: string | undefined;
	/** The servers that it needs: `postgresql`, `redis`, or `postgresql,redis`. It gets their addresses as `DATABASE_URL` and `REDIS_URL`. */
	readonly with?: string | undefined;
}

/** The choices of `--with`. */
const dependencyNames = ['postgresql', 'redis'] as const;

/** Stands for an OpenAPI description that the server serves at one of the usual paths. */
export const served = 'served';

/** A server, ready to start. */
export interface ServerCommand {
	/** The whole command line. */
	readonly name: string;
	readonly command: readonly [string, ...string[]];
	/** From words such as `LEVEL=debug` before the command. */
	readonly env: Readonly<Record<string, string>>;
	readonly options: ServerOptions;
}

/** Validates a server, fills in its defaults, and moves its secrets to the environment. Throws a `UsageError`. */
export function chooseServer(definition: ServerDefinition): SystemChoice {
	const { command, port, client, openapi, hints, learnFrom } = definition;
	if (client !== undefined && learnFrom !== undefined)
		throw new UsageError('Expected `--learn-from` or `--client`, got both: only one of them can send the requests');
	if (learnFrom?.trim() === '')
		throw new UsageError('Expected a test command or a HAR file with `--learn-from`, got nothing');
	if (client !== undefined && hints !== undefined)
		throw new UsageError('Expected `--hints` or `--client`, got both: hints extend an OpenAPI description');
	if (client !== undefined && openapi !== undefined)
		throw new UsageError('Expected `--openapi` or `--client`, got both: only one of them can send the requests');
	if (client !== undefined && port === undefined)
		throw new UsageError(
			`Expected \`--port\` with \`--client ${valueWithoutSecrets(client)}\`. The client sends operations to the port: docs/test-your-service.md`,
		);
	// A secret that one text names may also be a plain word of another. So all are collected before any text is final.
	commandWithoutSecrets(command);
	const safeHints = hints && hideKnownSecrets(replaceSecretsInHints(hints, moveToEnvironment));
	const requests =
		client === undefined
			? {
					openapi: valueWithoutSecrets(openapi ?? served),
					...(safeHints && { hints: safeHints }),
					...(learnFrom && { learnFrom: valueWithoutSecrets(learnFrom) }),
				}
			: { client: valueWithoutSecrets(client) };
	const system = commandWithoutSecrets(command);
	const dependencies = definition.with !== undefined && { with: checkDependencies(definition.with) };
	return { system, server: { port: checkPort(port ?? portIn(system), system), ...requests, ...dependencies } };
}

function checkDependencies(given: string): string {
	const names = given.split(',').map((name) => name.trim());
	const unknown = names.find((name) => !dependencyNames.some((known) => known === name));
	if (unknown === undefined) return dependencyNames.filter((name) => names.includes(name)).join();
	throw new UsageError(
		`Expected \`--with\` to be postgresql, redis or both, got \`${unknown}\`.${didYouMean(unknown, dependencyNames)} Other servers need a definition: docs/deployments.md`,
	);
}

function checkPort(port: number | string | undefined, command: string): number {
	if (port === undefined)
		throw new UsageError(`Expected \`--port\`, because \`${command}\` does not specify the port that it listens on`);
	const number = Number(port);
	if (Number.isInteger(number) && number >= 1 && number <= 65_535) return number;
	throw new UsageError(`Expected \`--port\` to be a number from 1 to 65535, got \`${port}\``);
}

/** The port in a command line such as `uvicorn app:app --port 8000` or `PORT=8000 node server.js`; undefined if it names none. */
export function portIn(command: string): string | undefined {
	return /(?:port[= ]|\s-p[= ]?|[\w.\]*]:)(\d{2,5})(?![\w.:])/i.exec(command)?.[1];
}

const assignment = /^([A-Za-z_]\w*)=(.*)$/s;
const shellOperators = ['&&', '||', '|', '&', '>', '>>', '<', '2>&1'];

/** Splits the command line of a server into variables and words. Throws a `UsageError` unless it is one command. */
export function serverCommandOf(name: string, options: ServerOptions): ServerCommand {
	const words = splitCommandLine(name);
	const operator = words.find((word) => shellOperators.includes(word));
	if (operator !== undefined)
		throw new UsageError(
			`Expected one command, got \`${operator}\`, which needs a shell. Write \`sh -c ${quoted(name)}\``,
		);
	const count = words.findIndex((word) => !assignment.test(word));
	const [file, ...parameters] = count === -1 ? [] : words.slice(count);
	if (file === undefined) throw new UsageError(`Expected a command that starts the server, got \`${name}\``);
	const env = Object.fromEntries(words.slice(0, count).map((word) => assignment.exec(word)!.slice(1)));
	return { name, command: [file, ...parameters], env, options };
}
