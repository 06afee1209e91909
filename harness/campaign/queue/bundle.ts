import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { withNamedFiles } from '../../controller/store/identity/named-files.ts';
import { UsageError } from '../../model/index.ts';
import { importsOfModule, isFaultline } from '../../runtimes/shared/host/user-code.ts';
import type { Builds } from '../plan/builds.ts';
import { type ArchiveEntry, entryOf, filesBelow, pack } from './archive.ts';

/** Half of Redis's maximum value size. */
const bytesMax = 256 * 2 ** 20;

/** What a campaign needs on a worker. */
export interface BundleParts {
	readonly configFile: string | null;
	readonly builds: Builds;
	/** Extra files and folders. */
	readonly included: readonly string[];
}

/**
 * Packs the config, its imports and their packages, and the files of the programs. Each file keeps its absolute path below the
 * folder of the bundle, so relative paths between them stay valid. Faultline and installed programs come from the worker's host.
 *
 * Throws a `UsageError` for an included path that does not exist, and for a bundle that is too large.
 */
export async function createBundle({ configFile, builds, included }: BundleParts): Promise<Buffer> {
	const contents = new Contents();
	const names = Object.values(builds).flatMap(({ program, definition }) => Object.keys({ ...program, ...definition }));
	for (const name of names) if (!isAbsolute(name) && existsSync(name)) contents.addFile(resolve(name));
	for (const path of included) for (const file of filesAt(path)) contents.addFile(file);
	if (configFile !== null) contents.addFile(configFile);
	if (configFile !== null && /\.[cm]?[jt]sx?$/.test(configFile)) {
		for (const [file, specifiers] of await importsOfModule(configFile)) contents.addModule(file, specifiers);
	}
	return pack(contents.entries());
}

function filesAt(path: string): readonly string[] {
	if (!existsSync(path)) throw new UsageError(`Expected a file or a folder in \`--queue-files\`, got \`${path}\``);
	return statSync(path).isDirectory() ? filesBelow(realpathSync(path)) : [resolve(path)];
}

class Contents {
	readonly #files = new Set<string>();
	/** Symlink targets by link path. */
	readonly #links = new Map<string, string>();
	readonly #packages = new Set<string>();
	readonly #searchedFolders = new Set<string>();

	addFile(file: string): void {
		const real = realpathSync(file);
		const link = join(realpathSync(dirname(file)), relative(dirname(file), file));
		this.#files.add(real);
		if (link !== real) this.#links.set(link, real);
		// A path through a symlinked folder leads to a copy.
		if (link !== file && !this.#links.has(dirname(file))) this.#links.set(file, real);
	}

	addModule(file: string, specifiers: readonly string[]): void {
		this.addFile(file);
		for (const folder of ancestorsOf(dirname(file))) this.#addSettings(folder);
		for (const specifier of specifiers) {
			const name = /^(?:@[^/]+\/)?[^./#][^/]*/.exec(specifier)?.[0];
			if (name !== undefined && !isBuiltin(specifier)) this.#addPackage(name, dirname(file));
		}
	}

	entries(): readonly ArchiveEntry[] {
		const files = [...this.#files].sort();
		const bytes = files.reduce((sum, file) => sum + statSync(file).size, 0);
		if (bytes > bytesMax) {
			throw new UsageError(
				`Expected at most ${bytesMax / 2 ** 20} MB of files for the workers, got ${Math.ceil(bytes / 2 ** 20)} MB. Install large programs on the workers, or use \`--shard\``,
			);
		}
		const links = [...this.#links].map(([path, target]) => ({ path, target: relative(dirname(path), target) }));
		return [...files.map((file) => entryOf(file, file)), ...links];
	}

	/** These files decide how modules are resolved and compiled. */
	#addSettings(folder: string): void {
		if (this.#searchedFolders.has(folder) || isFaultline(folder)) return;
		this.#searchedFolders.add(folder);
		const manifest = join(folder, 'package.json');
		const compiler = join(folder, 'tsconfig.json');
		if (existsSync(manifest)) this.addFile(manifest);
		if (!existsSync(compiler)) return;
		for (const file of withNamedFiles([compiler], (named) => named.endsWith('.json'))) this.addFile(file);
	}

	#addPackage(name: string, from: string): void {
		const path = ancestorsOf(from)
			.map((folder) => join(folder, 'node_modules', name))
			.find((candidate) => existsSync(join(candidate, 'package.json')));
		if (path === undefined || name === 'faultline') return;
		const root = realpathSync(path);
		if (root !== path) this.#links.set(path, root);
		// Adds a package and its dependencies, resolved from a folder as Node would.
		if (this.#packages.has(root) || !root.includes('node_modules')) return;
		this.#packages.add(root);
		for (const file of filesBelow(root, (one) => one === 'node_modules' || /\.(map|d\.[cm]?ts)$/.test(one))) {
			this.#files.add(file);
		}
		const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
		const needed = { ...manifest.dependencies, ...manifest.optionalDependencies, ...manifest.peerDependencies };
		for (const dependency of Object.keys(needed)) this.#addPackage(dependency, root);
	}
}

/** The folder itself, then its parents. */
export function ancestorsOf(folder: string): readonly string[] {
	return dirname(folder) === folder ? [folder] : [folder, ...ancestorsOf(dirname(folder))];
}
