/** Gives a machine the folders of `Places`. A program may have changed anything in `upper` before a reboot. */
import { symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { entryAt, makeFolder, tryFolder } from '../../../shared/host/access.ts';
import { namesIn } from '../../../shared/host/search-path.ts';
import { isVisible } from './hidden-folders.ts';
import { mayMove } from './layers.ts';
import type { Place, Places } from './places.ts';

/**
 * Creates the mount points and symlinks, and returns what is to be mounted, outermost first. Call it before anything is mounted.
 *
 * @param upper the folder with the machine's own files
 */
export function preparePlaces(upper: string, places: Places): readonly Place[] {
	const { project, parents, installations } = places;
	const mounted = [
		...parents.filter(({ onHost }) => mayMove(onHost)).reverse(),
		...(project ? [project] : []),
		...installations,
	];
	for (const { inMachine } of mounted) makeFolder(upper, inMachine);
	for (const { onHost, inMachine } of places.linked) addLink(upper, onHost, inMachine);
	for (const [index, parent] of parents.entries()) {
		const child = parents[index - 1] ?? project!;
		addLink(upper, join(parent.inMachine, basename(child.onHost)), basename(child.inMachine));
		if (!mounted.includes(parent)) linkEntries(upper, parent);
	}
	// A program may look for files beside its folder.
	for (const { onHost, inMachine } of installations.filter(({ isFlat }) => isFlat)) {
		const parent = { onHost: dirname(onHost), inMachine: dirname(inMachine) };
		if (isVisible(parent.onHost)) linkEntries(upper, parent);
	}
	return mounted;
}

function linkEntries(upper: string, { onHost, inMachine }: Place): void {
	for (const name of namesIn(onHost)) addLink(upper, join(inMachine, name), join(onHost, name));
}

function addLink(upper: string, path: string, target: string): void {
	if (tryFolder(upper, dirname(path)) && entryAt(join(upper, path)) === undefined)
		symlinkSync(target, join(upper, path));
}
