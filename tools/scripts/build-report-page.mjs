/**
 * Builds the page of a run's report (Preact, reports/html/page) into one self-contained HTML file, and writes that as a
 * TypeScript module, so that tests, development and the bundled distribution load it in the same way: by importing it.
 *
 * The module contains the hash of its sources. It is built only if they have changed.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deflateSync } from 'node:zlib';

const root = fileURLToPath(new URL('../..', import.meta.url));
const pageFolder = join(root, 'reports/html/page');
export const pageModule = join(root, 'reports/html/page.generated.ts');

/** The scripts of pages that `renderPage` writes. Each is in a folder `browser`, which is type-checked with the report's page. */
const scripts = { filterRuns: 'reports/campaign/page/browser/filter-runs.ts' };

/** The page's imports from outside its folder. */
const sharedSources = [
	'harness/model/client/change-pattern.ts',
	'harness/model/node/message.ts',
	'harness/model/support/words.ts',
	'harness/wire/route.ts',
	...readdirSync(join(root, 'harness/model/secrets')).map((name) => `harness/model/secrets/${name}`),
	'reports/html/timeline-data.ts',
	'reports/text/format.ts',
	'reports/text/format-value.ts',
	'reports/text/operation-label.ts',
	'reports/page/text.tsx',
	'reports/text/transaction-label.ts',
	...Object.values(scripts),
	'reports/html/report-data.ts',
	...readdirSync(join(root, 'reports/html/trace')).map((name) => `reports/html/trace/${name}`),
	'tools/scripts/build-report-page.mjs',
];
const libraries = ['preact', 'uplot', 'vite', 'vite-plugin-singlefile'];

/** Writes the module if its sources have changed. Returns whether it did. */
export async function buildReportPage(outFile = pageModule) {
	const hash = hashOfSources();
	if (hashIn(outFile) === hash) return false;
	const page = withContentSecurityPolicy(await bundle());
	const temporary = `${outFile}.${process.pid}.tmp`;
	writeFileSync(temporary, moduleText(hash, page, await bundleScripts()));
	// Renamed into place, so that concurrent builds never read half a module.
	renameSync(temporary, outFile);
	return true;
}

function hashOfSources() {
	const hash = createHash('sha256');
	for (const name of libraries) {
		const { version } = JSON.parse(readFileSync(join(root, 'node_modules', name, 'package.json'), 'utf8'));
		hash.update(`${name}@${version}\0`);
	}
	const own = readdirSync(pageFolder, { recursive: true })
		.filter((name) => name.includes('.'))
		.sort()
		.map((name) => `reports/html/page/${name}`);
	for (const name of [...own, ...sharedSources]) hash.update(`${name}\0${readFileSync(join(root, name), 'utf8')}\0`);
	return hash.digest('hex').slice(0, 32);
}

function hashIn(file) {
	try {
		return /sourceHash = '([0-9a-f]+)'/.exec(readFileSync(file, 'utf8').slice(0, 1000))?.[1];
	} catch (error) {
		if (error.code === 'ENOENT') return undefined;
		throw error;
	}
}

async function bundle() {
	const [{ build }, { viteSingleFile }] = await Promise.all([import('vite'), import('vite-plugin-singlefile')]);
	const { output } = await build({
		root: pageFolder,
		configFile: false,
		logLevel: 'error',
		plugins: [viteSingleFile()],
		// Vitest sets NODE_ENV, which would select a larger development build.
		oxc: { jsx: { runtime: 'automatic', importSource: 'preact', development: false } },
		build: { write: false, modulePreload: false, reportCompressedSize: false, target: 'es2022' },
	});
	const page = output.find(({ fileName }) => fileName === 'index.html');
	if (page === undefined || output.length !== 1) {
		throw new Error(
			`Expected the report page to be one file, got ${output.map(({ fileName }) => fileName).join(', ')}`,
		);
	}
	return String(page.source);
}

async function bundleScripts() {
	const { buildSync } = await import('esbuild');
	const options = { absWorkingDir: root, bundle: true, minify: true, write: false, target: 'es2022' };
	const textOf = (file) => buildSync({ ...options, entryPoints: [file] }).outputFiles[0].text;
	return Object.fromEntries(Object.entries(scripts).map(([name, file]) => [name, textOf(file)]));
}

/**
 * The page loads nothing, and runs only its own scripts and styles, identified by their hashes. So data of a run that escapes its
 * quoting still cannot run as a script.
 */
function withContentSecurityPolicy(page) {
	const policy = [
		"default-src 'none'",
		`script-src ${hashesOf(page, 'script')}`,
		`style-src ${hashesOf(page, 'style')}`,
		'img-src data:',
		"base-uri 'none'",
		"form-action 'none'",
	].join('; ');
	const anchor = '<meta charset="utf-8" />';
	if (!page.includes(anchor)) throw new Error(`Expected the report page to contain ${anchor}`);
	return page.replace(anchor, () => `${anchor}\n\t\t<meta http-equiv="Content-Security-Policy" content="${policy}" />`);
}

function hashesOf(page, element) {
	const contents = [...page.matchAll(new RegExp(`<${element}\\b[^>]*>([\\s\\S]*?)</${element}>`, 'g'))];
	if (contents.length === 0) throw new Error(`Expected the report page to have an inline <${element}>`);
	return contents.map(([, text]) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`).join(' ');
}

function moduleText(hash, page, scripts) {
	return `// Generated by tools/scripts/build-report-page.mjs from reports/html/page. Do not edit or commit.
export const sourceHash = '${hash}';
/** HTML, compressed by deflate, in base64. */
export const packedPage: string =
	'${deflateSync(page, { level: 9 }).toString('base64')}';
/** The scripts of other pages. */
export const scripts: Readonly<Record<${Object.keys(scripts)
		.map((name) => `'${name}'`)
		.join(' | ')}, string>> = ${JSON.stringify(scripts)};
`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
	const written = await buildReportPage();
	console.log(written ? `Wrote ${pageModule}` : `Up to date: ${pageModule}`);
}
