import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../../../model/index.ts';
import { writeAtomically } from './cache.ts';
import type { GoSourceEdit, LibraryChanges } from './edits.ts';

/** The installed toolchain. */
export interface GoInstallation {
	readonly root: string;
	/** As `go env GOVERSION` prints it: `go1.26.8`. */
	readonly version: string;
}

/** Replaced and added files by their paths: the content of a file for `go build -overlay`. */
export type Overlay = Readonly<Record<string, string>>;

/**
 * Patches copies of files of the installed standard library. The installation stays as it is, and
 * nothing of Go is shipped. Throws a `UsageError` that names the first text which this version of Go lacks.
 *
 * @param folder for the changed files, in a folder of its own for each set of changes
 */
export function standardLibraryOverlay(
	{ root, version }: GoInstallation,
	changes: readonly LibraryChanges[],
	folder: string,
): Overlay {
	const source = (file: string): string => join(root, 'src', file);
	const texts = new Map(changes.flatMap(({ additions }) => Object.entries(additions)));
	const edits = changes.flatMap((change) => change.edits);
	const ownFolder = join(folder, changes.map(({ name }) => name).join('+'));
	for (const edit of edits) {
		const text = texts.get(edit.file) ?? readSource(source(edit.file), edit.file, version);
		texts.set(edit.file, apply(edit, text, version));
	}
	const entries = [...texts].map(([file, text]) => {
		const copy = join(ownFolder, file.replaceAll('/', '_'));
		writeAtomically(copy, text);
		return [source(file), copy];
	});
	return Object.fromEntries(entries);
}

function apply({ file, anchor, replacement }: GoSourceEdit, text: string, version: string): string {
	const count = text.split(anchor).length - 1;
	if (count !== 1) throw unsupported(version, `\`${file}\` contains \`${anchor.trim()}\` ${count} times, not once`);
	return text.replace(anchor, () => replacement);
}

function readSource(path: string, file: string, version: string): string {
	try {
		return readFileSync(path, 'utf8');
	} catch {
		throw unsupported(version, `there is no \`${file}\``);
	}
}

function unsupported(version: string, what: string): UsageError {
	return new UsageError(
		`Programs that use signals or their process id compile with Go 1.22 to 1.27, and this is ${version}: ${what}. Set GOTOOLCHAIN=go1.27.0 to use another version`,
	);
}
