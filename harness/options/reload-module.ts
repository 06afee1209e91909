/*
 * Definitions and client libraries keep state in their modules, such as a list or a counter. A run must not see what an earlier one has
 * left there, so a user's module is evaluated again for each run, together with its packages.
 *
 * Node.js never unloads an ES module. So the module and the ES modules of its packages become one script. CommonJS files stay in their
 * places, and are removed from the cache of `require`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { compileFunction } from 'node:vm';
import type { Plugin } from 'esbuild';
import { modulePathDefinitions, withModulePaths } from '../runtimes/shared/host/user-code.ts';

type Exports = { readonly default?: unknown };

/**
 * Returns a function that evaluates a module again. Returns undefined if it cannot be a script, for example
 * because of a top-level `await`.
 *
 * @param bundle the path of the result of `bundleUserCode`
 * @param importBeside imports a module as the bundle does
 */
export async function reloaderOf(
	bundle: string,
	importBeside: (specifier: string) => Promise<object>,
): Promise<(() => Exports) | undefined> {
	const shared = new Map<string, object>();
	const script = await scriptOf(bundle).catch(() => undefined);
	if (script === undefined) return undefined;
	for (const name of script.ownImports) shared.set(name, { ...(await importBeside(name)) });
	const evaluate = compileFunction(script.code, ['module', 'require'], { filename: bundle });
	return () => {
		// Each `require` keeps all modules that it has loaded.
		const require = createRequire(bundle);
		forget(script.commonJsFiles, require.cache);
		const module = { exports: {} };
		evaluate(module, (name: string) => shared.get(name) ?? require(name));
		return module.exports;
	};
}

interface Script {
	readonly code: string;
	/** The specifiers of Faultline's own modules, which are not evaluated again. */
	readonly ownImports: ReadonlySet<string>;
	readonly commonJsFiles: ReadonlySet<string>;
}

async function scriptOf(bundle: string): Promise<Script> {
	const { build } = await import('esbuild');
	const ownImports = new Set<string>();
	const commonJsFiles = new Set<string>();
	const common = { bundle: true, platform: 'node', target: 'node20', logLevel: 'silent', write: false } as const;
	const resolving = Symbol('resolving');
	const withEsModules: Plugin = {
		name: 'with-es-modules',
		setup({ onResolve, resolve }) {
			onResolve({ filter: /./ }, async ({ path, kind, pluginData, resolveDir }) => {
				if (pluginData === resolving || kind === 'entry-point') return undefined;
				if (/^faultline(\/|$)/.test(path)) ownImports.add(path);
				if (ownImports.has(path) || isBuiltin(path)) return { path, external: true };
				const file = await resolve(path, { kind, resolveDir, pluginData: resolving });
				if (file.errors.length > 0 || isEsModule(file.path)) return file;
				commonJsFiles.add(file.path);
				return { path: file.path, external: true };
			});
		},
	};
	const { outputFiles } = await build({
		...common,
		entryPoints: [bundle],
		format: 'cjs',
		define: modulePathDefinitions,
		// Node.js knows neither the field nor the condition `module`.
		mainFields: ['main'],
		conditions: [],
		supported: { 'dynamic-import': false },
		plugins: [withEsModules, withModulePaths],
	});
	return { code: outputFiles![0]!.text, ownImports, commonJsFiles };
}

function isEsModule(file: string): boolean {
	if (!file.endsWith('.js')) return file.endsWith('.mjs');
	for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
		const manifest = join(folder, 'package.json');
		if (existsSync(manifest)) return JSON.parse(readFileSync(manifest, 'utf8')).type === 'module';
	}
	return false;
}

/** Removes files and all that they have required. A native addon cannot be loaded twice. */
function forget(files: Iterable<string>, cache: NodeJS.Require['cache']): void {
	for (const file of files) {
		const module = cache[file];
		if (module === undefined || file.endsWith('.node')) continue;
		delete cache[file];
		forget(
			module.children.map(({ id }) => id),
			cache,
		);
	}
}
