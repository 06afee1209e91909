import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { healthyLink } from '../../conditions.ts';
import { PeerWire } from './wire.ts';

it('passes the end after a message that is held back, even if the process was too busy to pass the message in time', async () => {
	const from = new PassThrough();
	const to = new PassThrough();
	const wire = new PeerWire({
		from: from as unknown as Socket,
		to: to as unknown as Socket,
		conditionOf: () => ({ ...healthyLink, reorderProbability: 1, reorderHoldMs: 20 }),
		random: createRandom('1', 'wire'),
	});
	wire.push(Buffer.from('{"held":1}\n'));
	wire.push(Buffer.from('ping\n'));
	busyFor(40);
	wire.end();
	expect(await text(to)).toBe('ping\n{"held":1}\n');
});

function busyFor(ms: number): void {
	const until = performance.now() + ms;
	while (performance.now() < until);
}
