import { dirname } from 'node:path';
import { lstatIn, statIn } from '../../../../shared/host/paths-in-root.ts';
import { linux } from '../../../../shared/linux-abi/errno.ts';
import { RENAME_EXCHANGE } from '../../../../shared/linux-abi/fs.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handler, Handlers } from '../handler.ts';
import { notePathChange } from '../path-change.ts';
import { noteInodeChange, timesOfNewFile } from './attributes.ts';
import { expectFifos } from './fifos.ts';
import { noteUnmirrored, type PathArguments, pathArgument } from './path-arguments.ts';

function noteEntryChange(program: ProgramState, thread: Thread, path: string): void {
	notePathChange(program, thread.process, dirname(path));
	noteUnmirrored(program, thread, path);
}

/** @param mirror repeats the change on the simulated disk */
const create =
	(where: PathArguments, mirror: (program: ProgramState, thread: Thread, path: string) => void): Handler =>
	(program, thread) =>
	(result) => {
		if (result !== 0) return;
		const path = pathArgument(program, thread, where);
		const isNew = thread.call !== call.link && thread.call !== call.linkat;
		mirror(program, thread, path);
		const file = lstatIn(thread.process.root, path);
		if (file?.isFIFO()) expectFifos(program);
		if (file?.isFIFO() || file?.isSocket()) program.disk.madeSpecial(path);
		noteInodeChange(program, file, isNew ? timesOfNewFile(program) : {});
		noteEntryChange(program, thread, path);
	};

const mkdir = (where: PathArguments) => create(where, ({ disk }, _, path) => disk.madeFolder(path));
/** The simulated disk adopts a regular file, and ignores other types. */
const link = (where: PathArguments, source?: PathArguments) =>
	create(where, (program, thread, path) =>
		program.disk.linked(thread.process, path, source && (() => pathArgument(program, thread, source))),
	);
const symlink = (where: PathArguments) =>
	create(where, ({ disk }, { tracee }, path) => disk.linkedSymbolically(tracee.readText(tracee.arg(0)), path));

const remove =
	(where: PathArguments): Handler =>
	(program, thread) => {
		const path = pathArgument(program, thread, where);
		const file = lstatIn(thread.process.root, path);
		program.disk.willRemove(thread.process, path);
		return (result) => {
			if (result !== 0) return;
			program.disk.removed(path);
			noteInodeChange(program, file);
			noteEntryChange(program, thread, path);
		};
	};

const rename =
	(source: PathArguments, target: PathArguments): Handler =>
	(program, thread) => {
		const { process, tracee } = thread;
		if (thread.call === call.renameat2 && (tracee.int(4) & RENAME_EXCHANGE) !== 0)
			return program.refused(thread, 'renameat2 RENAME_EXCHANGE', 'EINVAL');
		const from = pathArgument(program, thread, source);
		const to = pathArgument(program, thread, target);
		const moved = lstatIn(process.root, from);
		const replaced = lstatIn(process.root, to);
		program.disk.willRemove(process, to);
		return (result) => {
			// In a user namespace, overlayfs cannot rename a directory of its lower layer.
			if (result === -linux.EXDEV && moved?.isDirectory() && moved.dev === statIn(process.root, dirname(to))?.dev)
				program.refused(thread, 'rename of a directory of the host', 'EXDEV');
			// Linux does nothing if both names are links to the same file.
			if (result !== 0 || (replaced !== undefined && replaced.ino === moved?.ino && replaced.dev === moved.dev)) return;
			program.disk.renamed(process, from, to);
			if (moved?.isFIFO() || moved?.isSocket()) program.disk.madeSpecial(to);
			for (const file of [moved, replaced]) noteInodeChange(program, file);
			for (const path of [from, to]) noteEntryChange(program, thread, path);
		};
	};

/** Syscalls that change directory entries. The kernel executes them, and the simulated disk decides which ones a power failure undoes. */
export const renameLinkSyscalls: Handlers = {
	[call.rename]: rename({ path: 0 }, { path: 1 }),
	[call.renameat]: rename({ fd: 0, path: 1 }, { fd: 2, path: 3 }),
	[call.renameat2]: rename({ fd: 0, path: 1 }, { fd: 2, path: 3 }),
	[call.mkdir]: mkdir({ path: 0 }),
	[call.mkdirat]: mkdir({ fd: 0, path: 1 }),
	[call.mknod]: link({ path: 0 }),
	[call.mknodat]: link({ fd: 0, path: 1 }),
	[call.unlink]: remove({ path: 0 }),
	[call.rmdir]: remove({ path: 0 }),
	[call.unlinkat]: remove({ fd: 0, path: 1 }),
	[call.link]: link({ path: 1 }, { path: 0 }),
	[call.linkat]: link({ fd: 2, path: 3 }, { fd: 0, path: 1 }),
	[call.symlink]: symlink({ path: 1 }),
	[call.symlinkat]: symlink({ fd: 1, path: 2 }),
};
