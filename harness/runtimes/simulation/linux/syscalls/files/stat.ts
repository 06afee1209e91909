import { S_IFCHR, S_IFDIR, S_IFMT, ST_NOATIME, ST_RELATIME, statfs, statx } from '../../../../shared/linux-abi/fs.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { timespec } from '../../../../shared/linux-abi/time.ts';
import { stat } from '../../../../shared/linux-abi/x86-64/stat.ts';
import type { FileTimes } from '../../descriptors/file-times.ts';
import { isInstalledSource } from '../../machine/python-bytecode.ts';
import type { ProcessCredentials } from '../../process/credentials.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';

/** Where the kernel writes the facts about a file: offsets in `struct stat` or `struct statx`. */
interface Layout {
	readonly size: number;
	readonly device: number;
	/** Two numbers of 4 bytes, or one of 8 with the parts mixed. */
	readonly hasSplitDevice: boolean;
	readonly inode: number;
	readonly mode: number;
	/** Its lower 4 bytes. */
	readonly links: number;
	readonly bytes: number;
	readonly blocks: number;
	readonly modified: number;
	/** The number of its user, followed by that of its group. */
	readonly owner: number;
	readonly times: readonly (readonly [name: keyof FileTimes, at: number])[];
}

const statLayout: Layout = {
	size: stat.sizeof,
	device: stat.st_dev,
	hasSplitDevice: false,
	inode: stat.st_ino,
	mode: stat.st_mode,
	links: stat.st_nlink,
	bytes: stat.st_size,
	blocks: stat.st_blocks,
	modified: stat.st_mtim,
	owner: stat.st_uid,
	times: [
		['atime', stat.st_atim],
		['mtime', stat.st_mtim],
		['ctime', stat.st_ctim],
	],
};
const statxLayout: Layout = {
	size: statx.sizeof,
	device: statx.stx_dev_major,
	hasSplitDevice: true,
	inode: statx.stx_ino,
	mode: statx.stx_mode,
	links: statx.stx_nlink,
	bytes: statx.stx_size,
	blocks: statx.stx_blocks,
	modified: statx.stx_mtime,
	owner: statx.stx_uid,
	times: [
		['atime', statx.stx_atime],
		['btime', statx.stx_btime],
		['ctime', statx.stx_ctime],
		['mtime', statx.stx_mtime],
	],
};
/** The placeholder of an output is `/dev/null`. `grep` and `tar` would notice that, and write nothing. */
const outputInode = 999_999_999n;
const second = 1_000_000_000n;

function readDevice(facts: Buffer, { device, hasSplitDevice }: Layout): bigint {
	if (!hasSplitDevice) return facts.readBigUInt64LE(device);
	const major = facts.readUInt32LE(device);
	const minor = facts.readUInt32LE(device + 4);
	return (BigInt(major & 0xfff) << 8n) | BigInt(minor & 0xff) | (BigInt(minor >>> 8) << 20n);
}

function writeDevice(facts: Buffer, { device, hasSplitDevice }: Layout, number: bigint): void {
	facts.writeBigUInt64LE(hasSplitDevice ? number << 32n : number, device);
}

/**
 * On a single-user machine, host files appear to belong to `nobody`. This shows them as root's, and the machine's own files as the
 * caller's, because servers refuse directories of other users.
 */
function correctOwner(facts: Buffer, { owner }: Layout, { user, group }: ProcessCredentials): void {
	for (const [at, id] of [
		[owner, user.effective],
		[owner + 4, group.effective],
	] as const) {
		facts.writeUInt32LE(facts.readUInt32LE(at) === 0 ? id : 0, at);
	}
}

/** The C library buffers only lines for a terminal. It recognises one by `st_mode` and by the major number in `st_rdev`. */
function describeAsTerminal(facts: Buffer): void {
	facts.writeUInt32LE(S_IFCHR | 0o644, stat.st_mode);
	facts.writeBigUInt64LE(136n << 8n, stat.st_rdev);
}

/**
 * The size and the link count of a host's folder depend on its file system, and change when Faultline writes its output there. This
 * shows one block, and the link count with which ext4, btrfs and overlayfs say that they have not counted the subfolders.
 */
function describeHostFolder(facts: Buffer, { links, bytes, blocks }: Layout): void {
	facts.writeBigUInt64LE(4096n, bytes);
	facts.writeBigUInt64LE(8n, blocks);
	// A removed folder has no link.
	if (facts.readUInt32LE(links) > 0) facts.writeUInt32LE(1, links);
}

/** The nanoseconds are positive, also before 1970. */
function writeTime(facts: Buffer, at: number, time: bigint): void {
	const nanos = ((time % second) + second) % second;
	facts.writeBigInt64LE((time - nanos) / second, at + timespec.tv_sec);
	facts.writeBigInt64LE(nanos, at + timespec.tv_nsec);
}

/** Replaces what differs between two runs: numbers of devices and of new files, and real times. `fast-path.c` must do the same. */
const corrected =
	(buffer: number, layout: Layout, path?: number) =>
	({ machine }: ProgramState, { tracee, process }: Thread): SyscallOutcome => {
		return (result) => {
			if (result !== 0) return;
			const { size, inode, modified, times } = layout;
			const at = tracee.arg(buffer);
			const facts = Buffer.from(tracee.read(at, size));
			if (facts.length < size) return;
			const real = {
				device: readDevice(facts, layout),
				inode: facts.readBigUInt64LE(inode),
				modified: facts.readBigInt64LE(modified) * second + facts.readBigInt64LE(modified + 8),
				isFolder: (facts.readUInt16LE(layout.mode) & S_IFMT) === S_IFDIR,
			};
			const stable = machine.identities.stabilize(
				real,
				() => path !== undefined && isInstalledSource(tracee.readText(tracee.arg(path))),
			);
			if (real.isFolder && machine.identities.isUnchangedOnDisk(real)) describeHostFolder(facts, layout);
			writeDevice(facts, layout, stable.device);
			facts.writeBigUInt64LE(stable.inode, inode);
			for (const [name, offset] of times) writeTime(facts, offset, stable[name]);
			if (machine.hasOneUser) correctOwner(facts, layout, process.credentials);
			if (layout === statxLayout) facts.writeBigUInt64LE(0n, statx.stx_mnt_id);
			const open = process.open.get(tracee.int(0));
			if (open?.kind === 'output') facts.writeBigUInt64LE(outputInode, inode);
			if (layout === statLayout && open?.kind === 'output' && open.isLineBuffered) describeAsTerminal(facts);
			tracee.write(at, facts);
		};
	};

/** Offsets in `struct statfs`, with the same values on each host: 256 GB in blocks of 4 kB, half of them free. */
const space: readonly (readonly [at: number, value: bigint])[] = [
	[statfs.f_blocks, 1n << 26n],
	[statfs.f_bfree, 1n << 25n],
	[statfs.f_bavail, 1n << 25n],
	[statfs.f_files, 1n << 24n],
	[statfs.f_ffree, 1n << 23n],
	[statfs.f_fsid, 0n],
];

/** The free space of the real disk changes all the time. */
const withSameSpace = (_: ProgramState, { tracee }: Thread): SyscallOutcome => {
	return (result) => {
		if (result !== 0) return;
		const facts = Buffer.from(tracee.read(tracee.arg(1), statfs.sizeof));
		for (const [at, value] of space) facts.writeBigUInt64LE(value, at);
		facts.writeInt32LE((facts.readInt32LE(statfs.f_flags) & ~ST_RELATIME) | ST_NOATIME, statfs.f_flags);
		tracee.write(tracee.arg(1), facts);
	};
};

/** `stat` and `statfs`. */
export const statSyscalls: Handlers = {
	[call.statfs]: withSameSpace,
	[call.fstatfs]: withSameSpace,
	[call.stat]: corrected(1, statLayout, 0),
	[call.fstat]: corrected(1, statLayout),
	[call.lstat]: corrected(1, statLayout, 0),
	[call.newfstatat]: corrected(2, statLayout, 1),
	[call.statx]: corrected(4, statxLayout, 1),
};
