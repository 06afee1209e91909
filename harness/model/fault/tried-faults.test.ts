import { expect, test } from 'vitest';
import type { AimedFault, Fault, FaultEvent } from './fault.ts';
import { encodeTriedFaults, TriedFaults, triedFaultsIn } from './tried-faults.ts';

function killAt(target: string): AimedFault {
	return { kind: 'crash', nodes: ['n1'], at: { phase: 'serving', call: 'sync', target, occurrence: 1 } };
}

function event(type: FaultEvent['type'], id: number, fault: Fault): FaultEvent {
	return { time: 0, type, id, nemesis: 'some', fault };
}

const pause: Fault = { kind: 'pause', nodes: ['n2'] };
const alone = (target: string) => triedFaultsIn({ faults: [event('inject', 0, killAt(target))] });
const targets = (count: number, name: string) => Array.from({ length: count }, (_, index) => `${name}${index}`);

test('a key has the fault point, the kind of fault, and the other active fault', () => {
	const faults = [
		event('inject', 0, pause),
		event('inject', 1, killAt('log')),
		event('heal', 0, pause),
		event('heal', 1, killAt('log')),
		event('inject', 2, killAt('log')),
	];
	expect(triedFaultsIn({ faults })).toEqual(['serving sync log\nkill during pause', 'serving sync log\nkill alone']);
});

test('a run knows each injection of the earlier runs, and takes most others for new', () => {
	const tried = targets(100, 'tried');
	const triedFaults = new TriedFaults({ seed: '7', triedFaults: encodeTriedFaults(tried.flatMap(alone), '7') });
	const novelties = (some: readonly string[]) => some.map((target) => triedFaults.noveltyOf(killAt(target)));
	expect(new Set(novelties(tried))).toEqual(new Set(['nothing']));
	const isUntried = (novelty: string): boolean => novelty === 'faultPoint' || novelty === 'kind';
	expect(novelties(targets(100, 'new')).filter(isUntried).length).toBeGreaterThan(90);
	const powerFailures = tried.map((target) =>
		triedFaults.noveltyOf({ ...killAt(target), kind: 'crash', unsynced: 'lost' }),
	);
	expect(powerFailures.filter((one) => one === 'kind').length).toBeGreaterThan(75);
	triedFaults.onFault(event('inject', 0, pause));
	expect(novelties(tried).filter((one) => one === 'combination').length).toBeGreaterThan(80);
});

test('the option stays short, and other text is refused', () => {
	expect(encodeTriedFaults(targets(5000, 'file').flatMap(alone), '1').length).toBeLessThanOrEqual(385);
	expect(() => new TriedFaults({ seed: '1', triedFaults: 'no filter' })).toThrow('Expected `triedFaults`');
});
