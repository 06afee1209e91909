import type { ClientId, NodeId } from '../../../../model/index.ts';

/** A socket address: an IPv4 or IPv6 address and a port. */
export interface SocketAddress {
	readonly ip: string;
	readonly port: number;
}

/**
 * The address of a machine by its name: `10.0.0.3` for the node `n3`, and `10.1.0.7` for the client `c7`. A node also has every other
 * address `10.0.x.3`, for services that keep their networks apart. The services of a Compose project have `10.2.x.y`.
 */
export function addressOf(name: string): string {
	const number = numberOf(name);
	if (/^n\d+$/.test(name)) return `10.0.0.${number}`;
	return `10.${/^c\d+$/.test(name) ? 1 : 2}.${(number >> 8) & 255}.${number & 255}`;
}

/** The address of a node after this many faults `new-address`: `10.101.0.3` for `n3` after the first. */
export function movedAddressOf(name: string, moves: number): string {
	const number = numberOf(name);
	return moves === 0 ? addressOf(name) : `10.${100 + (moves % 100)}.${(number >> 8) & 255}.${number & 255}`;
}

/** The number in the name of a node or a client: 3 for `n3`. Other names get a stable 16-bit hash. */
export function numberOf(name: string): number {
	const [, digits] = /^[nc](\d+)$/.exec(name) ?? [];
	if (digits !== undefined) return Number(digits);
	return [...name].reduce((hash, letter) => (hash * 31 + letter.codePointAt(0)!) & 0xffff, 7);
}

/** The node with this IP address; undefined if there is none. */
export function nodeAt(ip: string, nodes: readonly NodeId[]): NodeId | undefined {
	const [, moves] = /^10\.1(\d\d)\./.exec(ip) ?? [];
	if (moves !== undefined) return nodes.find((node) => movedAddressOf(node, 100 + Number(moves)) === ip);
	const number = /^10\.0\.\d+\.(\d+)$/.exec(ip)?.[1];
	return nodes.find((node) => (number === undefined ? addressOf(node) === ip : node === `n${number}`));
}

/** The client with this IP address; undefined if it is not a client's. */
export function clientAt(ip: string): ClientId | undefined {
	const [, high, low] = /^10\.1\.(\d+)\.(\d+)$/.exec(ip) ?? [];
	return high === undefined ? undefined : `c${Number(high) * 256 + Number(low)}`;
}

export function isLoopback(ip: string): boolean {
	return ip.startsWith('127.') || ip === '::1';
}

/** Whether this is a wildcard address: `0.0.0.0` or `::`. */
export function isAnyAddress(ip: string): boolean {
	return ip === '0.0.0.0' || ip === '::';
}

/** Whether it is the broadcast address of all networks, or that of `10.0.0.0/8`. */
export function isBroadcast(ip: string): boolean {
	return ip === '255.255.255.255' || ip === '10.255.255.255';
}

/** Whether it is in `224.0.0.0/4`. */
export function isMulticast(ip: string): boolean {
	return /^2(2[4-9]|3\d)\./.test(ip);
}

export function formatAddress({ ip, port }: SocketAddress): string {
	return `${ip}:${port}`;
}

export function parseAddress(text: string): SocketAddress {
	const colon = text.lastIndexOf(':');
	return { ip: text.slice(0, colon), port: Number(text.slice(colon + 1)) };
}
