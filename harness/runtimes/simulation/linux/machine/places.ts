/**
 * A machine has the project and the installations of its programs at fixed paths. The length of a path moves addresses, and its depth
 * changes the number of syscalls, so a run would otherwise depend on where the host has them.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { interpreterOf } from '../../../shared/host/executable.ts';
import { isWithin, repositoryOf } from '../../../shared/host/user-code.ts';
import { hiddenAncestors, isVisible } from './hidden-folders.ts';
import { findInstallations, type Installation, isInVirtualEnvironment } from './installations.ts';
import { mayMove } from './layers.ts';

/** No name begins with a dot, because web frameworks refuse to serve such paths. */
const base = '/faultline';
/** The number of parents that a project has in a machine, unless its repository needs more. */
const parentsMin = 4;
/** A project in one of these folders stays where it is. */
const systemFolders = /^\/((usr(\/local)?|etc|var|tmp|run|bin|sbin|lib\w*|dev(\/shm)?)(\/(s?bin|lib))?)?$/;

/** A folder of the host, and its path in a machine. */
export interface Place {
	readonly onHost: string;
	readonly inMachine: string;
}

export interface PlacedInstallation extends Place, Pick<Installation, 'command' | 'isFlat'> {
	/** Whether its path on the host is a symlink to it. That is impossible if it overlaps with another place. */
	readonly isLinked: boolean;
}

export class Places {
	/** For `exec`, whose output names the user's files, and for images. */
	static readonly unchanged: Places = new Places(undefined, [], []);
	readonly project: Place | undefined;
	/** The parents of the project, beginning with the nearest. `..` leads to them, as on the host. */
	readonly parents: readonly Place[];
	readonly installations: readonly PlacedInstallation[];
	readonly #repository: string | undefined;

	private constructor(
		project: Place | undefined,
		parents: readonly Place[],
		installations: readonly PlacedInstallation[],
	) {
		this.project = project;
		this.parents = parents;
		this.installations = installations;
		this.#repository = project && repositoryOf(project.onHost);
	}

	/** The places for programs with these command lines, in the current folder. */
	static of(commandLines: readonly (readonly string[])[]): Places {
		const folder = process.cwd();
		const project = mayMove(folder) && !systemFolders.test(folder) ? placeOfProject(folder) : undefined;
		const installations: PlacedInstallation[] = [];
		for (const { command, folder: onHost, isFlat } of findInstallations(commandLines, folder)) {
			if (!mayMove(onHost) || installations.some((other) => other.command === command)) continue;
			const others = [folder, ...installations.map((other) => other.onHost)];
			const isLinked = !others.some((other) => isWithin(other, onHost) || isWithin(onHost, other));
			const inMachine = join(base, 'opt', command, isFlat ? 'bin' : '');
			installations.push({ command, onHost, inMachine, isFlat, isLinked });
		}
		return new Places(project, project ? parentsOf(project) : [], installations);
	}

	/** The places whose paths on the host are symlinks in a machine, so that absolute paths in files keep working. */
	get linked(): readonly Place[] {
		return [...(this.project ? [this.project] : []), ...this.installations.filter(({ isLinked }) => isLinked)];
	}

	/** Translates an absolute path of the host. */
	inMachine(path: string): string {
		const isInRepository = this.#repository !== undefined && isWithin(path, this.#repository);
		const place = [...this.linked, ...(isInRepository ? this.parents : [])].find(({ onHost }) =>
			isWithin(path, onHost),
		);
		return place === undefined ? path : join(place.inMachine, relative(place.onHost, path));
	}

	/** Translates an absolute path of a machine. */
	onHost(path: string): string {
		if (!path.startsWith(base)) return path;
		const places = [...(this.project ? [this.project] : []), ...this.parents, ...this.installations];
		const place = places.find(({ inMachine }) => isWithin(path, inMachine));
		return place === undefined ? path : join(place.onHost, relative(place.inMachine, path));
	}

	/** Translates the paths in an argument, a variable or a configuration file. */
	inText(text: string): string {
		return text.replaceAll(/(?<![\w./-])\/[^\s:;,'"=()]*/g, (path) => {
			const place = this.linked.find(({ onHost }) => `${path}/`.startsWith(`${onHost}/`));
			if (place === undefined) return existsSync(path) ? this.inMachine(path) : path;
			// `/app` may also be the path of a URL.
			const isFile = dirname(place.onHost) !== '/' || (path !== place.onHost && existsSync(path));
			return isFile ? place.inMachine + path.slice(place.onHost.length) : path;
		});
	}

	/** Translates a folder of PATH. */
	searchFolder(folder: string): string {
		return (isAbsolute(folder) && this.#inInstallation(folder)) || this.inText(folder);
	}

	/** The words that execute a file of the host in a machine. The first one is a path. */
	command(file: string): readonly [string, ...string[]] {
		const path = resolve(file);
		const [interpreter, ...options] = interpreterOf(path) ?? [];
		if (interpreter === undefined)
			return [(!isInVirtualEnvironment(path) && this.#inInstallation(path)) || this.#moved(file)];
		// The scripts of a virtual environment name the place where it was created.
		const own = join(dirname(path), basename(interpreter));
		const named =
			isInVirtualEnvironment(path) && interpreter.includes('/python') && existsSync(own) ? own : interpreter;
		const moved = this.inMachine(named);
		return moved === interpreter ? [this.#moved(file)] : [moved, ...options, this.#moved(file)];
	}

	#moved(file: string): string {
		const { project } = this;
		const isRelative = project !== undefined && file.startsWith(`${project.onHost}/`);
		return isRelative ? project.inMachine + file.slice(project.onHost.length) : this.inMachine(file);
	}

	/** Keeps the last name if possible, because some programs do what their name says. */
	#inInstallation(path: string): string | undefined {
		if (this.installations.length === 0 || !existsSync(path)) return undefined;
		const real = realpathSync(path);
		const installation = this.installations.find(({ onHost }) => isWithin(real, onHost));
		if (installation === undefined) return undefined;
		const named = join(realpathSync(dirname(path)), basename(path));
		return join(
			installation.inMachine,
			relative(installation.onHost, isWithin(named, installation.onHost) ? named : real),
		);
	}
}

function placeOfProject(folder: string): Place {
	const depth = relative(repositoryOf(folder) ?? folder, folder).split('/').length;
	const parents = Array.from({ length: Math.max(parentsMin, depth) }, () => '_');
	return { onHost: folder, inMachine: join(base, ...parents, 'project') };
}

/** It ends before a parent that a machine hides, unless the project needs it. */
function parentsOf({ onHost, inMachine }: Place): readonly Place[] {
	const parent = { onHost: dirname(onHost), inMachine: dirname(inMachine) };
	if (onHost === '/' || parent.inMachine === base) return [];
	return isVisible(parent.onHost) || isInWorkspace(parent.onHost) ? [parent, ...parentsOf(parent)] : [];
}

/** Whether a hidden folder belongs to a repository, or has packages that Node.js finds from a folder below it. */
function isInWorkspace(folder: string): boolean {
	return hiddenAncestors(folder).some((outer) =>
		['.git', 'node_modules'].some((name) => existsSync(join(outer, name))),
	);
}
