import {
	SIOCGIFADDR,
	SIOCGIFBRDADDR,
	SIOCGIFCONF,
	SIOCGIFFLAGS,
	SIOCGIFHWADDR,
	SIOCGIFINDEX,
	SIOCGIFMTU,
	SIOCGIFNAME,
	SIOCGIFNETMASK,
	SIOCGIFTXQLEN,
} from '../../../../shared/linux-abi/netlink.ts';
import { AF_INET } from '../../../../shared/linux-abi/socket.ts';
import { linux } from '../../kernel/errors.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import type { NetworkInterface } from './interfaces.ts';

const requests = {
	name: SIOCGIFNAME,
	list: SIOCGIFCONF,
	flags: SIOCGIFFLAGS,
	address: SIOCGIFADDR,
	broadcast: SIOCGIFBRDADDR,
	mask: SIOCGIFNETMASK,
	mtu: SIOCGIFMTU,
	hardwareAddress: SIOCGIFHWADDR,
	index: SIOCGIFINDEX,
	queueLength: SIOCGIFTXQLEN,
} as const;
const known: ReadonlySet<number> = new Set(Object.values(requests));
/** `struct ifreq`: a name, then a value. */
const nameSize = 16;
const requestSize = 40;

/** Handles an `ioctl` of netdevice(7). Returns undefined for other requests. */
export function answerInterfaceRequest(
	tracee: Tracee,
	interfaces: () => readonly NetworkInterface[],
): number | undefined {
	const request = tracee.int(1);
	const at = tracee.arg(2);
	if (!known.has(request)) return undefined;
	if (request === requests.list) return list(tracee, at, interfaces());
	const asked = Buffer.from(tracee.read(at, requestSize));
	if (asked.length < requestSize) return -linux.EFAULT;
	const [name] = asked.toString('latin1', 0, nameSize).split('\0');
	const found = interfaces().find((one) =>
		request === requests.name ? one.index === asked.readInt32LE(nameSize) : one.name === name,
	);
	if (found === undefined) return -linux.ENODEV;
	tracee.write(at, describe(found, request));
	return 0;
}

/** `struct ifconf`: the size of a buffer, and its address. Without a buffer, the program asks for the size. */
function list(tracee: Tracee, at: number, interfaces: readonly NetworkInterface[]): number {
	const buffer = tracee.readNumber(at + 8);
	const count = buffer === 0 ? interfaces.length : Math.floor((tracee.readU32(at) ?? 0) / requestSize);
	const bytes = Buffer.concat(interfaces.slice(0, count).map((one) => describe(one, requests.address)));
	if (buffer !== 0) tracee.write(buffer, bytes);
	tracee.writeU32(at, bytes.length);
	return 0;
}

function describe(one: NetworkInterface, request: number): Buffer {
	const bytes = Buffer.alloc(requestSize);
	bytes.write(one.name, 'latin1');
	const value = bytes.subarray(nameSize);
	const setAddress = (address: Uint8Array): void => {
		value.writeUInt16LE(AF_INET);
		value.set(address, 4);
	};
	if (request === requests.address) setAddress(one.address);
	else if (request === requests.broadcast) setAddress(one.broadcast ?? new Uint8Array(4));
	else if (request === requests.mask) setAddress(maskOf(one));
	else if (request === requests.hardwareAddress) {
		value.writeUInt16LE(one.type);
		value.set(one.hardwareAddress, 2);
	} else if (request === requests.flags) value.writeInt32LE(one.flags);
	else if (request === requests.mtu) value.writeInt32LE(one.mtu);
	else if (request !== requests.queueLength) value.writeInt32LE(one.index);
	return bytes;
}

function maskOf({ prefixLength }: NetworkInterface): Buffer {
	const mask = Buffer.alloc(4);
	mask.writeInt32BE(-1 << (32 - prefixLength));
	return mask;
}
