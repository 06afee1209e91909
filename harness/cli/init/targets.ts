import { existsSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { type SystemChoice, served } from '../../model/index.ts';
import { chooseSystem } from '../arguments/program-name.ts';
import type { Output } from '../print/output.ts';
import { findCompose } from '../run/project/find-compose.ts';
import { findStart } from '../run/start/find-start.ts';
import { describeStart, type FoundStart } from '../run/start/found-start.ts';
import { dependencySteps } from './dependencies.ts';
import { manifestIn } from './repository.ts';

/** A service or a Compose project that a campaign can test. */
export interface InitTarget {
	/** Relative to the current folder; `.` for the folder itself. */
	readonly folder: string;
	/** A human-readable description of what was found. */
	readonly found: string;
	/** The server in the config; none for a Compose project. */
	readonly system?: SystemChoice;
	/** The argument of `faultline campaign`, if the config does not name the system. */
	readonly argument?: string;
	/** The commands with which CI prepares the service. */
	readonly setup: readonly string[];
}

/** Folders that never contain services. */
const skipped = /^(\.|(node_modules|vendor|venv|target|build|dist|runs|docs?|tests?|examples?)$)/;
/** Deep enough for `services/orders`. */
const depthMax = 2;

/** The target in the current folder. Without one, as in the root of a monorepo, those in its subfolders. */
export async function findTargets(output: Output, folder = '.', depth = 0): Promise<readonly InitTarget[]> {
	const own = await targetIn(folder, output);
	if (own !== undefined) return [own];
	if (depth === depthMax) return [];
	const found: InitTarget[] = [];
	for (const name of subfoldersOf(folder))
		found.push(...(await findTargets(output, folder === '.' ? name : `${folder}/${name}`, depth + 1)));
	return found;
}

function subfoldersOf(folder: string): readonly string[] {
	const entries = readdirSync(folder, { withFileTypes: true });
	return entries.flatMap((entry) => (entry.isDirectory() && !skipped.test(entry.name) ? [entry.name] : [])).sort();
}

/** Detects a target the way `faultline run` would in that folder. */
async function targetIn(folder: string, output: Output): Promise<InitTarget | undefined> {
	const before = process.cwd();
	try {
		process.chdir(folder);
		const compose = await findCompose(output);
		if (compose !== undefined) return { folder, found: `the services of ${compose}`, argument: compose, setup: [] };
		// The `start` script of a workspace's root starts its packages.
		const start = isWorkspaceRoot() ? undefined : await findStart();
		if (start?.openapi === served && start.seemsUndescribed) {
			output.note(`${start.file} has no OpenAPI description, so it needs a client: npx faultline docs getting started`);
			return undefined;
		}
		return start && targetOfService(folder, start, dependencySteps('.', before));
	} catch (error) {
		if (!(error instanceof Error)) throw error;
		output.note(`${folder}: skipped. ${error.message}`);
		return undefined;
	} finally {
		process.chdir(before);
	}
}

function isWorkspaceRoot(): boolean {
	return existsSync('pnpm-workspace.yaml') || 'workspaces' in manifestIn('.');
}

function targetOfService(folder: string, start: FoundStart, setup: readonly string[]): InitTarget {
	const { folder: main, openapi, port } = start;
	const program = main === undefined ? undefined : `./${basename(start.command)}`;
	return {
		folder,
		found: describeStart({ ...start, command: program ?? start.command }),
		system: chooseSystem(program ?? start.command, [], { port, openapi }),
		setup: [...setup, ...(program === undefined ? [] : [`go build -o ${program} ./${main}`])],
	};
}
