import { dirname } from 'node:path/posix';
import { AT_FDCWD } from '../../../../shared/linux-abi/fcntl.ts';
import {
	AF_UNIX,
	SHUT_RD,
	SHUT_RDWR,
	SHUT_WR,
	SOCK_CLOEXEC,
	SOCK_NONBLOCK,
	SOCK_STREAM,
} from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { TcpConnection } from '../../../os/network/connection.ts';
import { DatagramSocket } from '../../../os/network/datagram-socket.ts';
import { backlogMax, Listener } from '../../../os/network/listener.ts';
import { SocketRefusal } from '../../../os/network/socket.ts';
import { scratchAddress } from '../../clock/clock-page.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { readAddress, writeAddress } from '../../descriptors/socket-addresses.ts';
import { optionOf } from '../../descriptors/socket-options.ts';
import { pairUp } from '../../fast-path/loopback-pairs.ts';
import { linux, toLinux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handler, Handlers } from '../handler.ts';
import { notePathChange } from '../path-change.ts';
import { openPlaceholder } from '../placeholder.ts';
import { connect, disconnect } from './connect.ts';
import { getSocketOption, setSocketOption } from './getsockopt-setsockopt.ts';
import { configureRouteSocket } from './netlink-sockets.ts';
import { networkOf, newSocket, openSocket } from './new-socket.ts';
import { getUnixOption, setUnixOption, waitForSocket } from './socket-timeouts.ts';
import { acceptUnix, connectUnix } from './unix-connections.ts';

type OnSocket = (program: ProgramState, thread: Thread, open: SocketOpen) => SyscallOutcome;

/** @param inKernel handles a Unix socket, or a descriptor that is no socket */
function onSocket(handle: OnSocket, inKernel: Handler = () => passthrough): Handler {
	return (program, thread) => {
		const open = thread.process.open.get(thread.tracee.int(0));
		if (open?.kind === 'routes') return configureRouteSocket(thread, open);
		return open?.kind === 'socket' ? handle(program, thread, open) : inKernel(program, thread);
	};
}

function bind(program: ProgramState, { tracee }: Thread, open: SocketOpen): number {
	const address = readAddress(tracee, tracee.arg(1), tracee.int(2), open.isVersion6) ?? -linux.EAFNOSUPPORT;
	if (typeof address === 'number') return address;
	const { socket } = open;
	if (open.local.port !== 0 || (open.settings.isOnlyVersion6 && !address.ip.includes(':'))) return -linux.EINVAL;
	const network = networkOf(program);
	if (address.port === 0 && optionOf(open, 'IP_BIND_ADDRESS_NO_PORT') !== 0 && network.isOwn(address.ip))
		open.local = address;
	else if (socket instanceof DatagramSocket) {
		const refusal = socket.bind(address);
		if (refusal !== undefined) return -toLinux(refusal.code);
		open.local = socket.local;
	} else {
		const binding = network.bind(address, open.settings);
		if (binding instanceof SocketRefusal) return -toLinux(binding.code);
		open.binding = binding;
		open.local = binding.local;
	}
	return 0;
}

function listen(program: ProgramState, { tracee }: Thread, open: SocketOpen): number {
	if (open.isDatagram) return -linux.EOPNOTSUPP;
	const socket = open.socket ?? networkOf(program).listen(open.local, open.settings);
	if (socket instanceof SocketRefusal) return -toLinux(socket.code);
	if (!(socket instanceof Listener)) return -linux.EINVAL;
	socket.backlog = Math.min(tracee.int(1) >>> 0, backlogMax);
	open.socket = socket;
	open.local = socket.local;
	return 0;
}

function accept(program: ProgramState, thread: Thread, open: SocketOpen): SyscallOutcome {
	const { tracee, process } = thread;
	const { socket, isVersion6 } = open;
	const flags = thread.call === call.accept4 ? tracee.int(3) : 0;
	if (open.isDatagram) return -linux.EOPNOTSUPP;
	if (!(socket instanceof Listener) || (flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) !== 0) return -linux.EINVAL;
	if (!socket.isReadable) {
		open.drained++;
		if (open.isNonblocking) return -linux.EAGAIN;
		return waitForSocket(program, thread, optionOf(open, 'SO_RCVTIMEO'), () => socket.isReadable);
	}
	const addressAt = tracee.arg(1);
	const sizeAt = tracee.arg(2);
	// The connection stays in the backlog if the process has no free descriptor.
	thread.isUrgent = true;
	return openPlaceholder(thread, SOCK_STREAM | flags, () => {
		const connection = socket.accept() as TcpConnection;
		writeAddress(tracee, addressAt, sizeAt, connection.remote, isVersion6);
		const accepted = newSocket(SOCK_STREAM | flags, isVersion6, connection.settings);
		accepted.socket = connection;
		accepted.local = connection.local;
		for (const [name, value] of open.options) accepted.options.set(name, value);
		pairUp(process, accepted);
		if (accepted.otherEnd !== undefined) program.machine.shared.networkChanged();
		return accepted;
	});
}

function shutdown(_: ProgramState, { tracee }: Thread, open: SocketOpen): number {
	const { socket } = open;
	const how = tracee.int(1);
	if (how < SHUT_RD || how > SHUT_RDWR) return -linux.EINVAL;
	if (socket instanceof Listener) return how === SHUT_WR ? 0 : disconnect(open);
	if (socket instanceof DatagramSocket) {
		// It takes effect, and wakes readers, even if it fails.
		socket.endsReading ||= how !== SHUT_WR;
		socket.endsWriting ||= how !== SHUT_RD;
		socket.arrivals++;
		return socket.remote === undefined ? -linux.ENOTCONN : 0;
	}
	if (!(socket instanceof TcpConnection) || socket.tcpState === 'CLOSE') return -linux.ENOTCONN;
	if (socket.phase === 'connecting') {
		socket.cancelConnect();
		return 0;
	}
	if (how !== SHUT_WR) socket.endReading();
	if (how !== SHUT_RD) socket.endWriting();
	open.drained++;
	return 0;
}

function getPeerName(_: ProgramState, { tracee }: Thread, { socket, isVersion6 }: SocketOpen): number {
	const isUnconnected =
		socket instanceof TcpConnection && (socket.tcpState === 'CLOSE' || socket.tcpState === 'SYN_SENT');
	if (socket?.remote === undefined || isUnconnected) return -linux.ENOTCONN;
	writeAddress(tracee, tracee.arg(1), tracee.arg(2), socket.remote, isVersion6);
	return 0;
}

/** With `SO_LINGER`, the last `close` of a connection waits until the peer has all data. Returns undefined if it need not wait. */
export function lingerBeforeClose(program: ProgramState, thread: Thread, open: SocketOpen): SyscallOutcome | undefined {
	const { socket, settings, references } = open;
	if (!settings.linger || references > 1 || !(socket instanceof TcpConnection) || socket.available > 0)
		return undefined;
	const isDone = (): boolean => socket.tcpState === 'CLOSE' || socket.tcpState === 'FIN_WAIT2';
	const until = program.deadline(thread, settings.linger * 1e6);
	if (!socket.wasEstablished || isDone() || program.now >= until) return undefined;
	socket.endWriting();
	return program.block(thread, { until, isReady: isDone, isUninterruptible: true });
}

/** Sockets: their other ends are in the simulation. */
export const socketSyscalls: Handlers = {
	[call.socket]: openSocket,
	[call.bind]: onSocket(bind, bindUnix),
	[call.listen]: onSocket(listen),
	[call.accept]: onSocket(accept, acceptUnix),
	[call.accept4]: onSocket(accept, acceptUnix),
	[call.connect]: onSocket(connect, connectUnix),
	[call.shutdown]: onSocket(shutdown),
	[call.getsockname]: onSocket((_, { tracee }, { local, isVersion6 }) => {
		writeAddress(tracee, tracee.arg(1), tracee.arg(2), local, isVersion6);
		return 0;
	}),
	[call.getpeername]: onSocket(getPeerName),
	[call.setsockopt]: onSocket(setSocketOption, setUnixOption),
	[call.getsockopt]: onSocket(getSocketOption, getUnixOption),
};

const familySize = 2;
const nameCount = 0x10_0000;

/** `bind` of a socket that the kernel handles. */
function bindUnix(program: ProgramState, thread: Thread): SyscallOutcome {
	if (thread.tracee.int(2) === familySize) return autobind(program, thread);
	return (result) => {
		if (result === 0) noteSocketFile(program, thread);
	};
}

/** A name outside the abstract namespace is a new entry of its folder. */
function noteSocketFile(program: ProgramState, { tracee, process }: Thread): void {
	const address = tracee.read(tracee.arg(1), tracee.int(2));
	if (address.length <= familySize || address.readUInt16LE(0) !== AF_UNIX) return;
	const [name] = address.toString('utf8', familySize).split('\0');
	if (!name) return;
	const path = program.disk.resolve(process, AT_FDCWD, name);
	program.disk.madeSpecial(path);
	notePathChange(program, process, dirname(path));
}

/** A `bind` without a name gets five hexadecimal digits in the abstract namespace: see unix(7). The kernel would choose them at random. */
function autobind({ machine }: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	const family = Buffer.from(tracee.read(tracee.arg(1), familySize));
	if (family.length !== familySize || family.readUInt16LE(0) !== AF_UNIX) return passthrough;
	const name = (machine.autobinds++ % nameCount).toString(16).padStart(5, '0');
	const address = Buffer.concat([family, Buffer.from(`\0${name}`)]);
	tracee.write(scratchAddress, address);
	// Another thread would overwrite the address.
	thread.isUrgent = true;
	thread.changed = tracee.save();
	tracee.setArg(1, scratchAddress);
	tracee.setArg(2, address.length);
	tracee.store();
	// Linux lets a socket that already has a name ask for one.
	return (result) => (result === -linux.EINVAL ? 0 : undefined);
}
