import { posix } from 'node:path';
import { transfer } from '../../../shared/linux-abi/libc.ts';
import { socketOptionName } from '../../../shared/linux-abi/socket-options.ts';
import {
	bits,
	fileWriteBytes,
	recordBytes,
	recordKinds,
	socketOptionBytes,
} from '../../../shared/linux-abi/stubs/layout.generated.ts';
import type { TcpConnection } from '../../os/network/connection.ts';
import type { OutputOpen, SocketOpen } from '../descriptors/open-files.ts';
import { setOption } from '../descriptors/socket-options.ts';
import type { Process } from '../process/process.ts';
import { replayEvent, replayPass } from './loopback-pairs.ts';

/** What the calls in the log change, beside their process: see `ProgramState`. */
export interface ReplayTarget {
	wakeFutex(word: string, count: number): number;
	fileWritten(process: Process, fd: number, bytes: Uint8Array, position: number, time: number): void;
	readonly machine: { openedForReading(path: string): void };
	readonly locks: { happened(): void };
}

/** Replays the syscalls that `fast-path.c` has handled. Returns the connections that received bytes from their pair. */
export function replayLog(program: ReplayTarget, process: Process, log: Buffer, end: number): readonly TcpConnection[] {
	const readers: TcpConnection[] = [];
	for (let at = 0; at < end;) {
		const kind = log.readUInt32LE(at + recordBytes.kind);
		const fd = log.readUInt32LE(at + recordBytes.fd);
		const size = log.readUInt32LE(at + recordBytes.size);
		at += recordBytes.payload;
		if (kind !== recordKinds.sent && kind !== recordKinds.passed && kind < recordKinds.fileWritten) {
			replaySyscall(program, process, kind, fd, size);
			continue;
		}
		const content = log.subarray(at, at + size);
		if (kind === recordKinds.passed) readers.push(replayPass(process.open.get(fd) as SocketOpen, content));
		else if (kind === recordKinds.opened) program.machine.openedForReading(posix.normalize(content.toString()));
		else replayWrite(program, process, kind, fd, content);
		at += Math.ceil(size / 4) * 4;
	}
	return readers;
}

function replaySyscall(program: ReplayTarget, process: Process, kind: number, fd: number, size: number): void {
	if (kind === recordKinds.futexWoken) program.wakeFutex(process.privateFutexKey(size * 2 ** 32 + fd), 1);
	else if (kind === recordKinds.polled) replayEvent(process, fd, size);
	else if (kind === recordKinds.closed) {
		process.close(fd);
		program.locks.happened();
	} else {
		const open = process.open.get(fd & ~bits.shortRead) as SocketOpen;
		if (kind === recordKinds.read) open.socket?.read(transfer.bytes.subarray(0, size));
		if (kind === recordKinds.wouldBlock || (fd & bits.shortRead) !== 0) open.drained++;
	}
}

function replayWrite(program: ReplayTarget, process: Process, kind: number, fd: number, content: Buffer): void {
	const open = process.open.get(fd);
	if (kind === recordKinds.sent) (open as SocketOpen).socket?.write(content);
	else if (kind === recordKinds.printed) (open as OutputOpen).output.write(content);
	else if (kind === recordKinds.optionSet) {
		const { level, name, value } = socketOptionBytes;
		setOption(
			open as SocketOpen,
			socketOptionName(content.readInt32LE(level), content.readInt32LE(name))!,
			content.readInt32LE(value),
		);
	} else {
		const position = Number(content.readBigUInt64LE(fileWriteBytes.position));
		program.fileWritten(
			process,
			fd,
			new Uint8Array(content.subarray(fileWriteBytes.bytes)),
			position,
			Number(content.readBigUInt64LE(fileWriteBytes.time)),
		);
	}
}
