import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it } from 'vitest';
import { textOfError } from './error-text.ts';

it('contains the cause, which `fetch` hides', async () => {
	const error: unknown = await fetch(`http://127.0.0.1:${await closedPort()}/`).catch((reason: unknown) => reason);
	expect((error as Error).message).toBe('fetch failed');
	expect(textOfError(error)).toMatch(/^fetch failed: connect ECONNREFUSED 127.0.0.1:/);
});

/** A port on which nothing listens any more. */
async function closedPort(): Promise<number> {
	const server = createServer().listen(0, '127.0.0.1');
	await once(server, 'listening');
	const { port } = server.address() as AddressInfo;
	server.close();
	await once(server, 'close');
	return port;
}

it.each([
	['an error', new Error('lost'), 'lost'],
	[
		'a cause',
		new Error('fetch failed', { cause: new Error('connect ECONNREFUSED') }),
		'fetch failed: connect ECONNREFUSED',
	],
	['a chain of causes', new Error('a', { cause: new Error('b', { cause: 'c' }) }), 'a: b: c'],
	[
		'a cause that the message contains',
		new Error('no answer: timeout', { cause: new Error('timeout') }),
		'no answer: timeout',
	],
	[
		'several errors',
		new AggregateError([new Error('::1 refused'), new Error('127.0.0.1 refused')]),
		'::1 refused; 127.0.0.1 refused',
	],
	[
		'several equal errors with a message',
		new AggregateError([new Error('refused'), new Error('refused')], 'failed'),
		'failed: refused',
	],
	['no message, but a code', Object.assign(new Error(''), { code: 'ECONNRESET' }), 'ECONNRESET'],
	['no message and no code', new TypeError(''), 'TypeError'],
	['a text', 'stopped', 'stopped'],
	['an object', { status: 500 }, '{"status":500}'],
	['nothing', undefined, 'undefined'],
])('describes %s', (_, error, text) => {
	expect(textOfError(error)).toBe(text);
});

it('ends for an error that is its own cause', () => {
	const error = new Error('again');
	error.cause = error;
	expect(textOfError(error)).toBe('again');
});
