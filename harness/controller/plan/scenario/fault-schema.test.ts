import fc from 'fast-check';
import { expect, test } from 'vitest';
import { viewOf } from '../../../../nemeses/fixtures/cluster-view.ts';
import { registry } from '../../../../registry.ts';
import { faultKinds } from '../../../model/index.ts';
import { faultSchema } from './fault-schema.ts';

const nemeses = [...registry.nemeses, ...registry.benchmarkFaults.flatMap(({ nemesis }) => nemesis ?? [])];

test.each(nemeses)('a fault of $name is the same after writing and reading', (nemesis) => {
	fc.assert(
		fc.property(fc.integer({ min: 1, max: 7 }), fc.nat(), (count, seed) => {
			const fault = nemesis.choose(viewOf(count, seed, { n1: { role: 'leader', term: 3 } }));
			if (fault !== undefined) expect(faultSchema.parse(JSON.parse(JSON.stringify(fault)))).toEqual(fault);
		}),
	);
});

test('the nemeses together choose every kind of fault, except the actions of a system', () => {
	expect(new Set(nemeses.flatMap(({ kinds }) => kinds))).toEqual(
		new Set(faultKinds.filter((kind) => kind !== 'action')),
	);
});
