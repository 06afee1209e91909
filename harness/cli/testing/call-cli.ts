// esbuild keeps the working directory in which it is loaded, and that of a call is removed after its test.
import 'esbuild';
import { join } from 'node:path';
import { inject, vi } from 'vitest';
import { registry } from '../../../registry.ts';
import { createLocalExecutor } from '../../campaign/workers/executor.ts';
import type { CliEnvironment } from '../command.ts';
import { runCli } from '../run-cli.ts';

/** What a command has printed, without the final newline, and its exit code. */
export interface CliResult {
	readonly stdout: string;
	readonly stderr: string;
	readonly exitCode: number;
}

export interface CliCallOptions {
	readonly cwd?: string;
	readonly env?: Readonly<Record<string, string>>;
	/** By default the runs of a campaign are executed in this thread. */
	readonly createExecutor?: CliEnvironment['createExecutor'];
}

let isCalling = false;

/**
 * Calls the command line in this process, which has loaded and compiled Faultline already. Calls must not overlap, because each one
 * takes over the working directory, the environment and the output streams.
 */
export async function callCli(words: readonly string[], options: CliCallOptions = {}): Promise<CliResult> {
	const { cwd = '.', env = {}, createExecutor = (_, environment) => createLocalExecutor(environment) } = options;
	if (isCalling) throw new Error('Expected one call of the command line at a time');
	const workerFile = join(inject('programs'), 'campaign-worker.js');
	const previousCwd = process.cwd();
	using stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
	using stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	// yargs prints the help with `console.log`, which Vitest has replaced.
	using _log = vi.spyOn(console, 'log').mockImplementation((text) => process.stdout.write(`${text}\n`));
	try {
		isCalling = true;
		process.chdir(cwd);
		for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
		const exitCode = await runCli(words, { registry, workerFile, createExecutor });
		return { stdout: joinWrites(stdout.mock.calls), stderr: joinWrites(stderr.mock.calls), exitCode };
	} finally {
		vi.unstubAllEnvs();
		process.chdir(previousCwd);
		isCalling = false;
	}
}

function joinWrites(calls: readonly (readonly unknown[])[]): string {
	const text = calls.map(([chunk]) => chunk).join('');
	return text.replace(/\n$/, '');
}
