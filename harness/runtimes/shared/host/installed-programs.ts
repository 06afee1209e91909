import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute } from 'node:path';
import type { NodeId, Role, ServerContext, ServerProgram } from '../../../model/index.ts';
import type { Support } from '../../support.ts';
import { installCommand } from './local-programs.ts';
import { findInPath, searchFolders, standardFolders } from './search-path.ts';

type Installation = Pick<ServerProgram, 'executables' | 'needs' | 'alternatives'>;

/** Whether the executables of a server, and what else it needs, are on the host. */
export function areInstalled({ executables, needs, alternatives = {} }: Installation): Support {
	const packageOf = { ...executables, ...needs };
	const isThere = (program: string | undefined): boolean => program !== undefined && locate(program) !== undefined;
	const missing = Object.keys(packageOf).filter((program) => !isThere(program) && !isThere(alternatives[program]));
	if (missing.length === 0) return { supported: true };
	const names = missing.map((program) => `\`${basename(program)}\``).join(' and ');
	const packages = new Set(missing.map((program) => packageOf[program]!));
	return {
		supported: false,
		reason: `${names} ${missing.length === 1 ? 'is' : 'are'} not installed on the host. On Debian: \`${installCommand([...packages])}\``,
	};
}

/** The paths of a server's executables on the host. */
export function installedFiles({ executables = {}, alternatives = {} }: Installation): readonly string[] {
	const located = (programs: readonly string[]): readonly string[] => programs.flatMap((one) => locate(one) ?? []);
	// The other files of a build are next to the symlink's target.
	return [
		...located(Object.keys(executables)),
		...located(Object.values(alternatives)).map((file) => realpathSync(file)),
	];
}

/** The folders of a server's executables that are not standard ones. They come first in its PATH, so that it finds its other programs there. */
export function ownFolders(program: Installation): readonly string[] {
	const own = new Set(installedFiles(program).map((file) => dirname(file)));
	const inOrder = new Set([...searchFolders().filter((folder) => own.has(folder)), ...own]);
	return [...inOrder].filter((folder) => !standardFolders.includes(folder));
}

/** The context of the first node, to ask a definition for its command before anything runs. */
export function contextBeforeStart({ port }: ServerProgram, nodes: readonly NodeId[] = ['n1']): ServerContext {
	const refuse = (): Promise<never> => Promise.reject(new Error('The server is not running yet'));
	return { node: nodes[0]!, nodes, address: () => ({ host: '127.0.0.1', port }), http: refuse, connect: refuse };
}

/** What these roles execute, as far as it is known before anything runs. */
export function commandLinesOf(roles: readonly Role[]): readonly (readonly string[])[] {
	return roles.flatMap(({ server, nodes }) => {
		const context = contextBeforeStart(server, nodes);
		const names = installedFiles(server).map((file) => (findInPath(basename(file)) === file ? basename(file) : file));
		return [names, server.command?.(context) ?? [], server.setup?.(context) ?? []];
	});
}

/** The user's PATH takes precedence, so that it can select a different build. */
function locate(program: string): string | undefined {
	return findInPath(basename(program)) ?? [program].filter(isAbsolute).map(newestOf).find(existsSync);
}

/** Replaces `*` by the highest number in that folder. */
function newestOf(program: string): string {
	const [folder = '', rest] = program.split('*');
	if (rest === undefined || !existsSync(folder)) return program;
	const versions = readdirSync(folder).map(Number).filter(Number.isFinite);
	return `${folder}${Math.max(0, ...versions)}${rest}`;
}
