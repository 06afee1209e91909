import {
	AF_INET,
	AF_INET6,
	FIOASYNC,
	IPPROTO_TCP,
	IPPROTO_UDP,
	SIOCATMARK,
	SIOCINQ,
	SIOCOUTQ,
	SIOCOUTQNSD,
	SOCK_DGRAM,
	SOCK_STREAM,
} from '../../../../shared/linux-abi/socket.ts';
import { type SocketOptionName, tcpStates } from '../../../../shared/linux-abi/socket-options.ts';
import { errno } from '../../../os/errno.ts';
import { TcpConnection } from '../../../os/network/connection.ts';
import { DatagramSocket } from '../../../os/network/datagram-socket.ts';
import { Listener } from '../../../os/network/listener.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { linux, toLinux } from '../../kernel/errors.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';

/** The options that programs can only read. A number is an `int`. */
export const readOnlyOptions: Readonly<Partial<Record<SocketOptionName, (open: SocketOpen) => number | Buffer>>> = {
	SO_TYPE: ({ isDatagram }) => (isDatagram ? SOCK_DGRAM : SOCK_STREAM),
	SO_DOMAIN: ({ isVersion6 }) => (isVersion6 ? AF_INET6 : AF_INET),
	SO_PROTOCOL: ({ isDatagram }) => (isDatagram ? IPPROTO_UDP : IPPROTO_TCP),
	SO_ACCEPTCONN: ({ socket }) => Number(socket instanceof Listener),
	SO_SNDLOWAT: () => 1,
	SO_ERROR: takeError,
	// Only a Unix socket knows its peer: the PID is 0, and user and group are -1.
	SO_PEERCRED: () => Buffer.alloc(12).fill(0xff, 4),
	TCP_INFO: tcpInfoOf,
};

function takeError({ socket }: SocketOpen): number {
	if (socket instanceof DatagramSocket) return toLinux(socket.takeError());
	const status = socket instanceof TcpConnection ? socket.status : errno.success;
	return status === errno.inProgress ? 0 : toLinux(status);
}

/** The state in `TCP_INFO` and in the tables of `/proc/net`, which use these numbers for UDP as well. */
export function stateOf({ socket }: SocketOpen): number {
	if (socket instanceof TcpConnection) return tcpStates[socket.tcpState];
	if (socket instanceof Listener) return tcpStates.LISTEN;
	return socket?.remote === undefined ? tcpStates.CLOSE : tcpStates.ESTABLISHED;
}

/** Offsets in `struct tcp_info`, whose times are in microseconds. Its counters and the fields of congestion control stay 0. */
const info = {
	retransmits: 2,
	rto: 8,
	sendMss: 16,
	receiveMss: 20,
	unacked: 24,
	sacked: 28,
	mtu: 60,
	rtt: 68,
	window: 80,
	size: 104,
} as const;
const mtu = 1500;
const mss = 1448;
const initialWindow = 10;

function tcpInfoOf(open: SocketOpen): Buffer {
	const { socket } = open;
	const bytes = Buffer.alloc(info.size);
	bytes.writeUInt8(stateOf(open));
	if (socket instanceof Listener) {
		bytes.writeUInt32LE(socket.queued, info.unacked);
		bytes.writeUInt32LE(socket.backlog, info.sacked);
	} else if (socket instanceof TcpConnection) {
		const { attempts, roundTrip, size, end, next } = socket.outgoing;
		bytes.writeUInt8(Math.min(attempts, 255), info.retransmits);
		bytes.writeUInt32LE(Math.round(roundTrip.timeout * 1000), info.rto);
		bytes.writeUInt32LE(mss, info.sendMss);
		bytes.writeUInt32LE(mss, info.receiveMss);
		bytes.writeUInt32LE(Math.ceil((size - (end - next)) / mss), info.unacked);
		bytes.writeUInt32LE(mtu, info.mtu);
		bytes.writeUInt32LE(Math.max(1, Math.round(roundTrip.smoothed * 1000)), info.rtt);
		bytes.writeUInt32LE(initialWindow, info.window);
	}
	return bytes;
}

/** Handles an `ioctl` of tcp(7) or udp(7). Returns undefined for other requests. */
export function answerSocketRequest(program: ProgramState, thread: Thread, { socket }: SocketOpen): number | undefined {
	const { tracee } = thread;
	const answer = (value: number): number => (tracee.writeU32(tracee.arg(2), value) ? 0 : -linux.EFAULT);
	const outgoing = socket instanceof TcpConnection && socket.phase !== 'connecting' ? socket.outgoing : undefined;
	switch (tracee.int(1)) {
		case SIOCINQ:
			if (socket instanceof Listener) return -linux.EINVAL;
			return answer(socket instanceof TcpConnection || socket instanceof DatagramSocket ? socket.available : 0);
		case SIOCOUTQ:
			return socket instanceof Listener ? -linux.EINVAL : answer(outgoing?.size ?? 0);
		case SIOCOUTQNSD:
			return answer(outgoing === undefined ? 0 : outgoing.end - outgoing.next);
		case SIOCATMARK:
			return answer(0);
		case FIOASYNC:
			if (tracee.readU32(tracee.arg(2)) !== 0) program.ignored(thread, 'ioctl FIOASYNC');
			return undefined;
		default:
			return undefined;
	}
}
