import { expect, it, vi } from 'vitest';
import type { Completion } from '../history/operation.ts';
import { UsageError } from '../support/errors.ts';
import { type AsyncClient, asyncClient } from './async-client.ts';
import type { Client, ClientContext } from './client.ts';
import { ConnectionError, type HttpResponse, type SendRequest } from './connection.ts';

const read = { f: 'read', value: null };

function open(client: AsyncClient): Client {
	return asyncClient(() => client)({} as ClientContext);
}

function completionOf(client: Client): Promise<Completion> {
	return new Promise((resolve) => client.invoke(read, resolve));
}

it('returns the result of the promise', async () => {
	const refused: Completion = { type: 'fail', error: 'refused' };
	expect(await completionOf(open({ invoke: async () => refused }))).toEqual(refused);
});

it('ends an operation in info if its promise rejects', async () => {
	const client = open({ invoke: () => Promise.reject(new Error('the connection was lost')) });
	expect(await completionOf(client)).toEqual({ type: 'info', error: 'the connection was lost' });
	const throwing = open({
		invoke() {
			throw new Error('at once');
		},
	});
	expect(await completionOf(throwing)).toEqual({ type: 'info', error: 'at once' });
});

it('records the cause of an error, also if the client returns the error itself', async () => {
	const error = new TypeError('fetch failed', {
		cause: new AggregateError([new Error('connect ECONNREFUSED ::1:80')]),
	});
	const expected = 'fetch failed: connect ECONNREFUSED ::1:80';
	expect(await completionOf(open({ invoke: () => Promise.reject(error) }))).toEqual({ type: 'info', error: expected });
	const returning = open({ invoke: async () => ({ type: 'fail', error: error as unknown as string }) });
	expect(await completionOf(returning)).toEqual({ type: 'fail', error: expected });
});

it('ends the run if the client cannot work', async () => {
	const error = new UsageError('Install the package `pg`');
	const stopRun = vi.fn();
	const client = asyncClient(() => ({ invoke: () => Promise.reject(error) }))({
		stopRun,
	} as Partial<ClientContext> as ClientContext);
	await completionOf(client);
	expect(stopRun).toHaveBeenCalledWith(error);
});

it('ends the run if the client returns what JSON cannot represent', async () => {
	const stopRun = vi.fn();
	const client = asyncClient(() => ({ invoke: async () => ({ type: 'ok', value: { items: [1, Number('x')] } }) }))({
		stopRun,
	} as Partial<ClientContext> as ClientContext);
	await completionOf(client);
	expect(stopRun).toHaveBeenCalledWith(new UsageError('Expected the client to return JSON data for `read`, got NaN'));
});

it('ends the run if the client returns ok without a value', async () => {
	const stopRun = vi.fn();
	const client = asyncClient(() => ({ invoke: async () => ({ type: 'ok' }) as Completion }))({
		stopRun,
	} as Partial<ClientContext> as ClientContext);
	await completionOf(client);
	expect(stopRun.mock.calls[0]![0]).toBeInstanceOf(UsageError);
	expect(stopRun.mock.calls[0]![0].message).toMatch(/a `value` with the `type` ok for `read`/);
});

it('aborts the open operation when it is closed, and closes the client', async () => {
	const close = vi.fn(() => Promise.reject(new Error('closed already')));
	const client = open({
		invoke: (_, signal) =>
			new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
		close,
	});
	const completion = completionOf(client);
	client.close?.();
	expect(await completion).toMatchObject({ type: 'info' });
	expect(close).toHaveBeenCalledOnce();
});

it.each([{ type: 'okay' }, undefined])('ends the run if the client returns %j', async (result) => {
	const stopRun = vi.fn();
	const create = asyncClient(() => ({ invoke: async () => result as unknown as Completion }));
	await completionOf(create({ stopRun } as Partial<ClientContext> as ClientContext));
	expect(String(stopRun.mock.calls[0]?.[0])).toContain(
		'Expected the client to return the `type` ok, fail or info for `read`',
	);
});

it.each<[string, Completion['type'], (get: (path: string) => Promise<unknown>) => Promise<unknown>]>([
	['its only request', 'fail', (get) => get('ECONNREFUSED')],
	['its second request', 'info', (get) => get('/').then(() => get('ECONNREFUSED'))],
	['one of two requests', 'info', (get) => Promise.all([get('ECONNREFUSED'), get('/')])],
	['a request after other work', 'info', (get) => Promise.resolve().then(() => get('ECONNREFUSED'))],
	['nothing, but a connection breaks', 'info', (get) => get('ECONNRESET')],
])('an operation whose server refuses %s ends in %s', async (_, type, operate) => {
	const http: SendRequest = async (_node, _method, path) => {
		if (path === '/') return { status: 200 } as HttpResponse;
		throw new ConnectionError(path as 'ECONNREFUSED');
	};
	const create = asyncClient((context) => ({
		async invoke() {
			await operate((path) => context.http('n1', 'GET', path));
			return { type: 'ok', value: null };
		},
	}));
	expect(await completionOf(create({ http } as ClientContext))).toMatchObject({ type });
});
