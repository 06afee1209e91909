import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { basename, dirname, join, parse, resolve } from 'node:path';
import { isFile, statusOf } from '../../../runtimes/shared/host/status-of.ts';

/** Longer text files are data, not programs. */
const textBytesMax = 1 << 18;
/** A word with a path or an extension: `lib/store`, `./schema.sql`, `$folder/build/node`. */
const paths = /[\w@+-]*[./][\w@+./-]*/g;
/** Longer words are data. */
const wordLengthMax = 200;
/** The rest of a line that imports by name: `import store`, `from .lib import store`, `require_relative "store"`. */
const imports = /^[ \t]*(?:import|from|require\w*|use|load|source|include)\b(.*)$/gm;
const documents = /\.(md|txt|log)$/;

/**
 * Returns the files and all files that they mention, directly or transitively: modules beside a script, the program
 * that a wrapper starts, the configuration that a definition reads. Binary files are not scanned.
 *
 * This works in every language, because it only checks which words are names of neighboring files. It may include
 * unneeded files.
 *
 * @param isOwn whether a named file belongs to the program
 */
export function withNamedFiles(
	files: Iterable<string>,
	isOwn: (file: string) => boolean = () => true,
): readonly string[] {
	const found = new Set<string>();
	const add = (file: string): void => {
		if (found.has(file)) return;
		found.add(file);
		for (const named of namedBy(file)) if (isOwn(named)) add(named);
	};
	for (const file of files) add(resolve(file));
	return [...found];
}

function namedBy(file: string): readonly string[] {
	const text = textOf(file);
	const folders = [...new Set([dirname(file), process.cwd()])];
	const words = [...text.matchAll(paths)].filter(([word]) => word.length <= wordLengthMax);
	const named = new Set(words.map(([word]) => word.replace(/^\/+/, '')));
	const byPath = [...named].flatMap((word) => folders.map((folder) => join(folder, word)).filter(isProgramFile));
	const byName = [...text.matchAll(imports)].flatMap(([, rest = '']) => importedBy(rest, dirname(file)));
	return [...byPath, ...byName];
}

/** Each word is a path, a module, or a part of the first module: `../lib/store`, `lib.store`, `lib import store`. */
function importedBy(line: string, folder: string): readonly string[] {
	const words = (line.match(/[\w.:/-]+/g) ?? []).filter(({ length }) => length <= wordLengthMax);
	const modules = words.map((word) => word.split(/[.:/]+/).join('/'));
	const parts = modules.slice(1).map((word) => join(modules[0]!, word));
	return [...new Set([...words, ...modules, ...parts])].flatMap((word) => modulesAt(join(folder, word)));
}

/** Files with this name and any extension, or the files of the package in this folder. */
function modulesAt(path: string): readonly string[] {
	const own = filesIn(dirname(path)).filter((file) => parse(file).name === basename(path));
	const entries = filesIn(path).filter((file) => /^(__init__|index|mod|init)\./.test(basename(file)));
	return [...own, ...entries].filter(isProgramFile);
}

function filesIn(folder: string): readonly string[] {
	try {
		return readdirSync(folder).map((name) => join(folder, name));
	} catch {
		return [];
	}
}

function isProgramFile(path: string): boolean {
	if (documents.test(path) || /[\\/]node_modules[\\/]/.test(path)) return false;
	return isFile(path);
}

/** Empty for binary files. */
function textOf(file: string): string {
	const size = statusOf(file)?.size ?? 0;
	if (size === 0 || size > textBytesMax) return '';
	const bytes = Buffer.alloc(size);
	const descriptor = openSync(file, 'r');
	try {
		readSync(descriptor, bytes);
	} finally {
		closeSync(descriptor);
	}
	return bytes.includes(0) ? '' : bytes.toString();
}
