import { constants, existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExecutableProgram, NodeId, Program, RuntimeName, ServerProgram } from '../../../model/index.ts';
import { isBuilt } from '../../../runtimes/shared/host/build-step.ts';
import { absoluteCommand, isPath, isScript } from '../../../runtimes/shared/host/executable.ts';
import { contextBeforeStart, installedFiles } from '../../../runtimes/shared/host/installed-programs.ts';
import { findInPath, isOtherBuild, mayAccess, searchFolders } from '../../../runtimes/shared/host/search-path.ts';
import { statusOf } from '../../../runtimes/shared/host/status-of.ts';
import { withNamedFiles } from './named-files.ts';

/** A folder with more files holds data or installed packages. */
const filesMax = 5_000;
const notSources = /^(\..*|node_modules|target|__pycache__|venv)$/;

/**
 * The files that a program consists of, as far as they are known without starting it.
 *
 * @param runtime in containers, a server does not run from the host's programs
 */
export function filesOfProgram(program: Program, runtime: RuntimeName): readonly string[] {
	switch (program.kind) {
		case 'node':
			return [];
		case 'wasi':
			return [program.file];
		case 'server':
			return runtime === 'docker' ? [] : filesOfServer(program);
		case 'roles':
			return runtime === 'docker' ? [] : program.roles.flatMap(({ server, nodes }) => filesOfServer(server, nodes));
		case 'compose':
			return program.compose === undefined ? [] : withNamedFiles([program.compose]);
		case 'executable':
			return filesOfCommand(program);
	}
}

/**
 * The server's executables or, if it lists none, the programs in its command line and its `setup`. Shared libraries are
 * not included.
 */
function filesOfServer(program: ServerProgram, nodes?: readonly NodeId[]): readonly string[] {
	const { command, setup, executables, env } = program;
	if (executables !== undefined) return installedFiles(program);
	const context = contextBeforeStart(program, nodes);
	const words = command?.(context) ?? [];
	const [name] = words;
	const folders = searchFolders(env?.['PATH']);
	const path = name === undefined || isPath(name) ? name : (findInPath(name, folders) ?? findInPath(name));
	const inShells = [words, setup?.(context) ?? []].flatMap((line) => otherBuildsIn(line, folders));
	return [...(path === undefined ? [] : [path]), ...inShells, ...installedFiles(program)];
}

/**
 * The program, the files among its arguments, and the files that those mention. The interpreter belongs to the host and
 * is not included.
 */
function filesOfCommand({ command }: ExecutableProgram): readonly string[] {
	if (isBuilt(command)) return sourcesAt(process.cwd());
	const [file, ...parameters] = absoluteCommand(command);
	// A folder passed to a program holds data, but one passed to an interpreter holds code.
	const folders = isPath(file) ? [] : parameters.filter((word) => isPath(word) && isFolder(word));
	const files = [file, ...parameters].filter((word) => isPath(word) && existsSync(word) && !isFolder(word));
	return [...withNamedFiles(files), ...folders.flatMap(filesBelow)];
}

/** The sources of the project that a folder belongs to, for `go run` and `cargo run`. */
function sourcesAt(folder: string): readonly string[] {
	const isProject = ['go.mod', 'Cargo.toml'].some((name) => existsSync(join(folder, name)));
	if (!isProject && dirname(folder) !== folder) return sourcesAt(dirname(folder));
	return isProject ? filesBelow(folder).filter((file) => /\.(go|rs|mod|sum|toml|lock)$/.test(file)) : [];
}

function filesBelow(folder: string): readonly string[] {
	const files: string[] = [];
	const folders = [folder];
	for (let next = folders.pop(); next !== undefined && files.length < filesMax; next = folders.pop()) {
		for (const entry of readdirSync(next, { withFileTypes: true })) {
			if (notSources.test(entry.name)) continue;
			(entry.isDirectory() ? folders : files).push(join(next, entry.name));
		}
	}
	return files;
}

function isFolder(path: string): boolean {
	return statusOf(path)?.isDirectory() === true;
}

/** The first word of a shell command, after its variables. */
const commandName =
	/(?:^|[;&|(`{]|\s-\w*c\s|\b(?:exec|env|nohup|then|else|do|if|until|while)\s)\s*(?:\w+=\S*\s+)*(?!(?:exec|env|nohup)\s)([\w.+-]+)(?=$|[\s;&|)`])/gm;

/**
 * The commands in a command line and in its shell scripts for which PATH selects a different build than the installed
 * one. A replay with a different PATH then knows that the build differs. What is installed is in `build.computer`, as
 * is everything that ran in the simulation.
 */
function otherBuildsIn(command: readonly string[], folders: readonly string[]): readonly string[] {
	const texts = [command.join(' '), ...command.filter(isShellScript).map((file) => readFileSync(file, 'utf8'))];
	// A script that sets PATH makes its own choice.
	const names = texts
		.filter((text) => !/\bPATH=/.test(text))
		.flatMap((text) => [...text.matchAll(commandName)].map(([, name]) => name!));
	return [...new Set(names)].flatMap((name) => findInPath(name, folders) ?? []).filter((file) => isOtherBuild(file));
}

function isShellScript(word: string): boolean {
	if (!mayAccess(word, constants.R_OK)) return false;
	return word.endsWith('.sh') || (isScript(word) && /^#!.*\b(ba|da)?sh\b/.test(readFileSync(word, 'utf8')));
}
