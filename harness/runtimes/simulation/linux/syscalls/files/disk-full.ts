import { dirname } from 'node:path';
import { lstatIn, statIn } from '../../../../shared/host/paths-in-root.ts';
import { linux } from '../../../../shared/linux-abi/errno.ts';
import { AT_FDCWD, O_APPEND } from '../../../../shared/linux-abi/fcntl.ts';
import {
	FALLOC_FL_COLLAPSE_RANGE,
	FALLOC_FL_INSERT_RANGE,
	FALLOC_FL_PUNCH_HOLE,
	statfs,
} from '../../../../shared/linux-abi/fs.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { isVolatile } from '../../disk/disk-mirror.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handler, Handlers } from '../handler.ts';

/** ext4 stores a shorter target of a symlink in its inode. */
const inlineTargetMax = 59;
/** The modes of `fallocate` that need no block. */
export const allocatesNothing: number = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_COLLAPSE_RANGE | FALLOC_FL_INSERT_RANGE;

/** Adds a rule to the handler of a syscall. */
type Guard = (program: ProgramState, thread: Thread, handle: Handler) => SyscallOutcome;

/** The result of a syscall that needs a block of a full disk. */
export function noSpace(program: ProgramState): number {
	program.diskFailed('ENOSPC');
	return -linux.ENOSPC;
}

/** Runs `then` after the kernel has executed the syscall, or at once if the handler has answered it. */
function after(outcome: SyscallOutcome, then: (result: number) => void): SyscallOutcome {
	if (typeof outcome === 'number') then(outcome);
	if (typeof outcome !== 'function') return outcome;
	return (result) => {
		const changed = outcome(result);
		then(result);
		return changed;
	};
}

const allocate: Guard = (program, thread, handle) => {
	const { tracee, process } = thread;
	const fd = tracee.int(0);
	const mode = tracee.int(1);
	const at = tracee.arg(2);
	const length = tracee.arg(3);
	const file = (mode & allocatesNothing) === 0 ? program.disk.writable(process, fd) : undefined;
	if (file === undefined || at + length > process.fileSizeLimit) return handle(program, thread);
	const { space } = program.disk;
	if (space.fitting(file, at, length) < length) return noSpace(program);
	return after(handle(program, thread), (result) => {
		if (result === 0) space.reserve(file, at, length);
	});
};

/** The indexes of the arguments of a syscall that copies between descriptors. */
export interface CopyArguments {
	readonly source: number;
	readonly sourceOffset: number;
	readonly target: number;
	readonly targetOffset?: number;
	readonly count: number;
}

/** `copy_file_range` has the arguments of `splice`. */
export const copyArguments: Readonly<Record<'sendfile' | 'splice', CopyArguments>> = {
	sendfile: { target: 0, source: 1, sourceOffset: 2, count: 3 },
	splice: { source: 0, sourceOffset: 1, target: 2, targetOffset: 3, count: 4 },
};

/** The bytes of the target file that a copy is about to write; undefined if it copies nothing. */
export function copiedRange(
	{ tracee, process }: Thread,
	index: CopyArguments,
): { at: number; length: number } | undefined {
	const source = process.file(tracee.int(index.source));
	const target = process.file(tracee.int(index.target));
	if (target === undefined || source === undefined || (target.flags & O_APPEND) !== 0) return undefined;
	const offsetIn = (argument: number | undefined): number | undefined =>
		argument === undefined || tracee.arg(argument) === 0 ? undefined : tracee.readNumber(tracee.arg(argument));
	const available = source.isRegular
		? source.size - (offsetIn(index.sourceOffset) ?? source.position)
		: Number.POSITIVE_INFINITY;
	const length = Math.min(tracee.arg(index.count), available);
	return length > 0 ? { at: offsetIn(index.targetOffset) ?? target.position, length } : undefined;
}

/** Shortens a copy to what fits. */
const copy =
	(index: CopyArguments): Guard =>
	(program, thread, handle) => {
		const { tracee, process } = thread;
		const file = program.disk.space.isFull ? program.disk.writable(process, tracee.int(index.target)) : undefined;
		const range = file && copiedRange(thread, index);
		if (file === undefined || range === undefined) return handle(program, thread);
		const fitting = program.disk.space.fitting(file, range.at, range.length);
		if (fitting === 0) return noSpace(program);
		const outcome = handle(program, thread);
		if (typeof outcome !== 'function') return outcome;
		thread.changed = tracee.save();
		tracee.setArg(index.count, fitting);
		tracee.store();
		return outcome;
	};

/** A new directory or a long symlink needs a block. Other errors, such as `EEXIST`, come first. */
const create =
	(path: number, folder?: number, needsBlock: (thread: Thread) => boolean = () => true): Guard =>
	(program, thread, handle) => {
		if (!program.disk.space.isFull || !needsBlock(thread)) return handle(program, thread);
		const { tracee, process } = thread;
		const from = folder === undefined ? AT_FDCWD : tracee.int(folder);
		const name = program.disk.resolve(process, from, tracee.readText(tracee.arg(path)));
		const isNew = statIn(process.root, dirname(name))?.isDirectory() && lstatIn(process.root, name) === undefined;
		return isNew && !isVolatile(name) ? noSpace(program) : handle(program, thread);
	};

const hasLongTarget = ({ tracee }: Thread): boolean =>
	Buffer.byteLength(tracee.readText(tracee.arg(0))) > inlineTargetMax;

const reportSpace: Guard = (program, thread, handle) => {
	if (!program.disk.space.isFull) return handle(program, thread);
	const { tracee, process } = thread;
	const first = tracee.arg(0);
	const buffer = tracee.arg(1);
	return after(handle(program, thread), (result) => {
		if (result !== 0) return;
		const path =
			thread.call === call.fstatfs
				? process.pathOf(first)
				: program.disk.resolve(process, AT_FDCWD, tracee.readText(first));
		if (path?.startsWith('/') && !isVolatile(path)) tracee.writeNumbers(buffer + statfs.f_bfree, 0, 0);
	});
};

const guards: Readonly<Record<number, Guard>> = {
	[call.fallocate]: allocate,
	[call.sendfile]: copy(copyArguments.sendfile),
	[call.copy_file_range]: copy(copyArguments.splice),
	[call.splice]: copy(copyArguments.splice),
	[call.mkdir]: create(0),
	[call.mkdirat]: create(1, 0),
	[call.symlink]: create(1, undefined, hasLongTarget),
	[call.symlinkat]: create(2, 1, hasLongTarget),
	[call.statfs]: reportSpace,
	[call.fstatfs]: reportSpace,
};

/**
 * Makes the syscalls that need new blocks fail with `ENOSPC` while the disk is full, as on ext4. An empty file, a hard
 * link, a rename and a hole need none. `writeToFile` handles writes.
 */
export function withDiskFull(handlers: Handlers): Handlers {
	const guarded = Object.entries(guards).map(([number, guard]): [string, Handler] => {
		const handle = handlers[Number(number)]!;
		return [number, (program, thread) => guard(program, thread, handle)];
	});
	return { ...handlers, ...Object.fromEntries(guarded) };
}
