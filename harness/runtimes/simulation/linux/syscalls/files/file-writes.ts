import { fchmodSync, fstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import type { DiskRefusal } from '../../../../../model/index.ts';
import { F_GETSIG, F_SETSIG, O_APPEND, O_DSYNC, O_SYNC } from '../../../../shared/linux-abi/fcntl.ts';
import { S_IFMT, S_ISGID, S_ISUID, S_IXGRP } from '../../../../shared/linux-abi/fs.ts';
import { fcntl } from '../../../../shared/linux-abi/libc.ts';
import { CAP_FSETID } from '../../../../shared/linux-abi/process.ts';
import { descriptorKinds } from '../../../../shared/linux-abi/stubs/layout.generated.ts';
import { O_DIRECT } from '../../../../shared/linux-abi/x86-64/fcntl.ts';
import type { RegularFile } from '../../../os/files/inode.ts';
import type { KernelFile } from '../../descriptors/open-files.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Process, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { noSpace } from './disk-full.ts';

/** The logical block size of the simulated disk, to which `O_DIRECT` writes must be aligned. */
const sectorSize = 512;

/** Sets the file's mtime to the node's current time. */
export function noteChange(program: ProgramState, { identity }: KernelFile): void {
	program.machine.identities.changed(identity, program.wallNanos);
}

/**
 * Waits until the simulated disk has synced something. The syscall is handled again then, with `isWoken`.
 *
 * @param start returns whether it will call back
 * @param fd the descriptor that is synced, if there is one
 */
export function waitForSync(
	program: ProgramState,
	thread: Thread,
	start: (then: (refusal?: DiskRefusal) => void) => boolean,
	fd?: number,
): SyscallOutcome {
	const isStarted = start((refusal) => {
		if (refusal !== undefined) spreadSyncErrors(program);
		const hasFailed = (fd !== undefined && takeSyncError(thread.process, fd)) || refusal !== undefined;
		thread.syncResult = hasFailed ? -linux.EIO : 0;
		if (hasFailed) program.diskFailed('EIO');
		thread.isWoken = true;
		program.host.wake();
	});
	return isStarted ? program.block(thread, { isUninterruptible: true }) : 0;
}

/**
 * Writes to a file, and syncs it if it was opened with `O_SYNC`. The tracer writes to the kernel's file and to the simulated disk in one
 * step, so no other thread and no kill comes between. `writeFile` in `fast-path.c` handles later small writes.
 *
 * @param at undefined for the current file position
 * @param syncFlags `O_SYNC` or `O_DSYNC`, for this write only
 */
export function writeToFile(
	program: ProgramState,
	thread: Thread,
	file: KernelFile,
	bytes: () => Uint8Array,
	at?: number,
	syncFlags = 0,
): SyscallOutcome {
	if (thread.isWoken) return thread.syncResult < 0 ? thread.syncResult : thread.written;
	const { process, tracee } = thread;
	const fd = tracee.int(0);
	const isOnDisk = program.disk.has(process, fd);
	const flags = file.flags | syncFlags;
	const waitsForSync = isOnDisk && (flags & O_DSYNC) !== 0;
	const isDirect = isOnDisk && (flags & O_DIRECT) !== 0;
	program.machine.shared.setKind(
		process,
		fd,
		waitsForSync || isDirect || file.inode === undefined ? descriptorKinds.file : descriptorKinds.writtenFile,
	);
	if (!isOnDisk) {
		noteChange(program, file);
		return passthrough;
	}
	if (isDirect && typeof file.inode === 'object') file.inode.isDirect = true;
	const position = (flags & O_APPEND) === 0 ? (at ?? file.position) : file.size;
	const content = bytes().subarray(0, Math.max(0, process.fileSizeLimit - position));
	// The kernel has nothing to write either, and knows the error.
	if (content.length === 0) return passthrough;
	if (isDirect && (position % sectorSize !== 0 || content.length % sectorSize !== 0)) return -linux.EINVAL;
	const { space } = program.disk;
	const inode = space.isFull ? program.disk.writable(process, fd) : undefined;
	const fitting = inode === undefined ? content : content.subarray(0, space.fitting(inode, position, content.length));
	if (fitting.length === 0) return noSpace(program);
	const count = file.writeAll(fitting, at);
	if (count <= 0) return count;
	if (file.hasSetIdBits) clearSetIdBits(program, process, file);
	program.fileWritten(process, fd, content.subarray(0, count), position, program.now);
	if (!waitsForSync) return count;
	thread.written = count;
	const extent = { dataOnly: (flags & O_SYNC) !== O_SYNC, range: [position, position + count - 1] } as const;
	const outcome = waitForSync(program, thread, (then) => program.disk.sync(process, fd, then, extent), fd);
	return outcome === 0 ? count : outcome;
}

/** A write clears these bits unless the writer has `CAP_FSETID` (chmod(2)). The kernel sees only that the tracer has written. */
function clearSetIdBits({ machine }: ProgramState, process: Process, { handle }: KernelFile): void {
	if (machine.hasOneUser ? process.credentials.user.effective === 0 : hasFsetid(process)) return;
	const { mode } = fstatSync(handle);
	const cleared = S_ISUID | ((mode & S_IXGRP) === 0 ? 0 : S_ISGID);
	if ((mode & cleared) !== 0) fchmodSync(handle, mode & ~S_IFMT & ~cleared);
}

function hasFsetid({ pid }: Process): boolean {
	const effective = /^CapEff:\s*(\w+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? '0';
	return ((BigInt(`0x${effective}`) >> BigInt(CAP_FSETID)) & 1n) === 1n;
}

/**
 * Marks an open file description that has not reported an error yet. The kernel stores the mark as the description's
 * `F_SETSIG` signal, which regular files use only for leases. So the mark follows `dup` and `fork`, and ends with the
 * last `close`.
 */
const hasErrorToReport = 64;

/**
 * Call it when a sync has failed. Linux reports a writeback error once to each description that was open at that time.
 * Descriptions that are opened later get it only while nobody has seen it (`errseq_t`; see fsync(2)).
 */
function spreadSyncErrors(program: ProgramState): void {
	const failed = program.disk.takeFailedFiles();
	if (failed.size === 0) return;
	for (const process of program.processes.values()) {
		for (const fd of descriptorsOf(program, process, failed)) {
			const file = process.file(fd);
			if (file !== undefined) fcntl(file.handle, F_SETSIG, hasErrorToReport);
		}
	}
}

/** Whether a sync of this descriptor must report an earlier writeback error. It does so only once. */
function takeSyncError(process: Process, fd: number): boolean {
	const file = process.file(fd);
	if (typeof file?.inode !== 'object' || file.inode.failedSyncs === 0) return false;
	const isMarked = fcntl(file.handle, F_GETSIG, 0) === hasErrorToReport;
	if (isMarked) fcntl(file.handle, F_SETSIG, 0);
	const isUnseen = file.inode.hasUnseenError;
	file.inode.hasUnseenError = false;
	return isMarked || isUnseen;
}

function descriptorsOf({ disk }: ProgramState, { pid }: Process, files: ReadonlySet<RegularFile>): readonly number[] {
	const isFailed = (fd: string): boolean => {
		const { dev: device, ino: inode } = statSync(`/proc/${pid}/fd/${fd}`, { bigint: true });
		const file = disk.inodeOf({ device, inode });
		return file !== undefined && files.has(file);
	};
	try {
		return readdirSync(`/proc/${pid}/fd`).filter(isFailed).map(Number);
	} catch {
		// The process has exited.
		return [];
	}
}
