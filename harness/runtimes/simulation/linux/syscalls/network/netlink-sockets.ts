import { NETLINK_ROUTE } from '../../../../shared/linux-abi/netlink.ts';
import { AF_NETLINK, SOCK_NONBLOCK } from '../../../../shared/linux-abi/socket.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import type { NetlinkOpen } from '../../descriptors/open-files.ts';
import { writeSized } from '../../descriptors/socket-addresses.ts';
import { linux } from '../../kernel/errors.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import { openPlaceholder } from '../placeholder.ts';
import { interfacesOf } from './interfaces.ts';
import { answerRouteRequest } from './netlink-messages.ts';

/** `socket` for netlink(7). Only `NETLINK_ROUTE` exists: `getifaddrs`, Go's `net.Interfaces` and `ip` use it. */
export function openRouteSocket(thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	if (tracee.int(2) !== NETLINK_ROUTE) return -linux.EPROTONOSUPPORT;
	const type = tracee.int(1);
	const isNonblocking = (type & SOCK_NONBLOCK) !== 0;
	const port = process.namespacePid;
	return openPlaceholder(thread, type, () => {
		return { kind: 'routes', port, answers: [], isNonblocking, references: 0, drained: 0, filled: 0 };
	});
}

/** The calls that set up the socket. The network never changes, so a subscription has no effect. */
export function configureRouteSocket({ tracee, call: number }: Thread, open: NetlinkOpen): SyscallOutcome {
	if (number === call.getsockname) writeRouteAddress(tracee, tracee.arg(1), tracee.arg(2), open.port);
	if (number === call.bind) open.port = tracee.readU32(tracee.arg(1) + 4) || open.port;
	return number === call.getsockopt || number === call.listen ? passthrough : 0;
}

export function sendRouteRequest(program: ProgramState, open: NetlinkOpen, bytes: Uint8Array): number {
	open.answers.push(...answerRouteRequest(Buffer.from(bytes), open.port, interfacesOf(program)));
	return bytes.length;
}

/** `struct sockaddr_nl`. The kernel has port 0. */
export function writeRouteAddress(tracee: Tracee, at: number, sizeAt: number, port: number): void {
	const bytes = Buffer.alloc(12);
	bytes.writeUInt16LE(AF_NETLINK);
	bytes.writeUInt32LE(port, 4);
	writeSized(tracee, at, sizeAt, bytes);
}
