import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildOptions, BuildResult, Loader, Plugin } from 'esbuild';

/**
 * Bundles a user's module (TypeScript or JavaScript, ES module or CommonJS) and its imports, except packages, into
 * one ES module. `import.meta.url` and `__dirname` keep the values of the source files. Rejects if the module cannot
 * be bundled.
 */
export function bundleUserCode(entry: string): Promise<string> {
	const plugins = [withoutPackages(dirname(resolve(entry))), withModulePaths];
	// Paths in the source map are relative to the folder of the bundle.
	const map = { sourcemap: 'inline', sourcesContent: false, outfile: `${entry}.mjs` } as const;
	return bundle({ entryPoints: [entry], define: modulePathDefinitions, plugins, banner: { js: withRequire }, ...map });
}

/** CommonJS modules call `require`, which ES modules lack. A module that declares its own `require` gets another name for it. */
export const withRequire =
	"import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);";

/** Bundles the module without any host paths, so that two bundles are equal if and only if their code is. */
export function bundleForComparison(entry: string): Promise<string> {
	return bundle({ entryPoints: [entry], minifyWhitespace: true, legalComments: 'none', plugins: [withoutPackages()] });
}

/** The paths of a module and of everything that it imports, except packages. Rejects if the module cannot be bundled. */
export async function filesOfModule(entry: string): Promise<readonly string[]> {
	return [...(await importsOfModule(entry)).keys()];
}

/** Like `filesOfModule`, with the specifiers that each file imports, as they are written. */
export async function importsOfModule(entry: string): Promise<ReadonlyMap<string, readonly string[]>> {
	const { metafile } = await build({ entryPoints: [entry], plugins: [withoutPackages()], metafile: true });
	const inputs = Object.entries(metafile?.inputs ?? {});
	return new Map(
		inputs.map(([file, { imports }]) => [resolve(file), imports.map(({ original, path }) => original ?? path)]),
	);
}

/** Whether the nearest package is Faultline itself, which a module in a checkout imports by its path. */
export function isFaultline(folder: string): boolean {
	const file = join(folder, 'package.json');
	if (existsSync(file)) return (JSON.parse(readFileSync(file, 'utf8')) as { name?: string }).name === 'faultline';
	return dirname(folder) !== folder && isFaultline(dirname(folder));
}

async function bundle(options: BuildOptions): Promise<string> {
	const { outputFiles } = await build(options);
	return outputFiles?.[0]?.text ?? '';
}

async function build(options: BuildOptions): Promise<BuildResult> {
	// Loaded only on demand, because loading takes a while.
	const esbuild = await import('esbuild');
	const common = { bundle: true, platform: 'node', format: 'esm', target: 'node20', logLevel: 'silent' } as const;
	// By default esbuild uses the working directory in which it was loaded.
	return esbuild.build({ ...common, ...options, absWorkingDir: process.cwd(), write: false });
}

/**
 * Excludes everything in `node_modules`, and Faultline itself, which may be linked there (`npm link`, workspaces).
 * Other linked packages are the user's own code and are included. Their dependencies may be installed only beside
 * them. The bundle imports such dependencies by their path, because it will be in `folder`.
 */
function withoutPackages(folder?: string): Plugin {
	return {
		name: 'without-packages',
		setup(build) {
			build.onResolve({ filter: /^[^./]/ }, async ({ path, kind, pluginData, ...where }) => {
				if (pluginData === resolving || kind === 'entry-point') return undefined;
				const resolved = await build.resolve(path, { ...where, kind, pluginData: resolving });
				const isFound = resolved.errors.length === 0 && !resolved.external;
				const isPackage = /^faultline(\/|$)/.test(path) || /[\\/]node_modules[\\/]/.test(resolved.path);
				if (isFound && !isPackage) return resolved;
				const isSameFrom = async (resolveDir: string): Promise<boolean> =>
					(await build.resolve(path, { resolveDir, kind, pluginData: resolving })).path === resolved.path;
				const keepsName =
					folder === undefined || !isFound || isWithin(where.resolveDir, folder) || (await isSameFrom(folder));
				return { path: keepsName ? path : pathToFileURL(resolved.path).href, external: true };
			});
		},
	};
}

/** Whether a path is in a folder or its subfolders. */
export function isWithin(path: string, folder: string): boolean {
	return !relative(folder, path).startsWith('..');
}

/** The root of the Git repository that has this folder. */
export function repositoryOf(folder: string): string | undefined {
	if (folder === '/') return undefined;
	return existsSync(join(folder, '.git')) ? folder : repositoryOf(dirname(folder));
}

const resolving = Symbol('resolving');

/** Expressions with which a module finds its own path, and their values. */
const modulePaths: ReadonlyMap<string, (path: string) => string> = new Map([
	['import.meta.url', (path) => pathToFileURL(path).href],
	['import.meta.filename', (path) => path],
	['import.meta.dirname', dirname],
	['__filename', (path) => path],
	['__dirname', dirname],
]);

/** The option `define` that goes with `withModulePaths`. */
export const modulePathDefinitions: Readonly<Record<string, string>> = Object.fromEntries(
	[...modulePaths.keys()].map((name) => [name, variableOf(name)]),
);

function variableOf(name: string): string {
	return `__faultline_${name.replaceAll('.', '_')}`;
}

const loaders: Readonly<Record<string, Loader>> = {
	'.ts': 'ts',
	'.mts': 'ts',
	'.cts': 'ts',
	'.tsx': 'tsx',
	'.jsx': 'jsx',
};

/** Added to the first line, so that line numbers in errors stay correct. */
export const withModulePaths: Plugin = {
	name: 'with-module-paths',
	setup(build) {
		build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) => {
			const text = readFileSync(path, 'utf8');
			const asked = [...modulePaths].filter(([name]) => text.includes(name));
			const answers = asked.map(([name, answer]) => `const ${variableOf(name)} = ${JSON.stringify(answer(path))};`);
			const contents = text.startsWith('#!') ? text : answers.join('') + text;
			return { contents, loader: loaders[extname(path)] ?? 'js' };
		});
	},
};
