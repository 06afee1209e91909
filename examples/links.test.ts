import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const checkout = fileURLToPath(new URL('..', import.meta.url));

it('every link of a document in the repository leads to a file of the repository', () => {
	const files = run('git', 'ls-files', '--cached', '--others', '--exclude-standard').trim().split('\n');
	expect(documentsOf(files).length).toBeGreaterThan(40);
	expect(deadLinks(files)).toEqual([]);
});

it('every link of a document in the npm package leads to a file of the package, or to sources', () => {
	const [{ files }] = JSON.parse(run('npm', 'pack', '--dry-run', '--json', '--ignore-scripts'));
	const paths = (files as readonly { readonly path: string }[]).map(({ path }) => path);
	expect(documentsOf(paths)).toContain('README.md');
	expect(deadLinks(paths).filter((link) => !isOnlyInRepository(link))).toEqual([]);
});

it('a dead link is found', () => {
	expect(linksOf('docs/a.md', '[a](../b.md#part), [c](https://c.d/e) and ![f](f.png "title") [g](#h)')).toEqual([
		'b.md',
		'docs/f.png',
	]);
});

/** Sources, tests, benchmarks and pictures are not published. */
function isOnlyInRepository(link: string): boolean {
	return /\.test\.ts$|\/testing\/|→ (bench|docs\/images)\/|→ (checkers|harness|nemeses|systems)\/(?!.*\.md$)/.test(
		link,
	);
}

function documentsOf(files: readonly string[]): readonly string[] {
	return files.filter((file) => file.endsWith('.md'));
}

/** Links to files and folders that are not among `files`, as `document → target`. */
function deadLinks(files: readonly string[]): readonly string[] {
	const targets = new Set(files.flatMap((file) => [file, ...foldersOf(file)]));
	return documentsOf(files).flatMap((document) =>
		linksOf(document, readFileSync(`${checkout}${document}`, 'utf8'))
			.filter((target) => !targets.has(target))
			.map((target) => `${document} → ${target}`),
	);
}

/** The targets of relative links, as paths from the root. */
function linksOf(document: string, markdown: string): readonly string[] {
	const links = [...markdown.matchAll(/\]\(([^)\s#]+)[^)]*\)/g)].map(([, link]) => link as string);
	return links
		.filter((link) => !/^[a-z]+:/.test(link))
		.map((link) => posix.join(posix.dirname(document), link).replace(/\/$/, ''));
}

function foldersOf(file: string): readonly string[] {
	const parts = file.split('/').slice(0, -1);
	return parts.map((_, i) => parts.slice(0, i + 1).join('/'));
}

function run(command: string, ...args: readonly string[]): string {
	return execFileSync(command, args, { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
}
