import { expect, test } from 'vitest';
import type { FaultPointCall, Nemesis, Novelty, ReachedCall } from '../harness/model/index.ts';
import { faultPointError, faultPointKill } from './fault-point.ts';
import { viewOf } from './fixtures/cluster-view.ts';

function callOf(call: FaultPointCall, errors: ReachedCall['errors'] = [], node = 'n1'): ReachedCall {
	return { node, at: { phase: 'serving', call, target: 'log', occurrence: 1 }, errors };
}

/** The faults of a nemesis that waits again after each of them, over 60 seeds. */
function faultsOf(nemesis: Nemesis, calls: readonly ReachedCall[], novelty: Novelty = 'combination') {
	return Array.from({ length: 60 }).flatMap((_, seed) => {
		const choose = nemesis.waitForCall!(viewOf(1, seed), () => novelty);
		return calls.flatMap((call) => choose(call) ?? []);
	});
}

const busy = Array.from({ length: 300 }, () => callOf('sync', ['EIO']));

test('one rename among 300 syncs gets a tenth of the injections or more', () => {
	const faults = faultsOf(faultPointKill, [...busy, callOf('rename')]);
	expect(faults.filter(({ at }) => at.call === 'rename').length / faults.length).toBeGreaterThan(0.1);
});

test('an untried fault point is mostly hit at its first call, and an injection that has been tried comes last', () => {
	const injections = (novelty: Novelty, calls: readonly ReachedCall[]) =>
		faultsOf(faultPointKill, calls, novelty).length;
	expect(injections('faultPoint', [callOf('rename')])).toBeGreaterThan(35);
	expect(injections('nothing', busy)).toBeLessThan(0.7 * injections('combination', busy));
	expect(injections('nothing', busy)).toBeGreaterThan(0);
});

test('reads and external nodes are never hit', () => {
	const faults = faultsOf(faultPointKill, [...busy, callOf('read'), callOf('rename', [], 'gateway')]);
	expect(new Set(faults.map(({ at }) => at.call))).toEqual(new Set(['sync']));
});

test('a call gets only the errors that Linux can return for it', () => {
	const faults = faultsOf(faultPointError, [...busy, callOf('write'), callOf('create', ['ENOSPC'])]);
	const hits = faults.map((fault) => `${fault.at.call} ${fault.kind === 'syscall-error' && fault.error}`);
	expect(new Set(hits)).toEqual(new Set(['sync EIO', 'create ENOSPC']));
});
