import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, type ResultPromise } from 'execa';
import { afterAll, inject } from 'vitest';
import { optimizeLate } from '../../../tools/scripts/node-options.ts';
import type { CliEnvironment } from '../command.ts';
import { type CliResult, callCli } from './call-cli.ts';

/** Resolves with a result, whatever the exit code. */
export type RunningCli = ResultPromise<{ cwd: string; reject: false }>;

/** The CLI, run in a separate folder. */
export interface CliProgram {
	readonly folder: string;
	/** Calls the command line in this process: see `callCli`. */
	call(...args: readonly string[]): Promise<CliResult>;
	/** The same with another executor. */
	callWith(createExecutor: CliEnvironment['createExecutor'], ...args: readonly string[]): Promise<CliResult>;
	/** The same for a printed command, which a shell splits into words. */
	callPrinted(command: string): Promise<CliResult>;
	/** Starts a process, for tests of signals, stdin and secrets. Never rejects: the result contains the exit code. */
	start(...args: readonly string[]): RunningCli;
	/** Runs a printed command in a shell. `npx` finds the program as in a user's project. */
	paste(command: string): RunningCli;
	/** Writes a file to the folder, line by line. */
	write(name: string, ...lines: readonly string[]): string;
	/** Replaces text that differs from run to run, such as times and folders. */
	masked(text: unknown): string;
}

/** The real program, in a folder that is removed after the tests of the calling file. */
export function setUpProgram(env: Record<string, string> = {}): CliProgram {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-cli-'));
	const programs = inject('programs');
	const shims = join(programs, 'shims');
	afterAll(() => rmSync(folder, { recursive: true }));
	const options = {
		cwd: folder,
		env: { NO_COLOR: '1', CI: '', GITHUB_STEP_SUMMARY: '', ...env },
		reject: false,
		// Only a guard against hangs.
		timeout: 580_000,
	};
	return {
		folder,
		call: (...args) => callCli(args, options),
		callWith: (createExecutor, ...args) => callCli(args, { ...options, createExecutor }),
		async callPrinted(command) {
			const npx = `npx() { [ "$1" = faultline ] && shift && printf '%s\\0' "$@"; }`;
			const { stdout } = await execa('sh', ['-c', `${npx}; ${command}`], { cwd: folder });
			return callCli(stdout.split('\0').slice(0, -1), options);
		},
		start: (...args) =>
			execa(process.execPath, [...optimizeLate, join(programs, 'faultline.js'), ...args], options) as RunningCli,
		paste: (command) =>
			execa('sh', ['-c', command], {
				...options,
				env: { ...options.env, PATH: `${shims}:${process.env['PATH']}` },
			}) as RunningCli,
		write(name, ...lines) {
			writeFileSync(join(folder, name), lines.map((line) => `${line}\n`).join(''));
			return name;
		},
		masked: (text) =>
			String(text)
				.replaceAll(folder, '<folder>')
				.replaceAll(/\d{4}-\d\d-\d\dT[\d-]+Z/g, '<time>')
				.replaceAll(/\d+(\.\d+)? (ms|s)\b/g, '<duration>'),
	};
}

/** Waits for a matching line of a running program. */
export function outputOf(running: RunningCli, wanted: RegExp): Promise<string> {
	return new Promise((resolve, reject) => {
		let text = '';
		running.stdout.on('data', (chunk) => {
			text += chunk;
			const found = wanted.exec(text)?.[0];
			if (found !== undefined) resolve(found);
		});
		running.stdout.on('end', () => reject(new Error(`Expected ${wanted} in the output, got \`${text}\``)));
	});
}

/** Returns stderr without the note about leftovers from another test's killed run, which any command may print. */
export function stderrOf(result: { readonly stderr?: unknown }): string {
	return String(result.stderr)
		.split('\n')
		.filter((line) => !/^Removed the (leftovers|files) of .*killed run/.test(line))
		.join('\n');
}
