import { expect, it } from 'vitest';
import type { Conversation } from '../../wire/conversation.ts';
import { hopsOf, markJobs } from './hops.ts';

/** A replica that pulls the whole state of another one, which has 10,000 values. */
function pulls(count: number): Conversation {
	const items = Array(100).fill(Array.from({ length: 100 }, (_, id) => id).join(', '));
	const exchanges = Array.from({ length: count }, (_, sentAt) => {
		const message = { seq: 0, sentAt, arrivedAt: sentAt };
		const response = { ...message, text: '200', isError: false, items: () => items };
		return { request: { ...message, text: 'GET /state' }, route: 'GET /state', response };
	});
	return { from: 'n1', to: 'n2', clientAddress: '', serverAddress: '', protocol: 'http', exchanges };
}

it('refuses traffic that would not fit into the memory', () => {
	expect(() => markJobs(hopsOf([pulls(1)]), new Map())).not.toThrow();
	expect(() => markJobs(hopsOf([pulls(10_000)]), new Map())).toThrow('too much data');
});
