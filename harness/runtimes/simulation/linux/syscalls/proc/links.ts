import { readlinkSync, statSync } from 'node:fs';
import { AT_FDCWD } from '../../../../shared/linux-abi/fcntl.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { absolutePath } from '../../disk/disk-mirror.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { processPathOf } from './proc-path.ts';

/** The inode number in `pipe:[4711]`, `socket:[4711]`, `net:[4711]` and `/data/#4711 (deleted)`. */
const inodeNumber = /(?<=^\w+:\[)\d+(?=\]$)|(?<=\/#)\d+(?= \(deleted\)$)/;

/** @param first the index of the path among the arguments; the buffer and its size follow */
function readLink({ machine }: ProgramState, thread: Thread, folder: number, first: number): SyscallOutcome {
	const { tracee, process } = thread;
	const path = absolutePath(process, folder, tracee.readText(tracee.arg(first)));
	const link = processPathOf(thread, path.replace(/^\/dev\/fd\//, '/proc/self/fd/'));
	if (link === undefined || !/^(fd|ns)\/\w+$/.test(link.name)) return passthrough;
	const buffer = tracee.arg(first + 1);
	const capacity = tracee.int(first + 2);
	return (result) => {
		if (result < 0) return undefined;
		const file = `${process.root}${link.folder}/${link.name}`;
		const real = readlinkSync(file).replace(machine.root, '');
		if (!inodeNumber.test(real)) return undefined;
		const { dev: device, ino: inode } = statSync(file, { bigint: true });
		const stable = real.replace(inodeNumber, String(machine.identities.identify({ device, inode }).inode));
		const bytes = Buffer.from(stable).subarray(0, capacity);
		// The kernel's text may have been longer.
		tracee.write(buffer, Buffer.concat([bytes], Math.max(bytes.length, result)));
		return bytes.length;
	};
}

/** Links in `/proc` show the same inode numbers as `stat`. */
export const readLinkSyscalls: Handlers = {
	[call.readlink]: (program, thread) => readLink(program, thread, AT_FDCWD, 0),
	[call.readlinkat]: (program, thread) => readLink(program, thread, thread.tracee.int(0), 1),
};
