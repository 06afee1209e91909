import { expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { simulation } from '../../runtimes/index.ts';
import { prepareTest } from '../prepare/prepare-test.ts';
import { resolveOptions } from '../prepare/resolve-options.ts';
import type { RecoveryAttempt } from './attempts.ts';
import { findKeyOutages } from './key-outages.ts';

const test = prepareTest(
	resolveOptions({ system: 'raft' }, registry, () => '1'),
	registry,
	simulation,
);

/** Each word is a kind and a key. With `!`, the attempt ends in an error. */
function failingKeysIn(words: string): readonly unknown[] {
	const attempts = words.split(' ').map((word, time): RecoveryAttempt => {
		const [kind = '', key] = word.split(/[:!]/);
		const end = word.endsWith('!')
			? ({ type: 'fail', outcome: 'error' } as const)
			: ({ type: 'ok', outcome: 'served' } as const);
		return { invoked: time, f: kind, kind, key, node: 'n1', process: 0, from: time, to: time, ...end };
	});
	return findKeyOutages(test, { attempts, faults: [], exitTimes: [] }).map(({ failed }) => failed[0].key);
}

it('suspects a key that fails after another kind only if that order works for other keys', () => {
	expect(failingKeysIn('get:a get:a drop:a get:a!')).toEqual([]);
	expect(failingKeysIn('get:a get:a drop:a get:a! drop:b get:b')).toEqual(['a']);
});
