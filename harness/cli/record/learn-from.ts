/** `--learn-from`: turns a test command or a HAR file into a description, once, before any run. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, readSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '../../controller/execute/serve.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { versions } from '../../controller/store/versions.ts';
import { commandLine, forDisplay, type SystemChoice, systemArguments, UsageError } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import type { LoadedConfig } from '../../options/config.ts';
import { singleTestOptions } from '../../options/test-options.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { runShown } from '../lifecycle/run-shown.ts';
import type { Output } from '../print/output.ts';
import { withInherited } from '../run/detect-project.ts';
import { readHar } from './read-har.ts';
import { recordCommand } from './record-command.ts';
import type { TrafficRecording } from './recording.ts';

export interface LearnArguments {
	readonly 'learn-from'?: string | undefined;
	readonly write: boolean;
	readonly out?: string | undefined;
	readonly runtime?: string | undefined;
	readonly env?: string | undefined;
	readonly 'env-file'?: string | undefined;
}

const writtenFile = 'faultline.openapi.json';

/**
 * Returns the system with a file as its `learnFrom`, so that runs and replays need neither the tests nor the archive. Secrets that the
 * login needs move to the environment. Rejects with a `UsageError` if no successful request was recorded.
 */
export async function withLearnedRequests(
	choice: SystemChoice,
	args: LearnArguments,
	loaded: LoadedConfig,
	output: Output,
): Promise<SystemChoice> {
	const { server } = choice;
	if (!server || !('openapi' in server) || server.learnFrom === undefined) return choice;
	// The choice has references instead of the secrets in a command.
	const source = args['learn-from'] ?? server.learnFrom;
	const kind = kindOf(source);
	if (kind === 'description' && !args.write) return choice;
	if (kind === 'description')
		throw new UsageError(`Expected a test command or a HAR file with \`--write\`, got the description ${source}`);
	if (args.write && existsSync(writtenFile))
		throw new UsageError(`Expected no file ${writtenFile}. Remove it to regenerate it`);
	const { learnFrom: _, ...plain } = server;
	const recording = await runShown(output, 'recording the requests', (signal) =>
		kind === 'har'
			? fromHar(source, server.port, output, signal)
			: fromCommand(source, { ...choice, server: plain }, args, loaded, output, signal),
	);
	const { description } = loaded.registry.describeTraffic!(recording.exchanges);
	const operations = Object.values(description.paths).flatMap(Object.keys).length;
	if (operations === 0)
		throw new UsageError(
			`Expected a successful request to an API in the recording, got none among ${countOf(recording.count, 'request')}`,
		);
	if (recording.isFull) output.note('The recording is too large, so its last routes are left out.');
	const file = write(
		`${JSON.stringify(description, null, '\t')}\n`,
		args.write ? undefined : (args.out ?? loaded.config.out ?? 'runs'),
	);
	output.line(`Learned ${countOf(operations, 'operation')} from ${countOf(recording.count, 'request')}: ${file}`);
	return { ...choice, server: { ...plain, learnFrom: file } };
}

/** What `--write` prints instead of running a test. */
export function printWritten(choice: SystemChoice, output: Output): ExitCode {
	const variables = [...new Set(readFileSync(writtenFile, 'utf8').match(/(?<=\$\{)[A-Z_][A-Z\d_]*(?=\})/g))];
	if (variables.length > 0)
		output.line(`The login needs secrets, which the file leaves out. Before you use it, set ${variables.join(', ')}.`);
	output.line(commandLine('campaign', ...systemArguments(choice)));
	return exitCodes.valid;
}

function kindOf(source: string): 'description' | 'har' | 'command' {
	const isData = /^\S+\.(har|json|ya?ml)$/i.test(source);
	if (!existsSync(source) || !statSync(source).isFile()) {
		if (isData) throw new UsageError(`Expected a file with \`--learn-from\`, but ${source} does not exist`);
		return 'command';
	}
	const start = startOf(source);
	if (/\.ya?ml$/i.test(source) || /^\s*\{\s*"(openapi|swagger|info|paths|x-faultline-sign-in)"/.test(start))
		return 'description';
	return isData || /\.har$/i.test(source) || /^\s*\{/.test(start) ? 'har' : 'command';
}

function startOf(file: string): string {
	const descriptor = openSync(file, 'r');
	const bytes = Buffer.alloc(256);
	try {
		return bytes.toString('utf8', 0, readSync(descriptor, bytes));
	} finally {
		closeSync(descriptor);
	}
}

async function fromHar(file: string, port: number, output: Output, signal: AbortSignal): Promise<TrafficRecording> {
	const { recording, host, others } = await readHar(file, port, signal);
	if (others > 0)
		output.line(`Using the requests to ${host}, and leaving out ${countOf(others, 'request')} to other hosts.`);
	return recording;
}

async function fromCommand(
	command: string,
	choice: SystemChoice,
	args: LearnArguments,
	loaded: LoadedConfig,
	output: Output,
	signal: AbortSignal,
): Promise<TrafficRecording> {
	const { registry } = loaded;
	const { port } = choice.server!;
	const words = withInherited(
		{ runtime: args.runtime?.split(',')[0], env: args.env, 'env-file': args['env-file'] },
		loaded,
	);
	const options = resolveOptions({ ...singleTestOptions(choice, words, registry), nemeses: [] }, registry, () => '1');
	// The command is not printed, because it may have credentials in any form.
	output.line(`Recording the requests of the tests to localhost:${port}.`);
	const environment = { registry, versions, runtime: createRuntime(options), signal };
	const {
		recording,
		problem,
		output: lines,
	} = await serve(options, environment, (service) => recordCommand(command, port, service));
	const { mask } = registry.describeTraffic!(recording.exchanges);
	const tail =
		lines.length === 0 ? '' : ` The end of its output:${lines.map((line) => `\n  ${forDisplay(mask(line))}`).join('')}`;
	if (!recording.exchanges.some(({ status }) => status < 400)) {
		const got = recording.count === 0 ? 'none' : `only failures among ${countOf(recording.count, 'request')}`;
		const advice = 'The tests must use HTTP, and must not start the service themselves.';
		throw new UsageError(
			`Expected the test command to send requests to localhost:${port}, got ${got}. It ${problem ?? 'succeeded'}. ${advice}${tail}`,
		);
	}
	if (problem !== undefined)
		output.note(`The test command ${problem}. Faultline learns from the requests that succeeded.${tail}`);
	return recording;
}

/** In the output folder, the name of the file depends on its content, so that older runs can still be replayed. */
function write(text: string, out: string | undefined): string {
	const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
	const file = out === undefined ? writtenFile : join(out, `learned-${hash}.openapi.json`);
	if (out !== undefined) mkdirSync(out, { recursive: true });
	writeFileSync(file, text);
	return file;
}
