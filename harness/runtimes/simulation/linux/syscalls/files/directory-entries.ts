import { existsSync, statSync } from 'node:fs';
import { outputMarker } from '../../../../shared/host/output-marker.ts';
import { DT_DIR, DT_UNKNOWN } from '../../../../shared/linux-abi/fs.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { isVolatile } from '../../disk/disk-mirror.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import { isLeftoverBytecode } from '../../machine/python-bytecode.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';

/** Offsets in a directory entry: see getdents(2). A negative one counts from the end. */
interface Layout {
	readonly d_type: number;
	readonly d_name: number;
}

const dirent: Layout = { d_type: -1, d_name: 18 };
const dirent64: Layout = { d_type: 18, d_name: 19 };
/** Both layouts have these offsets. */
const common = { d_ino: 0, d_off: 8, d_reclen: 16 } as const;

const listDirectory =
	(layout: Layout) =>
	(program: ProgramState, thread: Thread): SyscallOutcome =>
	(size) => {
		if (size <= 0) return undefined;
		const { tracee } = thread;
		const folder = `/proc/${tracee.tid}/fd/${tracee.int(0)}`;
		const device = statSync(folder, { bigint: true }).dev;
		const isHidden = (name: string | undefined): boolean =>
			name !== undefined &&
			(existsSync(`${folder}/${name}/${outputMarker}`) || isBytecodeFolder(program, thread, name));
		const entries = readEntries(tracee, size)?.filter((entry) => !isHidden(subfolderName(entry, layout)));
		if (entries === undefined) return undefined;
		// A result of 0 would mean the end of the directory, so the kernel is asked for the next entries.
		if (entries.length === 0) return program.block(thread, { until: program.now });
		for (const entry of entries) {
			const { inode } = program.machine.identities.identify({ device, inode: entry.readBigUInt64LE(common.d_ino) });
			entry.writeBigUInt64LE(inode, common.d_ino);
		}
		const listing = Buffer.concat(isHostFolder(program, thread) ? sortedByName(entries, layout) : entries);
		tracee.write(tracee.arg(1), listing);
		return listing.length === size ? undefined : listing.length;
	};

function isHostFolder({ machine }: ProgramState, { process, tracee }: Thread): boolean {
	const path = process.pathOf(tracee.int(0)) ?? '/proc';
	return !isVolatile(path) && existsSync(machine.places.onHost(path));
}

/** The order of a host's folder depends on its file system, and on how its files were copied. */
function sortedByName(entries: readonly Buffer[], { d_name }: Layout): readonly Buffer[] {
	const positions = entries.map((entry) => entry.readBigUInt64LE(common.d_off));
	const named = entries.map((entry) => ({ entry, name: entry.subarray(d_name, entry.indexOf(0, d_name)) }));
	const sorted = named.sort((a, b) => Buffer.compare(a.name, b.name)).map(({ entry }) => entry);
	for (const [index, entry] of sorted.entries()) entry.writeBigUInt64LE(positions[index]!, common.d_off);
	return sorted;
}

/** Returns `undefined` if the program cannot read its own buffer. */
function readEntries(tracee: Tracee, size: number): readonly Buffer[] | undefined {
	const entries: Buffer[] = [];
	// A transfer is limited, so it may end within an entry.
	for (let done = 0, at = 0; done < size; done += at) {
		const part = Buffer.from(tracee.read(tracee.arg(1) + done, size - done));
		for (at = 0; at + common.d_reclen + 2 <= part.length;) {
			const end = at + part.readUInt16LE(at + common.d_reclen);
			if (end > part.length || end === at) break;
			entries.push(part.subarray(at, end));
			at = end;
		}
		if (at === 0) return undefined;
	}
	return entries;
}

/** Undefined unless the entry may be a subfolder. */
function subfolderName(entry: Buffer, { d_type, d_name }: Layout): string | undefined {
	const type = entry.at(d_type);
	if (type !== DT_DIR && type !== DT_UNKNOWN) return undefined;
	const name = entry.toString('utf8', d_name, entry.indexOf(0, d_name));
	return name === '.' || name === '..' ? undefined : name;
}

function isBytecodeFolder({ machine }: ProgramState, { process, tracee }: Thread, name: string): boolean {
	return name === '__pycache__' && isLeftoverBytecode(`${process.pathOf(tracee.int(0))}/${name}`, machine);
}

/** Directory entries have the same inode numbers as `stat` shows. Folders with Faultline's output or with leftover bytecode are omitted. */
export const directorySyscalls: Handlers = {
	[call.getdents]: listDirectory(dirent),
	[call.getdents64]: listDirectory(dirent64),
};
