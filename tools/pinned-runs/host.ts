import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import type { Obstacles } from './pin.ts';

/**
 * The Debian packages and the toolchains with which the hashes were recorded. Another build of a program or of the C library may make other
 * syscalls. To record the hashes on another host, change these versions and update the snapshots, in a commit of its own.
 */
const recordedWith = {
	libc6: '2.36-9+deb12u14',
	'libstdc++': 'libstdc++.so.6.0.36',
	'gcc-12': '12.2.0-14+deb12u1',
	'python3.11-minimal': '3.11.2-6+deb12u9',
	dash: '0.5.12-2',
	coreutils: '9.1-1',
	'redis-server': '5:7.0.15-1~deb12u10',
	node: 'v26.15.1',
	go: 'go1.27.5',
};

/** For runs of Linux programs that need these commands. Hashes are compared if the C library and these packages are as recorded. */
export function obstaclesTo(commands: readonly string[], packages: readonly (keyof typeof recordedWith)[]): Obstacles {
	const missing = commands.find((command) => spawnSync('sh', ['-c', `command -v ${command}`]).status !== 0);
	const whyNoRuns = whyNoLinuxSimulation() ?? (missing && `there is no ${missing}`);
	const other = (['libc6', ...packages] as const).find((name) => versionOf(name) !== recordedWith[name]);
	return {
		whyNoRuns: process.env['FAULTLINE_REQUIRE_LANGUAGES'] === '1' ? undefined : whyNoRuns,
		whyNoHashes: other && `they need ${other} ${recordedWith[other]}, and the host has ${versionOf(other) || 'none'}`,
	};
}

function versionOf(name: string): string {
	if (name === 'node') return process.version;
	if (name === 'libstdc++') return loadedLibrary('libstdc++.so.6');
	const [command, ...args] = name === 'go' ? ['go', 'env', 'GOVERSION'] : ['dpkg-query', '--show', name];
	return spawnSync(command, args, { encoding: 'utf8' }).stdout?.trim().split('\t').at(-1) ?? '';
}

/** The file name of the library that programs get. A newer GCC may have installed its own before that of the package. */
function loadedLibrary(name: string): string {
	const lines = spawnSync('/sbin/ldconfig', ['--print-cache'], { encoding: 'utf8' }).stdout?.split('\n') ?? [];
	const path = lines.find((line) => line.trim().startsWith(`${name} `))?.split(' => ')[1];
	return path === undefined ? '' : basename(realpathSync(path));
}

/** Compiles C files of the repository before the tests. Returns a function that gives the path of a program by its name. */
export function useCompiled<Name extends string>(sources: Readonly<Record<Name, string>>): (name: Name) => string {
	// The simulation hides `/tmp`.
	const folder = `/var/tmp/faultline-pinned-${randomUUID()}`;
	beforeAll(() => {
		mkdirSync(folder);
		for (const [name, source] of Object.entries<string>(sources))
			execFileSync('gcc-12', ['-o', join(folder, name), pathOf(source)]);
	});
	afterAll(() => rmSync(folder, { recursive: true }));
	return (name) => join(folder, name);
}

/**
 * Runs the tests of a file in a folder with these files, whose path is the same in every checkout: the trace of a program
 * without a `dataFolder` contains its working directory. Programs change only a copy, so the folder stays for other test runs.
 */
export function useWorkingDirectory(name: string, files: Readonly<Record<string, string>> = {}): void {
	const before = process.cwd();
	const folder = `/var/tmp/faultline-pinned-runs/${name}`;
	beforeAll(() => {
		mkdirSync(folder, { recursive: true });
		process.chdir(folder);
		for (const [file, text] of Object.entries(files)) if (!existsSync(file)) writeFileSync(file, text);
	});
	afterAll(() => process.chdir(before));
}

/** The absolute path of a file of the repository. */
export function pathOf(file: string): string {
	return join(import.meta.dirname, '../..', file);
}
