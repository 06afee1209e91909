import type { InjectedError } from '../../../../model/index.ts';
import { O_ACCMODE, O_APPEND, O_DSYNC, O_RDONLY } from '../../../shared/linux-abi/fcntl.ts';
import { RWF_APPEND, RWF_DSYNC, RWF_SYNC } from '../../../shared/linux-abi/fs.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { O_DIRECT } from '../../../shared/linux-abi/x86-64/fcntl.ts';
import { pageOf, pageSize, type RegularFile } from '../../os/files/inode.ts';
import type { Space } from '../../os/files/space.ts';
import type { KernelFile } from '../descriptors/open-files.ts';
import type { Tracee } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import { allocatesNothing, type CopyArguments, copiedRange, copyArguments } from '../syscalls/files/disk-full.ts';
import { sizeOf } from '../syscalls/io/buffers.ts';
import { type FileCall, ownPathOf, type Recognizer, type Recognizers } from './file-call.ts';
import { vectorArgument } from './vector-argument.ts';

interface WrittenFile {
	readonly path: string;
	readonly kernel: KernelFile;
	/** Undefined before the first change of a file of the host. */
	readonly inode: RegularFile | undefined;
}

function writtenFile({ disk }: ProgramState, thread: Thread, fd: number): WrittenFile | undefined {
	const path = ownPathOf(thread, fd);
	const kernel = path === undefined ? undefined : thread.process.file(fd);
	if (path === undefined || !kernel?.isRegular || (kernel.flags & O_ACCMODE) === O_RDONLY) return undefined;
	const entry = disk.entryAt(path);
	return { path, kernel, inode: entry?.kind === 'file' ? entry : disk.inodeOf(kernel.identity) };
}

/**
 * A full disk takes the bytes whose blocks are allocated, and perhaps some more blocks. It refuses a write only if
 * the first byte needs a block. Returns the count of a short write, if there can be one.
 */
function shortCountOf(space: Space, inode: RegularFile, at: number, length: number): number | undefined {
	const allocated = space.allocated(inode, at, length);
	if (allocated > 0) return allocated < length ? allocated : undefined;
	const cut = Math.max(pageOf(at) + 1, pageOf(at + length / 2)) * pageSize - at;
	if (cut >= length) return undefined;
	const count = cut + space.allocated(inode, at + cut, length - cut);
	return count < length ? count : undefined;
}

/** A buffered write does not touch the disk, so only a write with one of `flags` can fail with `EIO`. */
function describeWrite(
	{ disk: { space } }: ProgramState,
	{ path, inode, kernel }: WrittenFile,
	at: number,
	length: number,
	flags: number,
): FileCall | undefined {
	if (length <= 0) return undefined;
	const errors: InjectedError[] = [];
	const shortCount = inode && shortCountOf(space, inode, at, length);
	if (inode !== undefined && space.allocated(inode, at, 1) === 0) errors.push('ENOSPC');
	if (shortCount !== undefined) errors.push('short-write');
	if ((flags & (O_DSYNC | O_DIRECT)) !== 0) errors.push('EIO');
	const extent = { length, offset: at, sizeBefore: inode?.size ?? kernel.size };
	return { call: 'write', path, extent, errors, file: inode, shortCount, syncs: (flags & O_DSYNC) !== 0 };
}

const singleLength = (tracee: Tracee): number => tracee.arg(2);
const vectorLength = (tracee: Tracee): number => sizeOf(vectorArgument(tracee, tracee.arg(1), tracee.int(2)));

const write =
	(lengthOf: (tracee: Tracee) => number, hasPosition = false): Recognizer =>
	(program, thread) => {
		const { tracee } = thread;
		const file = writtenFile(program, thread, tracee.int(0));
		if (file === undefined) return undefined;
		const { kernel } = file;
		const own = thread.call === call.pwritev2 ? tracee.int(5) : 0;
		const flags = kernel.flags | (own & RWF_APPEND ? O_APPEND : 0) | (own & (RWF_SYNC | RWF_DSYNC) ? O_DSYNC : 0);
		// The position -1 of `pwritev2` stands for the file's own.
		const position = hasPosition && tracee.arg(3) < 2 ** 63 ? tracee.arg(3) : kernel.position;
		return describeWrite(program, file, (flags & O_APPEND) === 0 ? position : kernel.size, lengthOf(tracee), flags);
	};

const copy =
	(index: CopyArguments): Recognizer =>
	(program, thread) => {
		const file = writtenFile(program, thread, thread.tracee.int(index.target));
		const range = file && copiedRange(thread, index);
		if (file === undefined || range === undefined) return undefined;
		// `splice` copies what the pipe has, and waits if that is nothing.
		const source = thread.process.file(thread.tracee.int(index.source))!;
		return describeWrite(
			program,
			file,
			range.at,
			source.isRegular ? range.length : Math.min(range.length, source.available),
			0,
		);
	};

const allocate: Recognizer = (program, thread) => {
	const { tracee } = thread;
	const file = writtenFile(program, thread, tracee.int(0));
	if (file === undefined) return undefined;
	const mode = tracee.int(1);
	const at = tracee.arg(2);
	const length = tracee.arg(3);
	const needsBlocks =
		(mode & allocatesNothing) === 0 &&
		file.inode !== undefined &&
		program.disk.space.allocated(file.inode, at, length) < length;
	return { call: 'allocate', path: file.path, errors: needsBlocks ? ['ENOSPC', 'EIO'] : ['EIO'] };
};

const truncate: Recognizer = (program, thread) => {
	const file = writtenFile(program, thread, thread.tracee.int(0));
	return file && { call: 'truncate', path: file.path, extent: { length: thread.tracee.arg(1) }, errors: ['EIO'] };
};

/** The syscalls that change an open file. */
export const writeCalls: Recognizers = {
	[call.write]: write(singleLength),
	[call.writev]: write(vectorLength),
	[call.pwrite64]: write(singleLength, true),
	[call.pwritev]: write(vectorLength, true),
	[call.pwritev2]: write(vectorLength, true),
	[call.sendfile]: copy(copyArguments.sendfile),
	[call.copy_file_range]: copy(copyArguments.splice),
	[call.splice]: copy(copyArguments.splice),
	[call.fallocate]: allocate,
	[call.ftruncate]: truncate,
};
