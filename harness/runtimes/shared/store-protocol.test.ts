import { expect, test } from 'vitest';
import { storeValueOf } from '../../model/client/store-values.ts';
import type { Message } from '../../model/index.ts';
import { StoreMemory, StoreProtocol } from './store-protocol.ts';

function open() {
	const log: string[] = [];
	const host = { node: 'n1', memory: new StoreMemory(), log: (line: string) => log.push(line), healthyFor: () => 0 };
	return { store: new StoreProtocol(host), log };
}

function request(type: string, fields: object = {}): Message {
	return { src: 'c1', dest: 'n1', body: { type, msg_id: 7, ...fields } };
}

function bodyAfter(type: string, line: string) {
	const { store } = open();
	store.request(request(type, { key: 'a', value: 'v1-30' }));
	store.nextLine();
	return store.receive(line)?.body;
}

const value = storeValueOf('v1-30');

test.each([
	[`ok ${value}`, 'v1-30'],
	[`OK "${value}"\r`, 'v1-30'],
	[`ok b'${value}'`, 'v1-30'],
	...['ok', 'ok ', 'ok None', 'ok null', 'ok <nil>', 'ok undefined'].map((line) => [line, null]),
	[`ok ${value.slice(0, 10)}`, 'the first 10 bytes of v1-30'],
	[`ok ${value.slice(0, 28)}\0\0`, 'v1-30, but from byte 28 of 30: ␀␀'],
	['ok junk', '4 bytes: junk'],
])('a get that is answered with %j returns %j', (line, label) => {
	expect(bodyAfter('get', line!)).toEqual({ type: 'get_ok', value: label, in_reply_to: 7 });
});

test('an error of the program is never a refusal', () => {
	expect(bodyAfter('get', 'error: disk')).toMatchObject({ type: 'error', code: 13, text: 'disk' });
	expect(bodyAfter('put', 'error disk')).toMatchObject({ type: 'error', code: 13, text: 'disk' });
});

test('the program gets one request at a time, and its other output is logged', () => {
	const { store, log } = open();
	store.request(request('put', { key: 'a', value: 'v1-30', sent: 1 }));
	store.request(request('compact', { sent: 2 }));
	expect([store.nextLine(), store.nextLine()]).toEqual([`put a ${value}`, undefined]);
	expect(store.receive('okay, recovering')).toBeUndefined();
	expect(store.receive('ok True')?.body).toEqual({ type: 'put_ok', in_reply_to: 7 });
	expect([store.nextLine(), log]).toEqual(['compact', ['okay, recovering']]);
});

test('a request that a later one has overtaken is turned away', () => {
	const { store } = open();
	expect(store.request(request('compact', { sent: 2 }))).toBeUndefined();
	expect(store.request(request('delete', { key: 'a', sent: 1 }))?.body).toMatchObject({ type: 'error', code: 11 });
});
