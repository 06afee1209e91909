import { expect, it } from 'vitest';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { IncomingStream } from '../os/network/incoming-stream.ts';
import { bytesOf, type Packet, type PacketKind } from '../os/network/packet.ts';
import { SocketSettings } from '../os/network/settings.ts';
import { Flow } from './flow.ts';
import { treatmentOf } from './treatments.ts';

function packetOf(kind: PacketKind, seq: number, text?: string): Packet {
	return { type: kind, kind, from: 'a:1', to: 'b:1', seq, ack: 0, window: 1_000, ...(text && { text }) };
}

it.each([
	['in order', [100, 110], 120],
	['behind packets that have swapped places', [110, 100], 120],
	['ahead of a packet that is late or lost', [100], 120],
	['ahead of several', [110], 130],
])('ends the stream at a truncated packet that arrives %s', (_, passed, truncated) => {
	const stream = new IncomingStream(100, new SocketSettings());
	const receive = (packet: Packet): void => {
		if (packet.kind !== 'reset') stream.take(packet.seq, packet.kind === 'fin' ? 'fin' : bytesOf(packet));
	};
	const flow = new Flow('n1', 'n2', packetOf('syn', 99), (_src, _dest, packet) => receive(packet));
	for (const packet of passed.map((seq) => packetOf('data', seq, '0123456789'))) {
		flow.note(packet);
		receive(packet);
	}
	const request = packetOf('data', truncated, '0123456789');
	flow.note(request);
	const context = { flow, random: createRandom('1', 'test'), isHttp: false, hit() {} };
	expect(treatmentOf({ kind: 'connection-truncated-request' }, request, context).passes(request, true)).toBe(false);
	expect(stream.hasEnded).toBe(true);
	expect(stream.expected).toBeLessThanOrEqual(truncated + 10);
});
