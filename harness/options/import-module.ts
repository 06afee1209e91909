import { randomUUID } from 'node:crypto';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../model/index.ts';
import { loadForClients } from '../runtimes/clients/virtual-time/install.ts';
import { bundleUserCode } from '../runtimes/shared/host/user-code.ts';
import { reloaderOf } from './reload-module.ts';

/** A user's module. */
export interface UserModule {
	/** Its default export. */
	readonly exported: unknown;
	/** Evaluates it again, with its packages if possible, and returns the default export. */
	reload(): Promise<unknown>;
}

/** The default export of `loadModule`. */
export async function importModule(file: string, what: string): Promise<unknown> {
	return (await loadModule(file, what)).exported;
}

/** Loads a user's module, JavaScript or TypeScript. Throws a `UsageError` if the file does not exist or cannot be loaded. */
export async function loadModule(file: string, what: string): Promise<UserModule> {
	const path = resolve(file);
	if (!existsSync(path)) throw new UsageError(`Expected a ${what} in \`${file}\`: there is no such file`);
	try {
		return await loadForClients(() => importAny(path));
	} catch (error) {
		throw new UsageError(`Cannot load the ${what} ${file}: ${error instanceof Error ? error.message : error}`, {
			cause: error,
		});
	}
}

const importBeside = '__faultline_import';

interface Module {
	readonly default?: unknown;
}

/**
 * Imports the module as an ES module, even if its package is CommonJS, which could not import ES-only packages. The
 * bundle is written beside the module, because Node resolves packages from there.
 */
async function importAny(path: string): Promise<UserModule> {
	// Errors then name the user's file and line instead of those of the bundle.
	process.setSourceMapsEnabled(true);
	return importBundle(path, await bundleUserCode(path));
}

/** A module that cannot be a script is imported again under a new name. */
async function importBundle(path: string, code: string, mayBeScript = true): Promise<UserModule> {
	const importAgain = async (): Promise<unknown> => (await importBundle(path, code, false)).exported;
	const temporary = join(dirname(path), `.${basename(path)}.${randomUUID().slice(0, 8)}.mjs`);
	try {
		writeFileSync(temporary, `${code}\nexport const ${importBeside} = (specifier) => import(specifier);`);
	} catch {
		return { exported: unwrapDefault(await importInPlace(path)), reload: importAgain };
	}
	try {
		const module = await import(pathToFileURL(temporary).href);
		const reload = mayBeScript ? await reloaderOf(temporary, module[importBeside]) : undefined;
		return { exported: unwrapDefault(module), reload: reload ? async () => unwrapDefault(reload()) : importAgain };
	} finally {
		rmSync(temporary, { force: true });
	}
}

/** Fallback for a folder that is not writable. */
async function importInPlace(path: string): Promise<Module> {
	const { tsImport } = await import('tsx/esm/api');
	return tsImport(pathToFileURL(path).href, import.meta.url);
}

/** The default export of a module that was compiled to CommonJS is one level deeper. */
function unwrapDefault(module: Module): unknown {
	const { default: exported } = module;
	const isWrapped =
		typeof exported === 'object' && exported !== null && '__esModule' in exported && 'default' in exported;
	return isWrapped ? exported.default : exported;
}
