import { mkdirSync, readdirSync, statSync } from 'node:fs';
import { threadId } from 'node:worker_threads';
import { removeFolder } from '../../../shared/host/access.ts';
import { identify, isAlive, processSpace } from '../../../shared/host/process-identity.ts';
import { memoryFolder as parent } from '../disk/tmpfs-space.ts';

const name = /^faultline-(\d+)-(\d+)-([^-]+)-\d+-\d+$/;

let count = 0;

/** Makes a folder for the files of a machine. Only this user may enter it. Its name identifies this process. */
export function makeMachineFolder(): string {
	const folder = `${ownMachinesPrefix()}${threadId}-${++count}`;
	mkdirSync(folder, { mode: 0o700 });
	return folder;
}

/** The beginning of the paths of all folders of this process. */
export function ownMachinesPrefix(): string {
	return `${parent}/faultline-${process.pid}-${identify(process.pid)?.startedAt ?? '0'}-${space()}-`;
}

/** Removes the folders of processes that were killed. The kernel has ended their programs. Returns how many. */
export function sweepMachines(): number {
	const own = space();
	const left = foldersIn(parent).filter((folder) => {
		const [, pid, startedAt, itsSpace] = name.exec(folder) ?? [];
		const isLeft = pid !== undefined && itsSpace === own;
		return isLeft && isOurs(folder) && !isAlive({ pid: Number(pid), startedAt: startedAt! });
	});
	for (const folder of left) removeFolder(`${parent}/${folder}`);
	return left.length;
}

/** Removes the folders of this process. An interrupted campaign ends its threads before they can do that. */
export function removeOwnMachines(): void {
	for (const folder of foldersIn(parent)) {
		const [, pid, , itsSpace] = name.exec(folder) ?? [];
		if (Number(pid) === process.pid && itsSpace === space()) {
			removeFolder(`${parent}/${folder}`);
		}
	}
}

/** Others sweep their own. */
function isOurs(folder: string): boolean {
	const uid = process.getuid?.();
	return uid === 0 || statSync(`${parent}/${folder}`, { throwIfNoEntry: false })?.uid === uid;
}

/** `-` separates the parts of a name. */
function space(): string {
	return processSpace().replaceAll(/\W/g, '');
}

function foldersIn(folder: string): readonly string[] {
	try {
		return readdirSync(folder);
	} catch {
		// Another operating system.
		return [];
	}
}
