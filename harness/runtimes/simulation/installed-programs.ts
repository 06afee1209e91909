import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join } from 'node:path';
import type { ServerProgram } from '../../model/index.ts';
import { installCommand } from '../docker/local-programs.ts';
import type { Support } from '../runtime.ts';

/** What programs in the simulation have as PATH. It is the same everywhere, because it is part of their memory. */
const standardFolders: readonly string[] = [
	'/usr/local/sbin',
	'/usr/local/bin',
	'/usr/sbin',
	'/usr/bin',
	'/sbin',
	'/bin',
];

type Installation = Pick<ServerProgram, 'executables' | 'needs' | 'alternatives'>;

/** Whether the executables of a server, and what else it needs, are on this computer. */
export function areInstalled({ executables, needs, alternatives = {} }: Installation): Support {
	const packageOf = { ...executables, ...needs };
	const isThere = (program: string | undefined): boolean => program !== undefined && locate(program) !== undefined;
	const missing = Object.keys(packageOf).filter((program) => !isThere(program) && !isThere(alternatives[program]));
	if (missing.length === 0) return { supported: true };
	const names = missing.map((program) => `\`${basename(program)}\``).join(' and ');
	const packages = new Set(missing.map((program) => packageOf[program] as string));
	return {
		supported: false,
		reason: `${names} ${missing.length === 1 ? 'is' : 'are'} not installed on this computer. On Debian: \`${installCommand([...packages])}\``,
	};
}

/** The executables of a server, as this computer has them. */
export function installedFiles({ executables = {}, alternatives = {} }: Installation): readonly string[] {
	const located = (programs: readonly string[]): readonly string[] => programs.flatMap((one) => locate(one) ?? []);
	// The other files of a build are beside the target of a link.
	return [
		...located(Object.keys(executables)),
		...located(Object.values(alternatives)).map((file) => realpathSync(file)),
	];
}

/** The variable PATH for a server, with the folders of executables that are elsewhere; nothing if all have their usual place. */
export function ownPath(program: Installation): { readonly PATH?: string } {
	const others = new Set(installedFiles(program).map((file) => dirname(file)));
	for (const folder of standardFolders) others.delete(folder);
	return others.size === 0 ? {} : { PATH: [...others, ...standardFolders].join(':') };
}

/** The user's PATH decides first, so that it can name another build. */
function locate(program: string): string | undefined {
	const folders = [...(process.env['PATH'] ?? '').split(delimiter).filter(isAbsolute), ...standardFolders];
	const files = folders.map((folder) => join(folder, basename(program)));
	return [...files, ...(isAbsolute(program) ? [newestOf(program)] : [])].find((file) => existsSync(file));
}

/** Replaces `*` by the highest number in that folder. */
function newestOf(program: string): string {
	const [folder = '', rest] = program.split('*');
	if (rest === undefined || !existsSync(folder)) return program;
	const versions = readdirSync(folder).map(Number).filter(Number.isFinite);
	return `${folder}${Math.max(0, ...versions)}${rest}`;
}
