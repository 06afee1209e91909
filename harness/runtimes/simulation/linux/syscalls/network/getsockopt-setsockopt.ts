import { IPPROTO_IP, IPPROTO_IPV6, IPPROTO_TCP, IPPROTO_UDP, SOL_SOCKET } from '../../../../shared/linux-abi/socket.ts';
import { describeSocketOption, socketOptionName } from '../../../../shared/linux-abi/socket-options.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { type SettableOption, settableOptions } from '../../descriptors/socket-option-table.ts';
import { optionOf, setOption } from '../../descriptors/socket-options.ts';
import { linux } from '../../kernel/errors.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { readOnlyOptions } from './socket-status.ts';

const sizes = { flag: 4, int: 4, timeval: 16, linger: 8, bytes: 0 } as const;

function hasLevel({ isDatagram, isVersion6 }: SocketOpen, level: number): boolean {
	if (level === IPPROTO_IPV6) return isVersion6;
	return level === SOL_SOCKET || level === IPPROTO_IP || level === (isDatagram ? IPPROTO_UDP : IPPROTO_TCP);
}

/** `setsockopt` on a TCP or UDP socket. `fast-path.c` handles the most frequent valid calls. */
export function setSocketOption(program: ProgramState, thread: Thread, open: SocketOpen): number {
	const { tracee } = thread;
	const level = tracee.int(1);
	const number = tracee.int(2);
	const size = tracee.int(4);
	const name = socketOptionName(level, number);
	if (!hasLevel(open, level) || (name !== undefined && name in readOnlyOptions)) return -linux.ENOPROTOOPT;
	const option = name && settableOptions[name];
	if (name === undefined || option === undefined)
		return program.refused(thread, `setsockopt ${describeSocketOption(level, number)}`, 'ENOPROTOOPT');
	// The options of IPv4 also take a single byte.
	const needed = level === IPPROTO_IP && size > 0 && size < 4 ? 1 : sizes[option.type];
	if (size < needed) return -linux.EINVAL;
	const bytes = tracee.read(tracee.arg(3), needed);
	if (bytes.length < needed) return -linux.EFAULT;
	const value = decode(option, bytes);
	if (value === undefined) return option.type === 'timeval' ? -linux.EDOM : -linux.EINVAL;
	if (name === 'IPV6_V6ONLY' && open.local.port !== 0) return -linux.EINVAL;
	const isIgnored = option.ignoredBy === 'all' || (option.ignoredBy === 'tcp' && !open.isDatagram);
	if (isIgnored && (option.type === 'bytes' ? size > 0 : value !== option.initial))
		program.ignored(thread, `setsockopt ${name}`);
	setOption(open, name, value);
	// The fast path knows how much fits into the buffers, and a writer may continue.
	if (name === 'SO_SNDBUF' || name === 'SO_RCVBUF') program.machine.shared.networkChanged();
	return 0;
}

/** `getsockopt` on a TCP or UDP socket. */
export function getSocketOption(program: ProgramState, thread: Thread, open: SocketOpen): number {
	const { tracee } = thread;
	const level = tracee.int(1);
	const number = tracee.int(2);
	const room = tracee.readU32(tracee.arg(4));
	if (room === undefined) return -linux.EFAULT;
	if (room >= 2 ** 31) return -linux.EINVAL;
	if (!hasLevel(open, level)) return open.isVersion6 ? -linux.ENOPROTOOPT : -linux.EOPNOTSUPP;
	const name = socketOptionName(level, number);
	const option = name && settableOptions[name];
	const value = name && (option === undefined ? readOnlyOptions[name]?.(open) : encode(option, optionOf(open, name)));
	if (value === undefined)
		return program.refused(thread, `getsockopt ${describeSocketOption(level, number)}`, 'ENOPROTOOPT');
	if (option?.type === 'bytes' && open.options.has(name!)) program.ignored(thread, `getsockopt ${name}`);
	const bytes = (typeof value === 'number' ? ints(value) : value).subarray(0, room);
	return tracee.write(tracee.arg(3), bytes) && tracee.writeU32(tracee.arg(4), bytes.length) ? 0 : -linux.EFAULT;
}

/** Returns undefined if the value is out of range. */
function decode({ type, check = (value) => value }: SettableOption, bytes: Buffer): number | undefined {
	if (type === 'bytes') return 0;
	if (type === 'timeval') return timeoutIn(bytes);
	if (type === 'linger') return bytes.readInt32LE(0) === 0 ? -1 : bytes.readUInt32LE(4);
	return check(bytes.length < 4 ? bytes[0]! : bytes.readInt32LE(0));
}

/** The `timeval` of `SO_RCVTIMEO` or `SO_SNDTIMEO` in nanoseconds, where 0 means no timeout. Undefined if it is invalid. */
export function timeoutIn(bytes: Buffer): number | undefined {
	const seconds = Number(bytes.readBigInt64LE(0));
	const micros = Number(bytes.readBigInt64LE(8));
	if (micros < 0 || micros >= 1e6) return undefined;
	// A negative timeout ends at once.
	return seconds < 0 ? 1 : seconds * 1e9 + micros * 1e3;
}

function encode({ type }: SettableOption, value: number): number | Buffer {
	if (type === 'bytes') return Buffer.alloc(0);
	if (type === 'linger') return ints(Number(value >= 0), Math.max(0, value));
	return type === 'timeval' ? ints(Math.floor(value / 1e9), 0, Math.floor((value % 1e9) / 1e3), 0) : value;
}

const ints = (...values: readonly number[]): Buffer => Buffer.from(Int32Array.from(values).buffer);
