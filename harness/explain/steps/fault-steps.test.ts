import { expect, it } from 'vitest';
import type { Fault, FaultEvent } from '../../model/index.ts';
import { faultStep } from './fault-steps.ts';

const nodes = ['n1', 'n2'];
const event = (id: number, type: FaultEvent['type'], seconds: number, fault: Fault): FaultEvent => ({
	id,
	type,
	fault,
	time: seconds * 1e9,
	nemesis: 'test',
});
const stop: Fault = { kind: 'stop', nodes: ['n1'] };

it('dates a shutdown at its SIGTERM, and says if SIGKILL followed', () => {
	const stepOf = (seconds: number) =>
		faultStep({ ...event(0, 'inject', seconds, stop), orderedAt: 1e9 }, { nodes, faults: [] });
	expect(stepOf(2)).toMatchObject({ time: 1e9, text: 'n1 is shut down (SIGTERM)' });
	expect(stepOf(11)).toMatchObject({ time: 1e9, text: 'n1 is shut down (SIGTERM, and SIGKILL after 10 s)' });
});

it('does not say that a node restarts while another fault keeps it down', () => {
	const crash: Fault = { kind: 'crash', nodes };
	const faults = [
		event(0, 'inject', 1, stop),
		event(1, 'inject', 2, crash),
		event(1, 'heal', 3, crash),
		event(0, 'heal', 4, stop),
	];
	expect(faults.slice(2).map((one) => faultStep(one, { nodes, faults }).text)).toEqual([
		'n2 restarts, but another fault keeps n1 down',
		'n1 restarts',
	]);
});
