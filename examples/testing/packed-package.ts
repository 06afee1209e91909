import { cpSync, existsSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import ts from 'typescript';

export const checkout: string = fileURLToPath(new URL('../..', import.meta.url));

export interface Packed {
	readonly filename: string;
	readonly files: readonly { readonly path: string }[];
}

/** The build keeps these files if their sources are the same. */
const generated = ['checkers/linearizability/kernel/kernel.generated.ts', 'reports/html/page.generated.ts'];

const changedAt = (file: string): number => statSync(join(checkout, file), { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Packs a copy, so that concurrent tests keep the checkout's `dist`. If that is outdated, `prepare` builds the copy, as for `npm publish`. */
export async function pack(folder: string): Promise<Packed> {
	const copy = join(folder, 'copy');
	const { stdout: listed } = await execa('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
		cwd: checkout,
	});
	const files = listed.split('\0').filter((name) => name !== '');
	for (const file of files) cpSync(join(checkout, file), join(copy, file));
	for (const file of generated) cpSync(join(checkout, file), join(copy, file));
	symlinkSync(join(checkout, 'node_modules'), join(copy, 'node_modules'));
	const builtAt = changedAt('dist/bin/faultline.js');
	const isBuilt = files.every((name) => changedAt(name) < builtAt);
	if (isBuilt) cpSync(join(checkout, 'dist'), join(copy, 'dist'), { recursive: true });
	const { stdout } = await execa(
		'npm',
		['pack', '--json', `--ignore-scripts=${isBuilt}`, '--pack-destination', folder],
		{ cwd: copy },
	);
	return (JSON.parse(stdout) as [Packed])[0];
}

/** Skips the scripts of dependencies, which compile optional addons. The test of docs/getting-started.md runs them. */
export async function install(project: string, ...packages: readonly string[]): Promise<void> {
	const options = ['--no-audit', '--no-fund', '--prefer-offline'];
	await execa('npm', ['install', '--ignore-scripts', ...options, ...packages], { cwd: project });
}

/** The imports in an installed package, also dynamic ones, that lead neither to a file of it nor to a declared dependency. */
export function brokenImports(installed: string): readonly string[] {
	const manifest = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'));
	const declared = {
		faultline: '',
		...manifest.dependencies,
		...manifest.optionalDependencies,
		...manifest.peerDependencies,
	};
	/** An example may be a project with its own dependencies. */
	const declaredFor = (file: string): object => {
		const own = join(installed, dirname(file), 'package.json');
		return { ...declared, ...(existsSync(own) && JSON.parse(readFileSync(own, 'utf8')).dependencies) };
	};
	const isThere = (file: string, name: string): boolean =>
		name.startsWith('.')
			? existsSync(join(installed, dirname(file), name))
			: isBuiltin(name) || (/^(@[^/]+\/)?[^/]+/.exec(name)?.[0] as string) in declaredFor(file);
	const modules = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((file) =>
		/^(dist\/.*\.js|examples\/.*\.ts)$/.test(file),
	);
	return modules.flatMap((file) =>
		importsIn(file, readFileSync(join(installed, file), 'utf8')).flatMap((name) =>
			isThere(file, name) ? [] : `${file} → ${name}`,
		),
	);
}

function importsIn(file: string, text: string): readonly string[] {
	const names: string[] = [];
	const visit = (node: ts.Node): void => {
		const isDynamic = ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword;
		const isStatic = ts.isImportDeclaration(node) || ts.isExportDeclaration(node);
		const name = isDynamic ? node.arguments[0] : isStatic ? node.moduleSpecifier : undefined;
		if (name !== undefined && ts.isStringLiteralLike(name)) names.push(name.text);
		ts.forEachChild(node, visit);
	};
	visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest));
	return names;
}
