import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
	findByName,
	type Program,
	type ProgramIdentity,
	programOf,
	type Registry,
	rolesOf,
	systemOf,
	type TestOptions,
	traitsOf,
} from '../../../model/index.ts';
import { imagesOf } from '../../../runtimes/docker/program-images.ts';
import { withInterpreter } from '../../../runtimes/shared/host/executable.ts';
import { hashesOfImages, hashFiles, versionOf } from '../../../runtimes/shared/host/hashes.ts';
import { commandLinesOf } from '../../../runtimes/shared/host/installed-programs.ts';
import { filesOfModule, isFaultline, isWithin } from '../../../runtimes/shared/host/user-code.ts';
import { findInstallations } from '../../../runtimes/simulation/linux/machine/installations.ts';
import { nameOfHostFile } from './host-files.ts';
import { withNamedFiles } from './named-files.ts';
import { filesOfProgram } from './program-files.ts';

/** The options of a test that choose its program. */
export type ProgramChoice = Pick<TestOptions, 'system' | 'server' | 'mutant' | 'runtime' | 'image' | 'compose'>;

/** Identifies the program of a test as it is now. Reads only files that have changed since the last call. */
export async function identifyProgram(choice: ProgramChoice, registry: Registry): Promise<ProgramIdentity> {
	const system = systemOf(registry, choice);
	const chosen = choice.mutant === null ? system : findByName(system.mutants, choice.mutant, 'mutant');
	const program = withCompose(programOf(chosen), choice);
	const modules = registry.builtIn.includes(system) || system.module === undefined ? [] : [system.module];
	const entries = [...modules.map((url) => fileURLToPath(url)), ...(registry.config ? [registry.config] : [])];
	const definition = await hashFiles((await Promise.all(entries.map(filesOfDefinition))).flat());
	const files = await hashFiles(filesOfProgram(program, choice.runtime));
	const images = choice.runtime === 'docker' ? hashesOfImages(await imagesOf(program, choice)) : {};
	const installations = traitsOf(choice.runtime).deterministic ? installationsOf(program) : [];
	return {
		...(installations.length > 0 && { installations: Object.fromEntries(installations) }),
		program: { ...files, ...images },
		definition: Object.fromEntries(Object.entries(definition).filter(([name]) => !(name in files))),
	};
}

function installationsOf(program: Program): readonly (readonly [command: string, folder: string])[] {
	const found = findInstallations(commandLinesOfProgram(program), process.cwd());
	return found.map(({ command, folder }) => [command, nameOfHostFile(folder)]);
}

function commandLinesOfProgram(program: Program): readonly (readonly string[])[] {
	if (program.kind === 'executable') return [withInterpreter(program.command)];
	return program.kind === 'server' || program.kind === 'roles' ? commandLinesOf(rolesOf(program, ['n1'])) : [];
}

function withCompose(program: Program, { compose }: ProgramChoice): Program {
	return program.kind === 'compose' && compose !== undefined ? { ...program, compose } : program;
}

/** Whether there is anything to record. A built-in system has no files of its own. */
export function hasHashes({ program, definition, computer = {}, processor }: ProgramIdentity): boolean {
	return processor !== undefined || [program, definition, computer].some((hashes) => Object.keys(hashes).length > 0);
}

interface Known {
	readonly files: readonly string[];
	readonly versions: string;
}

const known = new Map<string, Known>();

/**
 * A module that defines systems, everything that it imports except packages, and the files that these name. Faultline itself is a
 * package too, also if the module is in a checkout and imports it by its path.
 */
async function filesOfDefinition(entry: string): Promise<readonly string[]> {
	const before = known.get(entry);
	// The imports can only change if one of these files changes.
	if (before !== undefined && before.versions === versionsOf(before.files)) return before.files;
	const isOwn = (file: string): boolean => isWithin(file, dirname(entry)) || !isFaultline(dirname(file));
	const files = withNamedFiles((await filesOfModule(entry).catch(() => [entry])).filter(isOwn), isOwn);
	known.set(entry, { files, versions: versionsOf(files) });
	return files;
}

function versionsOf(files: readonly string[]): string {
	return files.map((file) => versionOf(file)).join();
}
