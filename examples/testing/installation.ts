import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { inject } from 'vitest';
import { checkout, install, pack } from './packed-package.ts';

/** The packed package, installed in a copy of `examples/own-project` outside this repository. */
export interface Installation {
	readonly project: string;
	readonly archive: string;
	/** The paths in the archive. */
	readonly files: readonly string[];
}

/** Whether tests can install packages. If they must, a missing registry is an error. */
export const hasRegistry: boolean =
	process.env['FAULTLINE_REQUIRE_REGISTRY'] === '1' ||
	(await execa('npm', ['ping'], { reject: false, timeout: 30_000 })).exitCode === 0;
if (!hasRegistry) console.log("npm's registry cannot be reached here: the tests of the packed package are skipped");

/** A project with nothing but the package. */
export function bareInstallation(): Promise<Installation> {
	return oncePerTestRun('bare', async (folder) => {
		const { filename, files } = await pack(folder);
		const project = copyOwnProject(folder);
		const archive = join(folder, filename);
		await install(project, archive, '@types/node@20');
		return { project, archive, files: files.map(({ path }) => path) };
	});
}

/** A project that also has what the docs tell their readers to install, in the versions that the other tests use. */
export function readersInstallation(): Promise<Installation> {
	return oncePerTestRun('reader', async (folder) => {
		const bare = await bareInstallation();
		const project = copyOwnProject(folder);
		const installed = ['node_modules', 'package.json', 'package-lock.json'];
		await execa('cp', ['-a', ...installed, project], { cwd: bare.project });
		await execa('cp', [bare.archive, folder]);
		const { devDependencies } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
		await install(
			project,
			...['vitest', 'ioredis', 'pg', 'bullmq', 'nats', 'mysql2', 'amqplib'].map(
				(name) => `${name}@${devDependencies[name]}`,
			),
		);
		return { ...bare, project };
	});
}

function copyOwnProject(folder: string): string {
	const project = join(folder, 'own-project');
	cpSync(join(checkout, 'examples/own-project'), project, { recursive: true });
	return project;
}

/** The first worker that asks creates the installation in a new folder. The others wait for its result. */
async function oncePerTestRun(name: string, create: (folder: string) => Promise<Installation>): Promise<Installation> {
	const folder = join(inject('scratch'), name);
	const file = join(folder, 'result.json');
	const isFirst = mkdirSync(folder, { recursive: true }) !== undefined;
	if (isFirst) {
		const created = await create(folder).catch((error: Error) => ({ error: error.message }));
		writeFileSync(`${file}.tmp`, JSON.stringify(created));
		renameSync(`${file}.tmp`, file);
	}
	while (!existsSync(file)) await sleep(200);
	const result: Installation | { readonly error: string } = JSON.parse(readFileSync(file, 'utf8'));
	if ('error' in result) throw new Error(result.error);
	return result;
}
