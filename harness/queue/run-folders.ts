import { rmSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import type { ExecutedRun } from '../campaign/run-planned.ts';
import { makeOwnFolder, pointLatest } from '../controller/store/run-folder.ts';
import { entryOf, filesBelow, pack, unpack } from './archive.ts';
import type { RunResult } from './protocol.ts';

/**
 * Prepares a run for its way to the coordinator, and removes its folder.
 *
 * @param root the folder of the unpacked bundle. Without it, each path is the coordinator's
 */
export function exportRun(number: number, executed: ExecutedRun, root: string): RunResult {
	const run = replacing(executed, root, '');
	const { directory } = executed;
	if (directory === null) return { number, run };
	const entries = filesBelow(directory).map((file) => {
		const entry = entryOf(file, relative(directory, file));
		const namesPaths = /\.(json|html)$/.test(file);
		return namesPaths ? { ...entry, content: Buffer.from(entry.content.toString().replaceAll(root, '')) } : entry;
	});
	rmSync(directory, { recursive: true });
	return { number, run, folder: pack(entries) };
}

/** Stores the folder of a run in `out`. */
export function importRun({ run, folder }: RunResult, out: string): ExecutedRun {
	if (folder === undefined || run.directory === null) return run;
	const directory = makeOwnFolder(resolve(out, basename(run.directory)));
	unpack(folder, directory);
	pointLatest(directory);
	return replacing(run, run.directory, directory);
}

function replacing(run: ExecutedRun, path: string, by: string): ExecutedRun {
	const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);
	return JSON.parse(JSON.stringify(run).replaceAll(inJson(path), () => inJson(by)));
}
