import { expect, it } from 'vitest';
import type { Clock } from '../../runtimes/cluster.ts';
import { LostRequests } from './lost-requests.ts';

it('gives up a request only once, also if the driver has stopped', () => {
	let now = 20;
	const timers: { readonly at: number; readonly fire: () => void }[] = [];
	const clock: Clock = {
		now: () => now,
		setTimer(nanos, fire) {
			timers.push({ at: now + nanos, fire });
			return () => {};
		},
	};
	const givenUp: number[] = [];
	const requests = new LostRequests(clock, 5, (process) => givenUp.push(process));
	requests.onEvent({ time: 0, process: 0, type: 'invoke', f: 'add', value: 1 });
	requests.onEvent({ time: 1, process: 0, type: 'ok', f: 'add', value: 1 });
	requests.onEvent({ time: 10, process: 1, type: 'invoke', f: 'add', value: 2 });
	requests.onFault({ id: 0, type: 'heal', time: now, nemesis: 'pause', fault: { kind: 'pause', nodes: ['n1'] } });

	const timer = timers.pop()!;
	now = timer.at;
	timer.fire();
	expect({ now, givenUp, timers }).toEqual({ now: 26, givenUp: [1], timers: [] });
});
