import { expect, test } from 'vitest';
import type { AimedFault, Fault, FaultEvent } from './fault.ts';
import { encodeStruck, Struck, struckIn } from './struck.ts';

function killAt(target: string): AimedFault {
	return { kind: 'crash', nodes: ['n1'], at: { phase: 'serving', call: 'sync', target, occurrence: 1 } };
}

function event(type: FaultEvent['type'], id: number, fault: Fault): FaultEvent {
	return { time: 0, type, id, nemesis: 'some', fault };
}

const pause: Fault = { kind: 'pause', nodes: ['n2'] };
const alone = (target: string) => struckIn({ faults: [event('inject', 0, killAt(target))] });
const targets = (count: number, name: string) => Array.from({ length: count }, (_, index) => `${name}${index}`);

test('a key has the place, the kind of fault, and the other active fault', () => {
	const faults = [
		event('inject', 0, pause),
		event('inject', 1, killAt('log')),
		event('heal', 0, pause),
		event('heal', 1, killAt('log')),
		event('inject', 2, killAt('log')),
	];
	expect(struckIn({ faults })).toEqual(['serving sync log\nkill during pause', 'serving sync log\nkill alone']);
});

test('a run knows each strike of the earlier runs, and takes most others for new', () => {
	const tried = targets(100, 'tried');
	const struck = new Struck({ seed: '7', struck: encodeStruck(tried.flatMap(alone), '7') });
	const novelties = (some: readonly string[]) => some.map((target) => struck.noveltyOf(killAt(target)));
	expect(new Set(novelties(tried))).toEqual(new Set(['nothing']));
	expect(novelties(targets(100, 'new')).filter((one) => one === 'place').length).toBeGreaterThan(80);
	struck.hear(event('inject', 0, pause));
	expect(novelties(tried).filter((one) => one === 'combination').length).toBeGreaterThan(80);
});

test('the option stays short, and other text is refused', () => {
	expect(encodeStruck(targets(5000, 'file').flatMap(alone), '1').length).toBeLessThanOrEqual(385);
	expect(() => new Struck({ seed: '1', struck: 'no filter' })).toThrow('Expected `--struck`');
});
