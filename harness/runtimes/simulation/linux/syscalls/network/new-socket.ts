import {
	AF_INET,
	AF_INET6,
	AF_NETLINK,
	AF_PACKET,
	AF_UNIX,
	IPPROTO_ICMP,
	IPPROTO_ICMPV6,
	IPPROTO_TCP,
	IPPROTO_UDP,
	SOCK_DGRAM,
	SOCK_NONBLOCK,
	SOCK_RAW,
	SOCK_STREAM,
} from '../../../../shared/linux-abi/socket.ts';
import type { NetworkStack } from '../../../os/network/network-stack.ts';
import { SocketSettings } from '../../../os/network/settings.ts';
import { NotSimulated } from '../../../os/simulation-limit.ts';
import type { SocketOpen } from '../../descriptors/open-files.ts';
import { bufferLimit } from '../../descriptors/socket-option-table.ts';
import { setOption } from '../../descriptors/socket-options.ts';
import { linux } from '../../kernel/errors.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { openPlaceholder } from '../placeholder.ts';
import { openRouteSocket } from './netlink-sockets.ts';

const typeMask = 0xf;

export function networkOf({ host }: ProgramState): NetworkStack {
	if (host.network === undefined) throw new NotSimulated('uses an internet socket on a node without a network');
	return host.network;
}

/** @param type with the flags of socket(2) */
export function newSocket(
	type: number,
	isVersion6: boolean,
	settings: SocketSettings = new SocketSettings(),
): SocketOpen {
	return {
		kind: 'socket',
		isDatagram: (type & typeMask) === SOCK_DGRAM,
		isNonblocking: (type & SOCK_NONBLOCK) !== 0,
		isVersion6,
		options: new Map(),
		settings,
		socket: undefined,
		binding: undefined,
		isConnecting: false,
		local: { ip: isVersion6 ? '::' : '0.0.0.0', port: 0 },
		references: 0,
		drained: 0,
		filled: 0,
	};
}

/** socket(2). The machine has TCP and UDP, and behaves like a kernel without MPTCP or SCTP. */
export function openSocket(program: ProgramState, thread: Thread): SyscallOutcome {
	const { tracee } = thread;
	const family = tracee.int(0);
	const type = tracee.int(1);
	const protocol = tracee.int(2);
	const kind = type & typeMask;
	if (family === AF_UNIX) return passthrough;
	if (family === AF_NETLINK) return openRouteSocket(thread);
	if (family === AF_PACKET) return program.refused(thread, 'socket AF_PACKET', 'EPERM');
	if (family !== AF_INET && family !== AF_INET6) return -linux.EAFNOSUPPORT;
	if (kind === SOCK_RAW) return program.refused(thread, 'socket SOCK_RAW', 'EPERM');
	if (kind !== SOCK_STREAM && kind !== SOCK_DGRAM) return -linux.ESOCKTNOSUPPORT;
	if (kind === SOCK_DGRAM && (protocol === IPPROTO_ICMP || protocol === IPPROTO_ICMPV6))
		return program.refused(thread, 'socket IPPROTO_ICMP', 'EACCES');
	if (protocol !== 0 && protocol !== (kind === SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP)) return -linux.EPROTONOSUPPORT;
	const open = newSocket(type, family === AF_INET6);
	if (open.isDatagram) addDatagramSocket(program, open);
	return openPlaceholder(thread, type, () => open);
}

function addDatagramSocket(program: ProgramState, open: SocketOpen): void {
	const socket = networkOf(program).udp.open(open.settings);
	socket.local = open.local;
	// The program's clock is ahead of the node's while it runs, and behind it while it waits.
	socket.clock = () => {
		const own = program.wallNanos;
		const ofNode = program.host.wallNanos();
		// biome-ignore lint/complexity/useMathMinMax: `Math.max` throws for a bigint.
		return own > ofNode ? own : ofNode;
	};
	open.socket = socket;
	setOption(open, 'SO_RCVBUF', bufferLimit);
	setOption(open, 'SO_SNDBUF', bufferLimit);
}
