import { type BigIntStats, fstatSync } from 'node:fs';
import { lstatIn, realPathOf, statIn } from '../../../../shared/host/paths-in-root.ts';
import { AT_FDCWD, AT_SYMLINK_NOFOLLOW } from '../../../../shared/linux-abi/fcntl.ts';
import { isUnmirrored } from '../../disk/unmirrored-paths.ts';
import type { Process, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';

/** The positions of the arguments by which a syscall names a file. */
export interface FileArguments {
	/** A descriptor: the file itself, or the directory in which a relative path starts. */
	readonly fd?: number;
	readonly path?: number;
	/** The `AT_*` flags. */
	readonly flags?: number;
	/** Set if the syscall never follows a symlink at the end of the path. */
	readonly noFollow?: true;
}

export type PathArguments = FileArguments & { readonly path: number };

/** Returns the absolute path in the machine, without symlinks in its directories. */
export function pathArgument(program: ProgramState, { tracee, process }: Thread, { fd, path }: PathArguments): string {
	return program.disk.resolve(process, fd === undefined ? AT_FDCWD : tracee.int(fd), tracee.readText(tracee.arg(path)));
}

/** Tells the verdict if the simulated disk cannot follow a change of this path. The change then survives every power failure. */
export function noteUnmirrored(program: ProgramState, thread: Thread, path: string): void {
	if (isUnmirrored(path)) program.ignored(thread, 'power failures for a path that is very long or not UTF-8');
}

/** Returns the kernel's metadata of the file that a syscall names; undefined if there is none. */
export function statArgument(program: ProgramState, thread: Thread, where: FileArguments): BigIntStats | undefined {
	const { process } = thread;
	const file = namedFile(program, thread, where);
	if ('fd' in file) return statDescriptor(process, file.fd);
	return file.follows ? statIn(process.root, file.path) : lstatIn(process.root, file.path);
}

/** Returns the path of the file that a syscall names, without the symlinks that the syscall follows. */
export function realPathArgument(program: ProgramState, thread: Thread, where: FileArguments): string | undefined {
	const { process } = thread;
	const file = namedFile(program, thread, where);
	if ('fd' in file) return process.pathOf(file.fd);
	return file.follows ? realPathOf(process.root, file.path) : file.path;
}

type NamedFile = { readonly fd: number } | { readonly path: string; readonly follows: boolean };

function namedFile(program: ProgramState, thread: Thread, where: FileArguments): NamedFile {
	const { tracee, process } = thread;
	const { fd, path, flags, noFollow } = where;
	if (path === undefined || tracee.arg(path) === 0 || tracee.readText(tracee.arg(path)) === '') {
		const own = fd === undefined ? AT_FDCWD : tracee.int(fd);
		return own === AT_FDCWD ? { path: process.folder, follows: true } : { fd: own };
	}
	const absolute = pathArgument(program, thread, { ...where, path });
	if (noFollow || (flags !== undefined && (tracee.int(flags) & AT_SYMLINK_NOFOLLOW) !== 0))
		return { path: absolute, follows: false };
	// glibc changes files through this link.
	const link = /^\/proc\/self\/fd\/(\d+)$/.exec(absolute);
	return link === null ? { path: absolute, follows: true } : { fd: Number(link[1]) };
}

function statDescriptor(process: Process, fd: number): BigIntStats | undefined {
	const file = process.open.has(fd) ? undefined : process.file(fd);
	return file === undefined || file.handle < 0 ? undefined : fstatSync(file.handle, { bigint: true });
}
