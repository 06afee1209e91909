import { dirname, posix } from 'node:path';
import { simulatedOutput } from '../../../../../model/assertions/sdk-lines.ts';
import { realFolderOf, statIn, targetOf } from '../../../../shared/host/paths-in-root.ts';
import { LineOutput } from '../../../../shared/line-output.ts';
import {
	__O_TMPFILE,
	AT_FDCWD,
	CLOSE_RANGE_UNSHARE,
	F_DUPFD,
	F_DUPFD_CLOEXEC,
	F_SETFL,
	F_SETLEASE,
	O_ACCMODE,
	O_APPEND,
	O_ASYNC,
	O_CLOEXEC,
	O_CREAT,
	O_EXCL,
	O_NONBLOCK,
	O_TRUNC,
	O_WRONLY,
} from '../../../../shared/linux-abi/fcntl.ts';
import { FIOCLEX, FIONBIO, FIONCLEX } from '../../../../shared/linux-abi/fs.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { O_NOFOLLOW } from '../../../../shared/linux-abi/x86-64/fcntl.ts';
import type { InputOpen, Open, OutputOpen } from '../../descriptors/open-files.ts';
import { absolutePath } from '../../disk/disk-mirror.ts';
import { linux } from '../../kernel/errors.ts';
import { isLeftoverBytecode } from '../../machine/python-bytecode.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Process, Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { isTerminalMaster } from '../../program/terminals.ts';
import type { Handlers } from '../handler.ts';
import { answerInterfaceRequest } from '../network/interface-ioctls.ts';
import { interfacesOf } from '../network/interfaces.ts';
import { socketTableFor } from '../network/proc-net.ts';
import { answerSocketRequest } from '../network/socket-status.ts';
import { lingerBeforeClose } from '../network/sockets.ts';
import { notePathChange } from '../path-change.ts';
import { substituteFor } from '../proc/substitutes.ts';
import { timesOfNewFile } from './attributes.ts';
import { openFifo } from './fifos.ts';
import { noteChange } from './file-writes.ts';
import { lockPart, releaseLocks } from './locks.ts';
import { noteUnmirrored } from './path-arguments.ts';

function open(program: ProgramState, thread: Thread, folder: number, pathAt: number, flags: number): SyscallOutcome {
	const { tracee, process } = thread;
	const name = tracee.readText(pathAt);
	if (name === '') return passthrough;
	const path = absolutePath(process, folder, name);
	const servedAs =
		(served: Open): SyscallOutcome =>
		(fd) => {
			if (fd >= 0) process.put(fd, served, (flags & O_CLOEXEC) !== 0);
		};
	if (path === '/dev/urandom' || path === '/dev/random') return servedAs({ kind: 'random', references: 0 });
	if (isTerminalMaster(path)) {
		return () => {
			program.usesTerminals = true;
		};
	}
	const ofFifo = openFifo(program, thread, path, flags);
	if (ofFifo !== undefined) return ofFifo;
	if (path === simulatedOutput) {
		const output = new LineOutput((line) => program.host.log(line));
		return servedAs({ kind: 'output', output, isLineBuffered: true, references: 0 });
	}
	if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC)) === 0) {
		const input = inputNamed(process, path);
		if (input !== undefined) return servedAs(input);
		if (isLeftoverBytecode(path, program.machine)) return -linux.ENOENT;
		const table = socketTableFor(program, process, path);
		const substitute = table ?? substituteFor(program, thread, path);
		if (substitute === undefined) {
			program.machine.openedForReading(path);
			return passthrough;
		}
		openInstead(program, thread, substitute);
		// The stop at the end of the syscall restores its path argument.
		return () => {};
	}
	const output = (flags & (O_WRONLY | O_APPEND)) === 0 ? undefined : outputNamed(process, path);
	if (output !== undefined) {
		// Programs may not open the descriptors of the init process, so the kernel would refuse `/proc/1/fd/1`.
		if ((flags & O_NOFOLLOW) === 0) openInstead(program, thread, '/dev/null');
		return servedAs(output);
	}
	if ((flags & (O_WRONLY | O_TRUNC)) === 0) program.machine.openedForUpdate(path);
	// The simulated disk learns of an existing file when it changes.
	if ((flags & (O_CREAT | O_TRUNC | __O_TMPFILE)) === 0) return passthrough;
	const isNew =
		(flags & (O_EXCL | __O_TMPFILE)) !== 0 ||
		statIn(process.root, program.disk.resolve(process, folder, path)) === undefined;
	return (fd) => {
		if (fd >= 0) openedForWriting(program, thread, fd, flags, isNew);
	};
}

/** The kernel reads the other path from the page that the program shares with its tracer. */
function openInstead({ clock }: ProgramState, thread: Thread, path: string): void {
	const { tracee } = thread;
	// Another thread would overwrite the path.
	thread.isUrgent = true;
	thread.changed = tracee.save();
	tracee.setArg(thread.call === call.openat ? 1 : 0, clock.putText(path));
	tracee.store();
}

function openedForWriting(program: ProgramState, thread: Thread, fd: number, flags: number, isNew: boolean): void {
	const { process } = thread;
	const { identities } = program.machine;
	const isTruncated = (flags & O_TRUNC) !== 0;
	program.disk.opened(process, fd, isTruncated);
	const file = process.file(fd);
	if (!file?.isRegular || file.size > 0) return;
	if (!isNew || identities.hasChanged(file.identity)) {
		if (isTruncated) noteChange(program, file);
		return;
	}
	identities.setTimes(file.identity, timesOfNewFile(program));
	if ((flags & __O_TMPFILE) !== 0) return;
	const path = process.pathOf(fd) ?? '/';
	notePathChange(program, process, dirname(path));
	noteUnmirrored(program, thread, path);
}

function duplicated(
	program: ProgramState,
	{ process }: Thread,
	from: number,
	closesOnExec: boolean,
): (fd: number) => void {
	return (fd) => {
		if (fd < 0 || fd === from) return;
		const open = process.open.get(from);
		if (open === undefined) process.close(fd);
		else process.put(fd, open, closesOnExec);
		process.lastCloses.duplicated(from, fd);
		// The replaced descriptor may have held a lock.
		program.locks.happened();
	};
}

/** Opening and closing. Files are served by the kernel, and the simulated disk learns of what a power failure may undo. */
export const openCloseSyscalls: Handlers = {
	[call.open]: (program, thread) => open(program, thread, AT_FDCWD, thread.tracee.arg(0), thread.tracee.int(1)),
	[call.openat]: (program, thread) =>
		open(program, thread, thread.tracee.int(0), thread.tracee.arg(1), thread.tracee.int(2)),
	[call.creat]: (program, thread) =>
		open(program, thread, AT_FDCWD, thread.tracee.arg(0), O_WRONLY | O_CREAT | O_TRUNC),
	[call.close](program, thread) {
		const { tracee, process } = thread;
		const open = process.open.get(tracee.int(0));
		const lingering = open?.kind === 'socket' ? lingerBeforeClose(program, thread, open) : undefined;
		if (lingering !== undefined) return lingering;
		// The other end of a pipe or of a pair has to learn of it.
		if (open === undefined || (open.kind === 'socket' && open.otherEnd !== undefined)) thread.changesReadiness = true;
		process.close(tracee.int(0));
		return releaseLocks(program);
	},
	[call.close_range](program, { tracee, process }) {
		const first = tracee.int(0) >>> 0;
		const last = tracee.int(1) >>> 0;
		const flags = tracee.int(2);
		// With `CLOSE_RANGE_CLOEXEC` or an invalid flag, nothing is closed.
		if ((flags & ~CLOSE_RANGE_UNSHARE) !== 0) return passthrough;
		const isInRange = (fd: number): boolean => fd >= first && fd <= last;
		for (const fd of [...process.open.keys()].filter(isInRange)) process.close(fd);
		process.lastCloses.closedAll(isInRange);
		process.forgetFiles();
		return releaseLocks(program);
	},
	[call.dup]: (program, thread) => duplicated(program, thread, thread.tracee.int(0), false),
	[call.dup2]: (program, thread) => duplicated(program, thread, thread.tracee.int(0), false),
	[call.dup3]: (program, thread) =>
		duplicated(program, thread, thread.tracee.int(0), (thread.tracee.int(2) & O_CLOEXEC) !== 0),
	[call.fcntl](program, thread) {
		const { tracee, process } = thread;
		const fd = tracee.int(0);
		const command = tracee.int(1);
		if (command === F_DUPFD || command === F_DUPFD_CLOEXEC) {
			return duplicated(program, thread, fd, command === F_DUPFD_CLOEXEC);
		}
		// The kernel would block the process that breaks the lease, in real time.
		if (command === F_SETLEASE) return program.refused(thread, 'fcntl F_SETLEASE', 'EINVAL');
		if (command === F_SETFL && (tracee.int(2) & O_ASYNC) !== 0) program.ignored(thread, 'fcntl O_ASYNC');
		const open = process.open.get(fd);
		if (open === undefined) return lockPart(program, thread) ?? passthrough;
		if (command === F_SETFL && 'isNonblocking' in open) open.isNonblocking = (tracee.int(2) & O_NONBLOCK) !== 0;
		return passthrough;
	},
	[call.ioctl](program, thread) {
		const { tracee, process } = thread;
		const answer = answerInterfaceRequest(tracee, () => interfacesOf(program));
		if (answer !== undefined) return answer;
		const open = process.open.get(tracee.int(0));
		if (open?.kind === 'output' && ![FIOCLEX, FIONCLEX, FIONBIO].includes(tracee.int(1))) return -linux.ENOTTY;
		if (open === undefined) return passthrough;
		const request = tracee.int(1);
		if (request === FIONBIO && 'isNonblocking' in open) open.isNonblocking = tracee.readU32(tracee.arg(2)) !== 0;
		if (open.kind === 'socket') return answerSocketRequest(program, thread, open) ?? passthrough;
		return passthrough;
	},
};

/** `/proc/1/fd/1` is the output of a container. */
const names = /^\/(?:dev\/std(out|err)|(?:dev|proc\/(?:self|\d+))\/fd\/(\d+))$/;
/** A log file, and a link or two between it and the output. */
const hopsMax = 3;

/**
 * The output that an absolute path names, such as `/dev/stderr` or a log file that is a link to it. The kernel would open the output's
 * placeholder, `/dev/null`.
 */
function outputNamed(process: Process, path: string, hops = 0): OutputOpen | undefined {
	const [name, stream, number] = names.exec(path) ?? [];
	if (name !== undefined) {
		const open = process.open.get(stream === undefined ? Number(number) : stream === 'out' ? 1 : 2);
		return open?.kind === 'output' ? open : undefined;
	}
	const real = realFolderOf(process.root, path);
	const target = hops < hopsMax ? targetOf(process.root + real) : undefined;
	return target === undefined ? undefined : outputNamed(process, posix.resolve(real, '..', target), hops + 1);
}

/** The emulated stdin, if the path is a name for it such as `/dev/stdin`. */
function inputNamed(process: Process, path: string): InputOpen | undefined {
	const [name, number = 0] = /^\/(?:dev\/stdin|(?:dev|proc\/self)\/fd\/(\d+))$/.exec(path) ?? [];
	const open = name === undefined ? undefined : process.open.get(Number(number));
	return open?.kind === 'input' ? open : undefined;
}
