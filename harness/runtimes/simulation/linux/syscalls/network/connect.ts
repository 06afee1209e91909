import { errno } from '../../../os/errno.ts';
import { isAnyAddress, isBroadcast, type SocketAddress } from '../../../os/network/addresses.ts';
import { TcpConnection } from '../../../os/network/connection.ts';
import { DatagramSocket } from '../../../os/network/datagram-socket.ts';
import { Listener } from '../../../os/network/listener.ts';
import { SocketRefusal } from '../../../os/network/socket.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { asTarget, readAddress } from '../../descriptors/socket-addresses.ts';
import { optionOf } from '../../descriptors/socket-options.ts';
import { linux, toLinux } from '../../kernel/errors.ts';
import type { SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { networkOf } from './new-socket.ts';
import { waitForSocket } from './socket-timeouts.ts';

/** connect(2). `AF_UNSPEC` dissolves the connection. */
export function connect(program: ProgramState, thread: Thread, open: SocketOpen): SyscallOutcome {
	const { tracee } = thread;
	const { socket } = open;
	const address = readAddress(tracee, tracee.arg(1), tracee.int(2), open.isVersion6);
	if (typeof address === 'number') return address;
	const remote = address && asTarget(address);
	const error = remote === undefined ? 0 : routeError(open, remote);
	if (error !== 0) return error;
	if (socket instanceof DatagramSocket) return connectDatagrams(program, open, socket, remote);
	if (remote === undefined) return disconnect(open);
	if (socket instanceof TcpConnection && open.isConnecting) return finishConnect(program, thread, open, socket);
	if (socket !== undefined) return -linux.EISCONN;
	const connection = networkOf(program).connect(remote, open.local, open.settings);
	if (connection instanceof SocketRefusal) return -toLinux(connection.code);
	open.socket = connection;
	open.local = connection.local;
	open.isConnecting = true;
	// An edge-triggered epoll may have reported the unconnected socket already.
	open.filled++;
	return open.isNonblocking ? -linux.EINPROGRESS : finishConnect(program, thread, open, connection);
}

/** Returns a negative errno if the socket cannot send to the address, and otherwise 0. IPv6 exists only on loopback. */
export function routeError(open: SocketOpen, { ip }: SocketAddress): number {
	if (ip.includes(':') ? ip !== '::1' : open.settings.isOnlyVersion6) return -linux.ENETUNREACH;
	if (!isBroadcast(ip)) return 0;
	return !open.isDatagram ? -linux.ENETUNREACH : optionOf(open, 'SO_BROADCAST') === 0 ? -linux.EACCES : 0;
}

function finishConnect(
	program: ProgramState,
	thread: Thread,
	open: SocketOpen,
	connection: TcpConnection,
): SyscallOutcome {
	if (connection.phase === 'connecting') {
		if (open.isNonblocking) return -linux.EALREADY;
		const outcome = waitForSocket(program, thread, optionOf(open, 'SO_SNDTIMEO'), () => connection.isWritable);
		return outcome === -linux.EAGAIN ? -linux.EINPROGRESS : outcome;
	}
	open.isConnecting = false;
	// Linux returns when the handshake ends, so a reset that has followed is reported by the next syscall.
	if (connection.wasEstablished) return 0;
	const { status } = connection;
	disconnect(open);
	return status === errno.success ? -linux.ECONNABORTED : -toLinux(status);
}

/** Returns a TCP socket to the state after `bind`. */
export function disconnect(open: SocketOpen): number {
	if (open.socket instanceof TcpConnection) open.socket.abort();
	else if (open.socket instanceof Listener) open.socket.close();
	if (open.otherEnd !== undefined) open.otherEnd.otherEnd = undefined;
	open.otherEnd = undefined;
	open.socket = undefined;
	open.isConnecting = false;
	open.local = open.binding?.local ?? { ip: open.isVersion6 ? '::' : '0.0.0.0', port: 0 };
	open.drained++;
	return 0;
}

function connectDatagrams(
	program: ProgramState,
	open: SocketOpen,
	socket: DatagramSocket,
	remote: SocketAddress | undefined,
): number {
	const error = remote === undefined ? 0 : ensureBound(open, socket);
	if (error !== 0) return error;
	socket.remote = remote;
	const { local } = socket;
	// Programs connect a UDP socket to find their own IP address.
	open.local =
		remote === undefined || !isAnyAddress(local.ip)
			? local
			: { ip: networkOf(program).sourceFor(remote.ip), port: local.port };
	return 0;
}

/** A UDP socket that sends needs a port for the replies. Returns 0 or a negative errno. */
export function ensureBound(open: SocketOpen, socket: DatagramSocket): number {
	if (socket.local.port !== 0) return 0;
	if (socket.bind(open.local) !== undefined) return -linux.EAGAIN;
	open.local = socket.local;
	return 0;
}
