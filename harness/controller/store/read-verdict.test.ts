import { expect, it } from 'vitest';
import { witnessAbout } from '../../model/fixtures/witness.ts';
import type { Anomaly, JsonValue, Verdict } from '../../model/index.ts';
import { readVerdict } from './read-verdict.ts';

function read(anomaly: object): Anomaly | undefined {
	const shown = { type: 'x', message: 'y', operations: [0], ...anomaly } as Anomaly;
	const checkers = { any: { valid: false, anomalies: [shown], millis: 1 } } as const;
	return readVerdict({ checkers } as unknown as Verdict).checkers['any']?.anomalies[0];
}

const cycle = [
	{ from: 0, to: 4, type: 'rw', key: 'x', because: 'T1 did not see it' },
	{ from: 4, to: 0, type: 'wr', because: 'T1 saw it' },
];
const plain = { type: 'x', message: 'y', operations: [0] };

it('keeps evidence unchanged', () => {
	const anomaly = { witness: witnessAbout(2), cycle, at: { timeNanos: 5, node: 'n1' }, details: { level: 'a' } };
	expect(read(anomaly)).toEqual({ ...plain, ...anomaly });
	expect(read({})).toEqual(plain);
});

it('finds evidence in the format of early versions', () => {
	expect(read({ details: witnessAbout(2) })).toEqual({ ...plain, witness: witnessAbout(2) });
	expect(read({ details: { phenomenon: 'G2', cycle } })).toEqual({ ...plain, cycle, details: { phenomenon: 'G2' } });
	expect(read({ details: { node: 'n1', timeNanos: 5, event: 'timer' } })).toEqual({
		...plain,
		at: { timeNanos: 5, node: 'n1' },
		details: { event: 'timer' },
	});
	expect(read({ details: { fromNanos: 1, toNanos: 5, boundMs: 3 } })).toEqual({
		...plain,
		at: { timeNanos: 1, toNanos: 5 },
		details: { boundMs: 3 },
	});
	expect(read({ details: { key: 'k', node: 'n1' } })).toEqual({ ...plain, details: { key: 'k', node: 'n1' } });
});

it('omits evidence in an unknown format', () => {
	const strange: JsonValue[] = [null, 3, [], [{}], { finalPaths: [{ order: 'x' }] }];
	for (const value of strange) expect(read({ witness: value, cycle: value, at: value })).toEqual(plain);
});
