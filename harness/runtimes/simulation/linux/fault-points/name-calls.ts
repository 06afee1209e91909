import { dirname } from 'node:path';
import { lstatIn, realPathOf, statIn } from '../../../shared/host/paths-in-root.ts';
import { O_ACCMODE, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } from '../../../shared/linux-abi/fcntl.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { O_NOFOLLOW } from '../../../shared/linux-abi/x86-64/fcntl.ts';
import type { Inode } from '../../os/files/inode.ts';
import type { Process, Thread } from '../process/process.ts';
import { type PathArguments, pathArgument } from '../syscalls/files/path-arguments.ts';
import { type FileCall, isOwnPath, type Recognizer, type Recognizers } from './file-call.ts';

/** ext4 may have to read a directory block or an inode for any of these calls. A new name may need a block or an inode. */
const errorsOfChange = ['EIO'] as const;
const errorsOfNewName = ['ENOSPC', 'EIO'] as const;
const errorsOfOpen = ['EMFILE', 'EIO'] as const;
const errorsOfNewFile = ['ENOSPC', 'EMFILE', 'EIO'] as const;

const exists = ({ root }: Process, path: string): boolean => lstatIn(root, path) !== undefined;
const hasParent = ({ root }: Process, path: string): boolean => statIn(root, dirname(path))?.isDirectory() === true;

/** The simulated disk also has the folders that lead to the node's files, such as `/var`. */
function isOwnEntry(inode: Inode): boolean {
	if (inode.kind !== 'directory') return true;
	for (const entry of inode.entries.values()) if (entry.kind !== 'directory') return true;
	return inode.entries.size === 0;
}

/** `mkstemp` of glibc and musl, and that of Python, which adds `O_NOFOLLOW`. */
function randomLengthOf(flags: number, mode: number): number | undefined {
	if ((flags & (O_ACCMODE | O_EXCL)) !== (O_RDWR | O_EXCL) || (mode & 0o777) !== 0o600) return undefined;
	return (flags & O_NOFOLLOW) === 0 ? 6 : 8;
}

const open =
	(where: PathArguments, flagsOf: (thread: Thread) => number): Recognizer =>
	(program, thread): FileCall | undefined => {
		const { process, tracee } = thread;
		const flags = flagsOf(thread);
		const named = pathArgument(program, thread, where);
		if (!isOwnPath(named)) return undefined;
		if ((flags & (O_CREAT | O_TRUNC)) === 0) {
			const entry = program.disk.entryAt(named);
			if (entry === undefined || !(isOwnEntry(entry) || program.disk.isData(named))) return undefined;
			// The JVM opens `.` in order to return there, and ignores an error. Every Java program would then lose its files.
			const isWorkingFolder = tracee.readText(tracee.arg(where.path)) === '.';
			return { call: 'open', path: named, errors: isWorkingFolder ? [] : errorsOfOpen };
		}
		// A log file is often a symlink to `/dev/stdout`.
		const path = realPathOf(process.root, named);
		if (!isOwnPath(path)) return undefined;
		const before = lstatIn(process.root, path);
		if (before === undefined) {
			if ((flags & O_CREAT) === 0 || !hasParent(process, path)) return undefined;
			return {
				call: 'create',
				path,
				errors: errorsOfNewFile,
				randomLength: randomLengthOf(flags, tracee.int(where.path + 2)),
			};
		}
		if (!before.isFile() || (flags & O_EXCL) !== 0) return undefined;
		const extent = { sizeBefore: Number(before.size) };
		return { call: (flags & O_TRUNC) === 0 ? 'open' : 'create', path, extent, errors: errorsOfOpen };
	};

const newName =
	(kind: 'mkdir' | 'link', where: PathArguments, source?: PathArguments): Recognizer =>
	(program, thread) => {
		const path = pathArgument(program, thread, where);
		const isNew = isOwnPath(path) && !exists(thread.process, path) && hasParent(thread.process, path);
		if (!isNew) return undefined;
		return { call: kind, path, from: source && pathArgument(program, thread, source), errors: errorsOfNewName };
	};

const change =
	(kind: 'unlink' | 'truncate', where: PathArguments): Recognizer =>
	(program, thread) => {
		const path = pathArgument(program, thread, where);
		if (!isOwnPath(path) || !exists(thread.process, path)) return undefined;
		return {
			call: kind,
			path,
			errors: errorsOfChange,
			...(kind === 'truncate' && { extent: { length: thread.tracee.arg(1) } }),
		};
	};

/** A rename is named after its destination, because the source is often a temporary file. */
const rename =
	(source: PathArguments, target: PathArguments): Recognizer =>
	(program, thread) => {
		const { process } = thread;
		const path = pathArgument(program, thread, target);
		if (!isOwnPath(path) || !hasParent(process, path)) return undefined;
		const from = pathArgument(program, thread, source);
		if (!exists(process, from)) return undefined;
		return { call: 'rename', path, from, errors: exists(process, path) ? errorsOfChange : errorsOfNewName };
	};

/** The syscalls that name a file by its path. */
export const nameCalls: Recognizers = {
	[call.open]: open({ path: 0 }, ({ tracee }) => tracee.int(1)),
	[call.openat]: open({ fd: 0, path: 1 }, ({ tracee }) => tracee.int(2)),
	[call.creat]: open({ path: 0 }, () => O_WRONLY | O_CREAT | O_TRUNC),
	[call.mkdir]: newName('mkdir', { path: 0 }),
	[call.mkdirat]: newName('mkdir', { fd: 0, path: 1 }),
	[call.link]: newName('link', { path: 1 }, { path: 0 }),
	[call.linkat]: newName('link', { fd: 2, path: 3 }, { fd: 0, path: 1 }),
	[call.symlink]: newName('link', { path: 1 }),
	[call.symlinkat]: newName('link', { fd: 1, path: 2 }),
	[call.unlink]: change('unlink', { path: 0 }),
	[call.rmdir]: change('unlink', { path: 0 }),
	[call.unlinkat]: change('unlink', { fd: 0, path: 1 }),
	[call.truncate]: change('truncate', { path: 0 }),
	[call.rename]: rename({ path: 0 }, { path: 1 }),
	[call.renameat]: rename({ fd: 0, path: 1 }, { fd: 2, path: 3 }),
	[call.renameat2]: rename({ fd: 0, path: 1 }, { fd: 2, path: 3 }),
};
