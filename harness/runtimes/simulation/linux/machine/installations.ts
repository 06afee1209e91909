/** Finds the interpreters and servers that a program runs, if they are not installed in the system's folders. */
import { constants, existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { interpreterOf, isPath } from '../../../shared/host/executable.ts';
import { findInPath, mayAccess } from '../../../shared/host/search-path.ts';
import { isWithin } from '../../../shared/host/user-code.ts';

/** A folder with a command and its libraries, such as `~/.pyenv/versions/3.12.4`. */
export interface Installation {
	/** The first command that the program runs from it. */
	readonly command: string;
	readonly folder: string;
	/** Whether the commands are in the folder itself, and not in its `bin`. */
	readonly isFlat: boolean;
}

/** Their programs have the same path on every host. */
const systemFolders = /^\/(usr|bin|sbin|lib\w*|etc)(\/|$)/;
/** They hold files of many programs. */
const sharedFolders: ReadonlySet<string> = new Set(['/', '/tmp', '/run', '/var', '/opt', '/home', '/dev/shm']);
const words = /[\w.+/-]+/g;
const shells = /^(ba|da|k|z)?sh$/;

/**
 * The installations of the commands that these command lines name, also through shell scripts and shebang lines. They come in the
 * order of their first mention.
 */
export function findInstallations(
	commandLines: readonly (readonly string[])[],
	project: string,
): readonly Installation[] {
	const found = new Map<string, Installation>();
	const seen = new Set<string>();
	const visit = (word: string): void => {
		if (seen.has(word)) return;
		seen.add(word);
		const file = isPath(word) || word.endsWith('.sh') ? word : findInPath(word);
		if (file === undefined || !mayAccess(file, constants.R_OK)) return;
		// A command that is given by its path in the project moves with the project.
		const isOfProject = file === word && (!isAbsolute(word) || isWithin(word, project));
		const installation = isOfProject ? undefined : installationOf(file, project);
		if (installation !== undefined && !found.has(installation.folder)) found.set(installation.folder, installation);
		if (file === word || !systemFolders.test(file)) for (const next of wordsInScript(file)) visit(next);
	};
	for (const argument of commandLines.flat())
		for (const word of [argument, ...(argument.match(words) ?? [])]) visit(word);
	return [...found.values()];
}

function wordsInScript(file: string): readonly string[] {
	const interpreter = interpreterOf(file) ?? [];
	const isShellScript = file.endsWith('.sh') || interpreter.some((word) => shells.test(basename(word)));
	return isShellScript ? (readFileSync(file, 'utf8').match(words) ?? []) : interpreter;
}

function installationOf(file: string, project: string): Installation | undefined {
	if (!mayAccess(file, constants.X_OK) || basename(dirname(file)) === 'shims') return undefined;
	const command = basename(file);
	const named = join(realpathSync(dirname(file)), command);
	const real = realpathSync(file);
	const prefix = prefixOf(named);
	if (isInVirtualEnvironment(named) || interpreterOf(file) !== undefined) {
		// A script may use any file around it, so only a whole prefix can move.
		const isWhole = prefix !== undefined && (isInVirtualEnvironment(named) || isWithin(real, prefix));
		const mayMove = isWhole && !systemFolders.test(prefix) && !isWithin(prefix, project) && !isWithin(project, prefix);
		return mayMove ? { command, folder: prefix, isFlat: false } : undefined;
	}
	if (systemFolders.test(real)) return undefined;
	const folder = prefix !== undefined && isWithin(real, prefix) ? prefix : prefixOf(real);
	if (folder !== undefined) return { command, folder, isFlat: false };
	return sharedFolders.has(dirname(real)) ? undefined : { command, folder: dirname(real), isFlat: true };
}

/** The parent of the folder `bin` that has this file. */
function prefixOf(file: string): string | undefined {
	const prefix = dirname(dirname(file));
	return /^s?bin$/.test(basename(dirname(file))) && !sharedFolders.has(prefix) ? prefix : undefined;
}

/** The Python of a virtual environment finds its packages by the path under which it was started. */
export function isInVirtualEnvironment(file: string): boolean {
	return existsSync(join(dirname(file), '../pyvenv.cfg'));
}
