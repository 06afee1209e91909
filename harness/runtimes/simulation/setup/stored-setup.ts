import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DiskCache } from '../../shared/host/disk-cache.ts';
import { versionOf } from '../../shared/host/hashes.ts';
import { pathLinks } from '../linux/machine/path-links.ts';
import type { SetupCommand, SetupResult } from './run-setup.ts';

interface Stored {
	readonly setup: SetupResult;
	/** The versions of the files that it used, in the same order. */
	readonly versions: readonly string[];
}

/** The parts of Faultline that affect the result of a setup. */
const decisive = [
	'harness/runtimes/shared/linux-abi',
	'harness/runtimes/simulation/linux',
	'harness/runtimes/simulation/os',
	'harness/runtimes/simulation/setup',
];
const isCode = /(?<!\.d|\.test)\.[jt]s$/;

/** The cached result of the setup command. Runs the command if there is none, or if a file that it used has changed. */
export async function storedSetup(command: SetupCommand, make: () => Promise<SetupResult>): Promise<SetupResult> {
	const kept = new DiskCache<Stored>('setups');
	const key = keyOf(command);
	const before = kept.read(key);
	if (before !== undefined && isCurrent(before)) return before.setup;
	const setup = await make();
	kept.write(key, { setup, versions: setup.usedFiles.map((file) => versionOf(file)) });
	return setup;
}

function isCurrent({ setup, versions }: Stored): boolean {
	return setup.usedFiles.every((file, i) => versionOf(file) === versions[i]);
}

function keyOf(command: SetupCommand): string {
	code ??= hashOfCode();
	// A different PATH may select different builds, although no file has changed.
	const builds = pathLinks().map(({ target }) => target);
	return createHash('sha256')
		.update(JSON.stringify([command, builds]))
		.update(code)
		.digest('hex')
		.slice(0, 32);
}

let code: string | undefined;

/** A different version of the simulation may produce different files. */
function hashOfCode(): string {
	const hash = createHash('sha256');
	const root = rootOfCode(dirname(fileURLToPath(import.meta.url)));
	for (const part of decisive) {
		const folder = join(root, part);
		const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => isCode.test(file));
		for (const file of files.sort()) hash.update(file).update(readFileSync(join(folder, file)));
	}
	return hash.digest('hex');
}

/** Bundled programs are in the built package, which also has each module in a separate file. */
function rootOfCode(folder: string): string {
	if (decisive.every((part) => existsSync(join(folder, part)))) return folder;
	if (dirname(folder) === folder)
		throw new Error('The Faultline installation is incomplete: its simulation is missing. Install it again');
	return rootOfCode(dirname(folder));
}
