import { expect, it } from 'vitest';
import type { NodeId } from '../harness/model/index.ts';
import { viewOf } from './fixtures/cluster-view.ts';
import { traitorBridge, traitorConspiracy } from './traitor.ts';

it('a conspiracy pauses loyal leaders until a traitor leads, who contradicts itself and then crashes with others', () => {
	let leader: NodeId = 'n3';
	const view = { ...viewOf(4, 1), inspect: (node: NodeId) => ({ role: node === leader ? 'leader' : 'backup' }) };
	expect(traitorConspiracy.choose(view)).toEqual({ kind: 'pause', nodes: ['n3'] });
	leader = 'n1';
	expect(traitorConspiracy.choose(view)).toMatchObject({ kind: 'twins', nodes: ['n1'] });
	const crash = traitorConspiracy.choose(view);
	expect(crash).toMatchObject({ kind: 'crash' });
	expect(crash).toHaveProperty('nodes.0', 'n1');
	expect(crash).toHaveProperty('nodes.1');
	expect(traitorConspiracy.choose(view)).toMatchObject({ kind: 'twins' });
});

it('a bridge of traitors cuts none of their own links', () => {
	for (let seed = 0; seed < 20; seed++) {
		const fault = traitorBridge.choose(viewOf(4, seed));
		if (fault?.kind !== 'cut') throw new Error(`Expected a cut, got ${JSON.stringify(fault)}`);
		expect(fault.links).toHaveLength(4);
		expect(fault.links.every(({ from, to }) => from !== 'n1' && to !== 'n1')).toBe(true);
	}
});
