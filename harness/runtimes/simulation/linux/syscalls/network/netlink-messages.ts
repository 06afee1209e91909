import {
	IFA_ADDRESS,
	IFA_BROADCAST,
	IFA_F_PERMANENT,
	IFA_LABEL,
	IFA_LOCAL,
	IFLA_ADDRESS,
	IFLA_BROADCAST,
	IFLA_IFNAME,
	IFLA_MTU,
	IFLA_OPERSTATE,
	IFLA_TXQLEN,
	NLM_F_ACK,
	NLM_F_DUMP,
	NLM_F_MULTI,
	NLMSG_DONE,
	NLMSG_ERROR,
	RT_SCOPE_HOST,
	RT_SCOPE_LINK,
	RT_SCOPE_UNIVERSE,
	RTA_DST,
	RTA_GATEWAY,
	RTA_OIF,
	RTA_PREFSRC,
	RTM_GETADDR,
	RTM_GETLINK,
	RTM_GETROUTE,
} from '../../../../shared/linux-abi/netlink.ts';
import { AF_INET, AF_INET6, AF_UNSPEC } from '../../../../shared/linux-abi/socket.ts';
import { bytesOfIp } from '../../descriptors/socket-addresses.ts';
import { linux } from '../../kernel/errors.ts';
import type { NetworkInterface } from './interfaces.ts';

/** `struct nlmsghdr` */
const headerSize = 16;
/** No machine has this address. Programs look for the default route to choose an interface. */
const gateway = '10.255.255.254';

/**
 * Handles a request of rtnetlink(7) about interfaces, addresses or routes. Returns the datagrams of the answer. A program cannot change
 * its network: that is refused with `EPERM`.
 *
 * @param port of the program's socket
 */
export function answerRouteRequest(request: Buffer, port: number, interfaces: readonly NetworkInterface[]): Buffer[] {
	if (request.length < headerSize) return [];
	const type = request.readUInt16LE(4);
	const message = (kind: number, flag: number, body: Buffer): Buffer => {
		const header = Buffer.alloc(headerSize);
		header.writeUInt32LE(headerSize + body.length);
		header.writeUInt16LE(kind, 4);
		header.writeUInt16LE(flag, 6);
		request.copy(header, 8, 8, 12);
		header.writeUInt32LE(port, 12);
		return Buffer.concat([header, body]);
	};
	const result = (error: number): Buffer[] => [
		message(NLMSG_ERROR, 0, Buffer.concat([int(-error), request.subarray(0, headerSize)])),
	];
	// Each group of types is: new, delete, get, set.
	if (type % 4 !== 2) return result(linux.EPERM);
	const body = request.subarray(headerSize);
	if ((request.readUInt16LE(6) & NLM_F_DUMP) === 0) {
		const one = lookUp(type, body, interfaces);
		if (typeof one === 'number') return result(one);
		return [message(type - 2, 0, one), ...((request.readUInt16LE(6) & NLM_F_ACK) === 0 ? [] : result(0))];
	}
	const parts = dump(type, body[0] ?? 0, interfaces).map((part) => message(type - 2, NLM_F_MULTI, part));
	const done = message(NLMSG_DONE, NLM_F_MULTI, int(0));
	return parts.length === 0 ? [done] : [Buffer.concat(parts), done];
}

function dump(type: number, family: number, interfaces: readonly NetworkInterface[]): readonly Buffer[] {
	if (type === RTM_GETLINK) return interfaces.map(linkOf);
	const asksFor = (wanted: number): boolean => family === AF_UNSPEC || family === wanted;
	if (type === RTM_GETADDR)
		return [
			...(asksFor(AF_INET) ? interfaces.map(addressOf) : []),
			...(asksFor(AF_INET6) ? [loopbackOfVersion6()] : []),
		];
	if (type !== RTM_GETROUTE || !asksFor(AF_INET)) return [];
	return interfaces
		.filter(({ broadcast }) => broadcast !== undefined)
		.flatMap((one) => [routeOf(one, 0), routeOf(one, one.prefixLength, bytesOfIp('10.0.0.0', false))]);
}

/** One interface by its index or name, or the route to one address. Returns an errno if there is none. */
function lookUp(type: number, body: Buffer, interfaces: readonly NetworkInterface[]): Buffer | number {
	if (type === RTM_GETLINK && body.length >= 16) {
		const name = attributeIn(body.subarray(16), IFLA_IFNAME)?.toString('latin1').split('\0')[0];
		const found = interfaces.find((one) => one.index === body.readInt32LE(4) || one.name === name);
		return found === undefined ? linux.ENODEV : linkOf(found);
	}
	if (type !== RTM_GETROUTE) return linux.EOPNOTSUPP;
	const destination = attributeIn(body.subarray(12), RTA_DST);
	const through = destination?.[0] === 127 ? interfaces[0] : interfaces[1];
	return destination?.length === 4 && through !== undefined ? routeOf(through, 32, destination) : linux.ENETUNREACH;
}

/** `struct ifinfomsg` */
function linkOf({ index, name, flags: bits, type, mtu, hardwareAddress, broadcast }: NetworkInterface): Buffer {
	const isUp = 6;
	const hasCarrier = 0x1_0000;
	return Buffer.concat([
		int(type << 16),
		int(index),
		int(bits | hasCarrier),
		int(0),
		attribute(IFLA_IFNAME, Buffer.from(`${name}\0`)),
		attribute(IFLA_TXQLEN, int(0)),
		attribute(IFLA_OPERSTATE, Uint8Array.of(isUp)),
		attribute(IFLA_MTU, int(mtu)),
		attribute(IFLA_ADDRESS, hardwareAddress),
		attribute(IFLA_BROADCAST, Buffer.alloc(6, broadcast === undefined ? 0 : 0xff)),
	]);
}

/** `::1` is the only IPv6 address of a machine. */
function loopbackOfVersion6(): Buffer {
	const address = attribute(IFA_ADDRESS, bytesOfIp('::1', true));
	return Buffer.concat([Uint8Array.of(AF_INET6, 128, IFA_F_PERMANENT, RT_SCOPE_HOST), int(1), address]);
}

/** `struct ifaddrmsg` */
function addressOf({ index, name, address, prefixLength, broadcast }: NetworkInterface): Buffer {
	return Buffer.concat([
		Uint8Array.of(AF_INET, prefixLength, IFA_F_PERMANENT, broadcast === undefined ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE),
		int(index),
		attribute(IFA_ADDRESS, address),
		attribute(IFA_LOCAL, address),
		...(broadcast === undefined ? [] : [attribute(IFA_BROADCAST, broadcast)]),
		attribute(IFA_LABEL, Buffer.from(`${name}\0`)),
	]);
}

/** `struct rtmsg`. The default route has no destination. */
function routeOf({ index, address }: NetworkInterface, prefixLength: number, destination?: Uint8Array): Buffer {
	const mainTable = 254;
	const byKernel = 2;
	const unicast = 1;
	const scope = destination === undefined ? RT_SCOPE_UNIVERSE : RT_SCOPE_LINK;
	return Buffer.concat([
		Uint8Array.of(AF_INET, prefixLength, 0, 0, mainTable, byKernel, scope, unicast),
		int(0),
		destination === undefined ? attribute(RTA_GATEWAY, bytesOfIp(gateway, false)) : attribute(RTA_DST, destination),
		attribute(RTA_PREFSRC, address),
		attribute(RTA_OIF, int(index)),
	]);
}

const aligned = (size: number): number => Math.ceil(size / 4) * 4;

/** `struct rtattr` */
function attribute(type: number, value: Uint8Array): Buffer {
	const bytes = Buffer.alloc(aligned(4 + value.length));
	bytes.writeUInt16LE(4 + value.length);
	bytes.writeUInt16LE(type, 2);
	bytes.set(value, 4);
	return bytes;
}

function attributeIn(attributes: Buffer, type: number): Buffer | undefined {
	for (let at = 0; at + 4 <= attributes.length;) {
		const size = attributes.readUInt16LE(at);
		if (attributes.readUInt16LE(at + 2) === type) return attributes.subarray(at + 4, at + size);
		at += aligned(Math.max(4, size));
	}
	return undefined;
}

function int(value: number): Buffer {
	const bytes = Buffer.alloc(4);
	bytes.writeInt32LE(value);
	return bytes;
}
