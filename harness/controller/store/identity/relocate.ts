/** A machine has each installation at a fixed path, so its place on the host is no part of a build. */
import { existsSync } from 'node:fs';
import { basename, isAbsolute, join, relative, resolve } from 'node:path';
import type { Hashes, ProgramIdentity } from '../../../model/index.ts';
import { isWithin } from '../../../runtimes/shared/host/user-code.ts';
import { nameOfHostFile } from './host-files.ts';

/** Gives the files of an earlier build the names that they have in the installations of the present one. */
export function relocated(before: ProgramIdentity, now: ProgramIdentity): ProgramIdentity {
	const moves = Object.entries(before.installations ?? {}).flatMap(([command, from]) => {
		const to = now.installations?.[command];
		return to === undefined ? [] : [{ from: resolve(from), to: resolve(to) }];
	});
	if (moves.length === 0) return before;
	const folderNow = (folder: string): string => {
		const move = moves.find(({ from }) => isWithin(folder, from));
		const isOfProject = !isAbsolute(folder) && existsSync(folder);
		return move === undefined || isOfProject ? folder : nameOfHostFile(join(move.to, relative(move.from, folder)));
	};
	const folders = Object.entries(before.computer ?? {}).map(([folder, hashes]) => [folderNow(folder), hashes]);
	return {
		...before,
		program: renamed(before.program, now.program),
		...(before.computer && { computer: Object.fromEntries(folders) }),
		installations: { ...before.installations, ...now.installations },
	};
}

/** A file that only one build has is the same as a file of the other with its name and its content. */
function renamed(before: Hashes, now: Hashes): Hashes {
	const added = Object.keys(now).filter((name) => !(name in before));
	const nameNow = (name: string): string =>
		name in now ? name : (added.find((to) => basename(to) === basename(name) && now[to] === before[name]) ?? name);
	return Object.fromEntries(Object.entries(before).map(([name, hash]) => [nameNow(name), hash]));
}
