import { expect, it } from 'vitest';
import { run } from '../../../../index.ts';

it.each(['39', '43', '78'])('removed nodes are members again after a short recovery: seed %s', async (seed) => {
	const { verdict } = await run({ system: 'raft', nemesis: 'swarm', time: '5s', recovery: '300ms', seed });
	expect(verdict.valid).toBe(true);
});
