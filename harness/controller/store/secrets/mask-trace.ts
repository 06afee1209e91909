import { hasSecrets, maskChunk, maskCredentials, maskData, maskPattern, maskText } from '../../../model/index.ts';
import { describePayload, type PacketKind } from '../../../runtimes/simulation/os/network/packet.ts';

/** Masks the lines of a trace, including the bytes of packets and of writes to files. The trace hash is computed from the real bytes. */
export function* maskTrace(lines: Iterable<string>): Generator<string> {
	for (const line of lines) yield maskLine(line);
}

function maskLine(line: string): string {
	const hasBytes = line.includes('"text":') || line.includes('"base64":');
	const mayChange =
		hasBytes || line.includes('"file":') ? hasSecrets() || mayHaveCredentials(line) : maskText(line) !== line;
	if (!mayChange) return line;
	const row: Record<string, unknown> = JSON.parse(line);
	// The stored name of a file is only the end of a long name.
	if (typeof row['file'] === 'string') row['file'] = maskChunk(row['file']);
	const masked = Object.entries(row).map(([name, value]) =>
		hasPayload(value) ? [name, maskPayload(value)] : Object.entries(maskData({ [name]: value })).flat(),
	);
	return JSON.stringify(Object.fromEntries(masked));
}

/** Most packets have none, and parsing them all takes a sixth of a run. `maskCredentials` needs a header or the name of a token. */
function mayHaveCredentials(line: string): boolean {
	if (!line.includes('"window":')) return false;
	const base64 = /"base64":"([^"]*)"/.exec(line)?.[1];
	return /(\r\n|\\r\\n)[\w-]+:|token|jwt/i.test(
		base64 === undefined ? line : Buffer.from(base64, 'base64').toString('latin1'),
	);
}

/** A packet, or a write to a file. */
interface Payload {
	/** Only a packet has it. */
	readonly kind?: PacketKind;
	readonly text?: string;
	readonly base64?: string;
}

function hasPayload(value: unknown): value is Payload {
	if (typeof value !== 'object' || value === null || !('window' in value || 'at' in value)) return false;
	const { text, base64 } = value as Payload;
	return typeof (text ?? base64) === 'string';
}

function maskPayload(payload: Payload): Payload {
	const { text, base64 = '', ...others } = payload;
	const original = text ?? Buffer.from(base64, 'base64').toString('latin1');
	const chunk = maskChunk(original);
	const bytes = 'window' in payload ? maskCredentials(chunk) : chunk;
	const masked = text === undefined ? { base64: Buffer.from(bytes, 'latin1').toString('base64') } : { text: bytes };
	const hasMasks = 'seq' in payload && bytes !== original;
	// The type of a TCP packet is the beginning of its request line, which may end within a secret.
	const isTypeStale = 'type' in payload && payload.kind === 'data' && bytes !== original;
	const type = isTypeStale && { type: describePayload('data', masked) };
	return { ...maskData(others), ...type, ...masked, ...(hasMasks && { masked: maskedLengths(original, bytes) }) };
}

/** The number of bytes that each mask has replaced. Without them, a reader could not find the following messages of a stream. */
function maskedLengths(original: string, masked: string): readonly number[] {
	const [first = '', ...following] = masked.split(maskPattern);
	let offset = first.length;
	return following.map((kept, i) => {
		const start = i === following.length - 1 ? original.length - kept.length : original.indexOf(kept, offset + 1);
		const length = Math.max(0, start - offset);
		offset += length + kept.length;
		return length;
	});
}
