import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';
import { expect, it } from 'vitest';

/** The folders of the harness from the bottom up. Each may import those before it. */
const layers = [
	'model',
	'wire',
	'generator',
	'histories',
	'runtimes',
	'explain',
	'controller',
	'options',
	'campaign',
	'cli',
].map((name) => `harness/${name}`);
const upwards = `Imports go down: ${layers.toReversed().join(', ')}. Take systems, nemeses, checkers and reports from the Registry that is passed in.`;

/** What each folder may import, beside itself. */
const walls: readonly (readonly [folder: string, allowed: readonly string[], remedy: string])[] = [
	[
		'systems',
		['harness/model', 'harness/generator', 'node:crypto'],
		'A system has no I/O of its own and knows no other part.',
	],
	['nemeses', ['harness/model'], 'A nemesis chooses a fault and does nothing itself.'],
	['checkers', ['harness/model', 'node:'], 'A checker turns a history into a verdict.'],
	['reports', ['harness/model', 'harness/wire', 'node:'], 'A report turns a verdict and a history into a page.'],
	['harness/histories', ['harness/model', 'node:'], 'A reader of histories needs only the model.'],
	['harness/runtimes', ['harness/model', 'node:'], 'A runtime knows nothing of tests.'],
	...layers.map((layer, index) => [layer, [...layers.slice(0, index), 'node:'], upwards] as const),
];

/** Tests and their helpers may import anything. */
const isTest = (file: string): boolean => /\.(test|contract|bench)\.tsx?$|\/(testing|fixtures|contract)\//.test(file);

type Graph = ReadonlyMap<string, readonly string[]>;

const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard', '*.ts', '*.tsx'], { encoding: 'utf8' })
	.split('\n')
	.filter((file) => file !== '' && existsSync(file));
const graph: Graph = new Map(files.map((file) => [file, importsOf(file)]));

/** Types count as well. Packages are left out. */
function importsOf(file: string): readonly string[] {
	const statements = /^(?:import|export)\b[^;]*?from '([^']+)'|^import '([^']+)'|\bimport\('([^']+)'\)/gm;
	const names = [...readFileSync(file, 'utf8').matchAll(statements)].map(
		(match) => match[1] ?? match[2] ?? match[3] ?? '',
	);
	return names
		.filter((name) => /^(\.|node:)/.test(name))
		.map((name) => (name.startsWith('.') ? normalize(join(dirname(file), name)) : name));
}

/** The vertices that lie on a cycle. */
function verticesOnCycles(edges: Graph): readonly string[] {
	return [...edges.keys()].filter((start) => {
		const reached = new Set(edges.get(start));
		for (const vertex of reached) for (const next of edges.get(vertex) ?? []) reached.add(next);
		return reached.has(start);
	});
}

/** Lifts each import to the two siblings, folders or files, that contain its ends: `a/b/x.ts` to `a/c/y.ts` becomes `a/b` to `a/c`. */
function betweenSiblings(imports: Graph): Graph {
	const lifted = new Map<string, string[]>();
	for (const [file, targets] of imports) {
		for (const target of targets.filter((path) => path !== file && !path.startsWith('node:'))) {
			const from = file.split('/');
			const to = target.split('/');
			const depth = from.findIndex((name, index) => name !== to[index]) + 1;
			const source = from.slice(0, depth).join('/');
			lifted.set(source, [...new Set([...(lifted.get(source) ?? []), to.slice(0, depth).join('/')])]);
		}
	}
	return lifted;
}

it('finds imports', () => {
	expect(files.length).toBeGreaterThan(1000);
	expect(graph.get('registry.ts')).toContain('checkers/index.ts');
});

it.each(walls)('%s imports only %j', (folder, allowed, remedy) => {
	const inside = files.filter((file) => file.startsWith(`${folder}/`) && !isTest(file));
	const isAllowed = (path: string) =>
		path.startsWith(`${folder}/`) ||
		allowed.includes(path) ||
		allowed.some((one) => path.startsWith(one.endsWith(':') ? one : `${one}/`));
	const wrong = inside.flatMap((file) =>
		(graph.get(file) ?? []).filter((path) => !isAllowed(path)).map((path) => `${file} imports ${path}`),
	);
	expect(inside.length).toBeGreaterThan(0);
	expect(wrong, remedy).toEqual([]);
});

it('no files import each other, not even their types', () => {
	expect(verticesOnCycles(graph)).toEqual([]);
});

it('no folders import each other, at any depth', () => {
	const product = new Map([...graph].filter(([file]) => !isTest(file)));
	expect(verticesOnCycles(betweenSiblings(product))).toEqual([]);
});

it('finds folders that import each other although no files do', () => {
	const imports = new Map([
		['top/a/one.ts', ['top/b/deep/two.ts']],
		['top/b/three.ts', ['top/a/four.ts', 'top/c/five.ts']],
	]);
	expect(verticesOnCycles(imports)).toEqual([]);
	expect(verticesOnCycles(betweenSiblings(imports))).toEqual(['top/a', 'top/b']);
});

it('the diagram of docs/architecture.md has every folder', () => {
	const [, diagram = ''] = readFileSync('docs/architecture.md', 'utf8').split('```');
	const expanded = /^(\.|harness(\/(controller|campaign|runtimes(\/(simulation|shared))?))?|systems|tools)$/;
	const folders = new Set(files.filter((file) => !isTest(file)).flatMap(foldersAbove));
	const wanted = [...folders].filter((folder) => expanded.test(dirname(folder)));
	expect(wanted).toContain('harness/runtimes/simulation/linux');
	expect(wanted.filter((folder) => !diagram.includes(`${basename(folder)}/`))).toEqual([]);
});

function foldersAbove(path: string): readonly string[] {
	return path.includes('/') ? [dirname(path), ...foldersAbove(dirname(path))] : [];
}
