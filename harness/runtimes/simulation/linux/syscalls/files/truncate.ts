import { AT_FDCWD } from '../../../../shared/linux-abi/fcntl.ts';
import {
	FALLOC_FL_COLLAPSE_RANGE,
	FALLOC_FL_INSERT_RANGE,
	FALLOC_FL_KEEP_SIZE,
	FALLOC_FL_PUNCH_HOLE,
	FALLOC_FL_ZERO_RANGE,
} from '../../../../shared/linux-abi/fs.ts';
import { syscall } from '../../../../shared/linux-abi/libc.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../../shared/linux-abi/x86-64/registers.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handlers } from '../handler.ts';
import { notePathChange } from '../path-change.ts';
import { noteChange } from './file-writes.ts';

/** Gives a file at least this size. The kernel only has to change the size: to fill 64 MB with zeros takes it 25 ms. */
function extend(program: ProgramState, thread: Thread, size: number): SyscallOutcome {
	const { tracee, process } = thread;
	const fd = tracee.int(0);
	const file = process.file(fd);
	if (file?.isRegular !== true) return passthrough;
	if (file.size >= size) return 0;
	thread.changed = tracee.save();
	tracee.set(registers.originalRax, call.ftruncate);
	tracee.setArg(1, size);
	tracee.store();
	return (result) => {
		if (result !== 0) return;
		program.disk.extended(process, fd, size);
		noteChange(program, file);
	};
}

/** The kernel's files are in tmpfs, which has no `FALLOC_FL_ZERO_RANGE` and needs memory for each allocated page. */
function allocate(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	const fd = tracee.int(0);
	const mode = tracee.int(1);
	const from = tracee.arg(2);
	const size = tracee.arg(3);
	if (mode === 0) return extend(program, thread, from + size);
	if (!program.disk.has(process, fd)) return passthrough;
	if (mode === FALLOC_FL_KEEP_SIZE) return 0;
	if (mode === FALLOC_FL_COLLAPSE_RANGE)
		return program.refused(thread, 'fallocate FALLOC_FL_COLLAPSE_RANGE', 'EOPNOTSUPP');
	if (mode === FALLOC_FL_INSERT_RANGE) return program.refused(thread, 'fallocate FALLOC_FL_INSERT_RANGE', 'EOPNOTSUPP');
	const punch = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
	if (mode !== punch && (mode & ~FALLOC_FL_KEEP_SIZE) !== FALLOC_FL_ZERO_RANGE) return passthrough;
	const file = process.file(fd)!;
	// The kernel knows the error.
	if (syscall(call.fallocate, file.handle, punch, from, size) < 0) return passthrough;
	program.disk.punched(process, fd, from, size);
	noteChange(program, file);
	return mode === FALLOC_FL_ZERO_RANGE ? extend(program, thread, from + size) : 0;
}

/** Syscalls that change the size of a file. */
export const truncateSyscalls: Handlers = {
	[call.fallocate]: allocate,
	[call.ftruncate](program, { tracee, process }) {
		const fd = tracee.int(0);
		const size = tracee.arg(1);
		return (result) => {
			const file = process.file(fd);
			if (result !== 0 || file === undefined) return;
			program.disk.resized(process, fd, size);
			noteChange(program, file);
		};
	},
	[call.truncate](program, { tracee, process }) {
		const path = program.disk.resolve(process, AT_FDCWD, tracee.readText(tracee.arg(0)));
		return (result) => {
			if (result !== 0) return;
			program.disk.truncated(process, path);
			notePathChange(program, process, path);
		};
	},
};
