import { expect, it } from 'vitest';
import { ConnectionTimers } from './connection-timers.ts';

it('expires connections at their current deadlines, in the order of their creation', () => {
	const timers = new ConnectionTimers();
	const expired: number[] = [];
	const connections = [5, 3, 4, 9, 6].map((deadline, index) => ({
		deadline,
		expire() {
			expired.push(index);
			this.deadline += 10;
		},
	}));
	for (const connection of connections) {
		timers.add(connection);
		timers.update(connection);
	}
	connections[2]!.deadline = 8;
	connections[3]!.deadline = 1;
	timers.update(connections[3]!);
	connections[4]!.deadline = Number.POSITIVE_INFINITY;
	expect([timers.expire(5), expired]).toEqual([8, [0, 1, 3]]);
	expect([timers.expire(8), expired]).toEqual([11, [0, 1, 3, 2]]);
});
