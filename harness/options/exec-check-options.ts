import { readlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { type FileSystemName, UsageError } from '../model/index.ts';
import { parseCommandFault } from '../runtimes/simulation/exec/check/command-fault.ts';
import type { CrashTest } from '../runtimes/simulation/exec/check/crash-test.ts';
import { expected, parseChoice, parseCount } from './parse.ts';

/** Linux follows this many symlinks in one path. */
const linksMax = 40;

/** The options of `exec` that test the files of a command. All but `check` need `check`. */
export interface CheckOptions {
	/**
	 * A shell command that exits with 0 if the files are acceptable. It runs on each state that a kill, a power failure or a failed
	 * syscall can leave.
	 */
	readonly check?: string | undefined;
	/** The files and folders with the command's data. They need not exist yet. Default: the current directory. */
	readonly data?: string | readonly string[] | undefined;
	/** Whether the result must survive a power failure once the command has exited with 0. */
	readonly durable?: boolean | undefined;
	/** A shell command that exits with 0 if the result is there, or `true` if the changes are optional. Default: the data equals that after the command. */
	readonly result?: string | undefined;
	/** It decides what a power failure can leave. Default: `ext4-or-xfs`. */
	readonly fileSystem?: FileSystemName | 'ext4-or-xfs' | undefined;
	/** The number of bytes that the disk writes atomically. Default: 4096. */
	readonly sectorSize?: 4096 | 512 | undefined;
	/** How many calls at one fault point get each kind of crash. The total number of trials is at most 80 times this. Default: 32. */
	readonly occurrences?: number | undefined;
	/** Tries only this fault: the `fault` of a finding. */
	readonly only?: string | undefined;
	/** Where to create the folder with the states of findings. Default: the host's folder for temporary files. */
	readonly out?: string | undefined;
}

type Name = keyof CheckOptions;
type Given = {
	readonly [Key in Name]?: Key extends 'fileSystem' | 'sectorSize' | 'occurrences'
		? CheckOptions[Key] | string
		: CheckOptions[Key];
};

const names: readonly Name[] = ['data', 'durable', 'result', 'fileSystem', 'sectorSize', 'occurrences', 'only', 'out'];

/**
 * Returns undefined without `check`. Throws a `UsageError`.
 *
 * @param nameOf how the user spells an option
 */
export function parseCheckOptions(given: Given, nameOf: (name: Name) => string): Pick<CrashTest, Name> | undefined {
	const { check, result, data = [], fileSystem = 'ext4-or-xfs', sectorSize = 4096, occurrences = 32, only } = given;
	if (check === undefined) {
		const needless = names.find((name) => (given[name] ?? false) !== false);
		if (needless === undefined) return undefined;
		throw new UsageError(
			`Expected \`${nameOf('check')}\` with \`${nameOf(needless)}\`. The check \`true\` accepts every state`,
		);
	}
	for (const name of ['check', 'result'] as const)
		if (given[name]?.trim() === '') throw expected(nameOf(name), 'be a shell command', '');
	const chosen = parseChoice(nameOf('fileSystem'), fileSystem, ['ext4-or-xfs', 'ext4', 'xfs', 'btrfs']);
	const paths = [data].flat();
	return {
		check,
		result,
		data: [...new Set((paths.length === 0 ? ['.'] : paths).flatMap((path) => linksAndTarget(resolve(path))))],
		durable: given.durable === true,
		fileSystem: chosen === 'ext4-or-xfs' ? undefined : chosen,
		sectorSize: Number(parseChoice(nameOf('sectorSize'), String(sectorSize), ['4096', '512'])),
		occurrences: parseCount(nameOf('occurrences'), String(occurrences)),
		only: only === undefined ? undefined : parseCommandFault(only),
		out: resolve(given.out ?? tmpdir()),
	};
}

/**
 * The symlinks on the way to an absolute path, and the file at its end, which need not exist. A command may change any of them.
 * See path_resolution(7).
 */
function linksAndTarget(path: string): readonly string[] {
	const links: string[] = [];
	const names = path.split('/');
	let reached = '/';
	while (names.length > 0) {
		const next = join(reached, names.shift()!);
		const target = targetOf(next);
		if (target === undefined) {
			reached = next;
			continue;
		}
		if (links.push(next) > linksMax) throw new UsageError(`Cannot resolve ${path}: too many levels of symbolic links`);
		if (isAbsolute(target)) reached = '/';
		names.unshift(...target.split('/'));
	}
	return [...links, reached];
}

/** Undefined if the path is no symlink. */
function targetOf(path: string): string | undefined {
	try {
		return readlinkSync(path);
	} catch {
		return undefined;
	}
}
