import type { SocketAddress } from './addresses.ts';

/** Each machine has a name server at the address that Docker uses. It speaks DNS over UDP (RFC 1035). */
export const nameServer: SocketAddress = { ip: '127.0.0.11', port: 53 };

const headerSize = 12;
const types = { A: 1, PTR: 12 } as const;
const codes = { success: 0, formatError: 1, serverFailure: 2, noSuchName: 3 } as const;
/** A response from an authority that also offers recursion. */
const responseFlags = 0x8480;
const recursionDesired = 0x0100;
const defaultTtlSeconds = 600;

/** A name with one of its IPv4 addresses. */
export interface HostEntry {
	readonly name: string;
	readonly ip: string;
	/** How long a resolver may cache it. Default: 10 minutes. */
	readonly ttlSeconds?: number;
}

/** Reads the IPv4 entries of a file in the format of hosts(5). */
export function parseHosts(text: string): readonly HostEntry[] {
	return text.split('\n').flatMap((line) => {
		const [ip = '', ...names] = line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/);
		return /^\d+(\.\d+){3}$/.test(ip) ? names.map((name) => ({ name, ip })) : [];
	});
}

/** The name that a query asks for; undefined if the bytes are not a query. */
export function nameInQuery(bytes: Uint8Array): string | undefined {
	return bytes.length < headerSize ? undefined : questionOf(Buffer.from(bytes))?.name;
}

/**
 * Returns the response, which is `NXDOMAIN` for an unknown name. Returns undefined if the bytes are not a query.
 *
 * @param fails answers with `SERVFAIL`, which is a temporary error
 */
export function answerQuery(bytes: Uint8Array, hosts: readonly HostEntry[], fails = false): Uint8Array | undefined {
	const query = Buffer.from(bytes);
	if (query.length < headerSize || query[2]! >= 0x80) return undefined;
	const question = questionOf(query);
	const records = fails ? [] : question && recordsFor(question.name, question.type, hosts);
	const code = question === undefined ? codes.formatError : records === undefined ? codes.noSuchName : codes.success;
	const flags = responseFlags | (query.readUInt16BE(2) & recursionDesired) | (fails ? codes.serverFailure : code);
	const header = words(query.readUInt16BE(0), flags, question === undefined ? 0 : 1, records?.length ?? 0, 0, 0);
	return Buffer.concat([header, query.subarray(headerSize, question?.end ?? headerSize), ...(records ?? [])]);
}

function questionOf(query: Buffer): { name: string; type: number; end: number } | undefined {
	const labels: string[] = [];
	let at = headerSize;
	for (let size = query[at] ?? 0; size > 0; size = query[at] ?? 0) {
		labels.push(query.toString('latin1', at + 1, at + 1 + size));
		at += 1 + size;
	}
	const end = at + 5;
	if (query.readUInt16BE(4) !== 1 || end > query.length) return undefined;
	return { name: labels.join('.').toLowerCase(), type: query.readUInt16BE(at + 1), end };
}

/** Returns undefined if the name does not exist. A name that exists may have no record of the type. */
function recordsFor(name: string, type: number, hosts: readonly HostEntry[]): readonly Buffer[] | undefined {
	const named = hosts.filter((host) => host.name === name);
	if (named.length > 0)
		return type === types.A ? named.map((host) => record(type, host.ip.split('.').map(Number), host.ttlSeconds)) : [];
	const owner = hosts.find(({ ip }) => `${ip.split('.').reverse().join('.')}.in-addr.arpa` === name);
	if (owner === undefined) return undefined;
	const labels = owner.name.split('.').flatMap((label) => [label.length, ...Buffer.from(label, 'latin1')]);
	return type === types.PTR ? [record(type, [...labels, 0])] : [];
}

function record(type: number, data: readonly number[], ttlSeconds = defaultTtlSeconds): Buffer {
	const nameOfQuestion = 0xc000 | headerSize;
	const internet = 1;
	return Buffer.concat([words(nameOfQuestion, type, internet, 0, ttlSeconds, data.length), Buffer.from(data)]);
}

const words = (...values: readonly number[]): Buffer =>
	Buffer.from(values.flatMap((value) => [value >> 8, value & 255]));
