import { listOf } from '../../../model/support/words.ts';

/** The home folder of every program. It is empty. */
export const homeFolder = '/faultline/home';

/**
 * The same users on every host: `server` is the one that official images use as well, and web servers run as `www-data`, `daemon` or
 * `nobody`. Each has a group of its own.
 */
export const users: readonly {
	readonly name: string;
	readonly id: number;
	readonly home: string;
	readonly shell: string;
}[] = [
	{ name: 'root', id: 0, home: homeFolder, shell: '/bin/sh' },
	{ name: 'daemon', id: 1, home: '/usr/sbin', shell: '/bin/false' },
	{ name: 'www-data', id: 33, home: '/var/www', shell: '/bin/false' },
	{ name: 'server', id: 999, home: '/tmp', shell: '/bin/sh' },
	{ name: 'nobody', id: 65_534, home: '/nonexistent', shell: '/bin/false' },
];

/** What coreutils, util-linux, sudo, and the libraries of Go, Java and Python say. */
const missingUser =
	/\b(no such|invalid|unknown) (user|group)\b|\b(user|group) \S+ (does not exist|not found)|getpwnam|getgrnam|failed to parse re[ug]id|UserPrincipalNotFound/i;

/** A line for the error of a start whose log misses a user, or else nothing. */
export function adviceOnUsers(log: readonly string[]): string {
	if (!log.some((line) => missingUser.test(line))) return '';
	const names = listOf(users.map(({ name }) => `\`${name}\``));
	return `\nIf it needs a user of the operating system: a simulated machine has only ${names}, and not those of the host.`;
}
