// Hooks of Node's module loader. Tests import the sources as native modules, because Vite's module runner turns each call of an
// imported function into a lookup, and transforms all sources again in each run.
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const root = new URL('../../../', import.meta.url).href;
const cache = fileURLToPath(`${root}node_modules/.cache/faultline/sources/`);
const { paths } = JSON.parse(readFileSync(new URL('tsconfig.json', root), 'utf8')).compilerOptions;
const options = {
	format: 'esm',
	target: 'node20',
	jsx: 'automatic',
	jsxImportSource: 'preact',
	sourcemap: 'inline',
	sourcesContent: false,
};

const isSource = (url) => url.startsWith(root) && /\.tsx?$/.test(url) && !url.includes('/node_modules/');

/** Examples import the package by its name, as users do. They get the sources, not the build. */
export function resolve(specifier, context, next) {
	// Node's resolver would look at the file system for each of thousands of imports.
	if (/^\.\.?\/.*\.tsx?$/.test(specifier) && isSource(context.parentURL ?? ''))
		return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
	if (!/^faultline(\/|$)/.test(specifier) || !isSource(context.parentURL ?? '')) return next(specifier, context);
	const [path] = paths[specifier] ?? [paths['faultline/*'][0].replace('*', specifier.slice('faultline/'.length))];
	return next(new URL(path, root).href, context);
}

export function load(url, context, next) {
	if (!isSource(url)) return next(url, context);
	return { format: 'module', shortCircuit: true, source: compiled(fileURLToPath(url)) };
}

function compiled(file) {
	const text = readFileSync(file, 'utf8');
	const all = { ...options, loader: file.endsWith('x') ? 'tsx' : 'ts', sourcefile: file };
	const cached =
		cache +
		createHash('sha256')
			.update(JSON.stringify([all, text]))
			.digest('hex');
	try {
		return readFileSync(cached, 'utf8');
	} catch {
		const { code } = createRequire(import.meta.url)('esbuild').transformSync(text, all);
		store(cached, code);
		return code;
	}
}

function store(file, code) {
	// Other workers may read the file meanwhile.
	const temporary = cache + randomUUID();
	try {
		mkdirSync(cache, { recursive: true });
		writeFileSync(temporary, code);
		renameSync(temporary, file);
	} catch (error) {
		// Some tests run as another user.
		if (error.code !== 'EACCES') throw error;
	}
}
