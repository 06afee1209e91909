import { closeSync, constants, existsSync, openSync, readSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, extname, isAbsolute, resolve } from 'node:path';
import { type ExecutableProgram, UsageError } from '../../../model/index.ts';
import type { Support } from '../../support.ts';
import { findInPath, mayAccess } from './search-path.ts';
import { isFile } from './status-of.ts';

/** In characters, on Linux. */
const fileNameMax = 255;

/** The reason why processes and containers inject no disk faults for executables. */
export const diskNeedsSimulation: string =
	'disk faults for an executable need `--runtime sim`: on Linux with x86-64 as it is, elsewhere compiled for WASI (`npx faultline build`)';

/** The reason why no runtime makes a traitor of an executable. */
export const traitorNeedsRunner: string =
	'an executable has no node runner to tamper with its messages. Compile the program for WASI: `npx faultline build`';

/**
 * Whether the host can start an executable, with the reason if not. Checks only the file: whether the program speaks
 * the protocol is known after its start.
 */
export function canStart({ command: [file] }: ExecutableProgram): Support {
	const reason = isPath(file) ? whyNotStartable(file) : whyNotInPath(file);
	return reason === undefined ? { supported: true } : { supported: false, reason };
}

/** Converts the command of an executable for another working directory: paths become absolute. */
export function absoluteCommand(
	[file, ...parameters]: readonly string[],
	absolutePath: (path: string) => string = resolve,
): readonly [string, ...string[]] {
	if (file === undefined) throw new UsageError('Expected a command that begins with a program, got an empty list');
	const script = isPath(file) ? -1 : parameters.findIndex((word) => !word.startsWith('-'));
	const absolute = parameters.map((word, index) => (namesFile(word, index === script) ? absolutePath(word) : word));
	return [isPath(file) ? absolutePath(file) : file, ...absolute];
}

/** Like `absoluteCommand`, for a machine that has the project elsewhere: a path that leaves the project keeps its `..`. */
export function commandFromProject(command: readonly string[]): readonly [string, ...string[]] {
	return absoluteCommand(command, (path) => (path.startsWith('..') ? `${process.cwd()}/${path}` : resolve(path)));
}

/**
 * Whether an argument names an existing file or folder. A plain word like `bench` may be a role that happens to be the
 * name of a file too: it is only a file where an interpreter expects its script.
 */
function namesFile(word: string, isScript: boolean): boolean {
	if (isPath(word) || word === '.' || word === '..') return existsSync(word);
	// The text of a shell script is not a file name.
	if (word.length > fileNameMax) return false;
	return (isScript || extname(word) !== '') && isFile(word);
}

/** Whether the file begins with a shebang (`#!`). */
export function isScript(file: string): boolean {
	return mayAccess(file, constants.R_OK) && firstBytes(file).startsWith('#!');
}

/** The words of a script's shebang line. Undefined for any other file. */
export function interpreterOf(file: string): readonly string[] | undefined {
	const [, line] = /^#!\s*([^\n]+)/.exec(mayAccess(file, constants.R_OK) ? firstBytes(file) : '') ?? [];
	return line?.trim().split(/\s+/);
}

/**
 * Adds the interpreter from a script's shebang line to its command, for an environment without `env`. Does not change
 * the command of a binary.
 */
export function withInterpreter([file, ...parameters]: readonly string[]): readonly string[] {
	if (file === undefined || !isPath(file)) return [file ?? '', ...parameters];
	const words = interpreterOf(file);
	if (words === undefined) return [file, ...parameters];
	const interpreter = basename(words[0]!) === 'env' ? words.slice(1).filter((word) => word !== '-S') : words;
	return [...interpreter, file, ...parameters];
}

/** The folders that a container needs for the files of a command, without those of installed programs. */
export function foldersOf(command: readonly string[]): readonly string[] {
	const installed = (process.env['PATH'] ?? '').split(delimiter);
	const files = command.filter((word) => isAbsolute(word) && existsSync(word));
	const folders = files.map((file) => (statSync(file).isDirectory() ? file : dirname(file)));
	return [...new Set(folders)].filter((folder) => !installed.includes(folder));
}

function firstBytes(file: string): string {
	const descriptor = openSync(file, 'r');
	try {
		const bytes = Buffer.alloc(256);
		return bytes.toString('latin1', 0, readSync(descriptor, bytes));
	} finally {
		closeSync(descriptor);
	}
}

export function isPath(file: string): boolean {
	return /[/\\]/.test(file);
}

function whyNotStartable(file: string): string | undefined {
	if (!existsSync(file)) return `there is no file \`${file}\``;
	if (statSync(file).isDirectory()) return `\`${file}\` is a folder`;
	return mayAccess(file, constants.X_OK) ? undefined : `\`${file}\` is not executable: \`chmod +x ${file}\``;
}

function whyNotInPath(file: string): string | undefined {
	if (findInPath(file) !== undefined) return undefined;
	const here = existsSync(file) ? `. For the file in this folder, write \`./${file}\`` : '';
	return `there is no command \`${file}\`${here}`;
}
