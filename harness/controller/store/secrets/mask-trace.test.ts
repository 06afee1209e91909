import { expect, it } from 'vitest';
import { addSecret } from '../../../model/secrets/known-secrets.ts';
import { describePayload } from '../../../runtimes/simulation/os/network/packet.ts';
import { maskTrace } from './mask-trace.ts';

it('masks HTTP credentials that Faultline was never told, and nothing else', () => {
	const packet = (text: string): string => JSON.stringify({ kind: 'send', body: { kind: 'data', window: 1, text } });
	const request = (credential: string): string =>
		packet(
			`POST /login HTTP/1.1\r\nIdempotency-Key: 7\r\nAuthorization: ${credential}\r\nCookie: ${credential}\r\n` +
				`X-Api-Key: ${credential}\r\n\r\n{"token": 5, "access_token": "${credential}"}`,
		);
	expect([...maskTrace([request('abcdefgh.12345678')])]).toEqual([request('***')]);
});

it('masks them in a binary packet', () => {
	const packet = (token: string): string =>
		JSON.stringify({ kind: 'send', body: { kind: 'data', window: 1, base64: btoa(`\0\r\nCookie: ${token}\r\n`) } });
	expect([...maskTrace([packet('abcdefgh')])]).toEqual([packet('***')]);
});

it('masks a secret in the type of a packet, which is the beginning of its request line', () => {
	const secret = 'Tn4c7JpW2dYs88qqB3kF6gZr5VmH9xLe0AuQ1oNi';
	addSecret('TYPE_TOKEN', secret);
	const line = (token: string): string => {
		const text = `GET /${'a'.repeat(45)}?key=${token} HTTP/1.1\r\n\r\n`;
		return JSON.stringify({ body: { type: describePayload('data', { text }), kind: 'data', window: 1, text } });
	};
	expect(line(secret)).toContain(`${secret.slice(0, 25)}"`);
	expect([...maskTrace([line(secret)])]).toEqual([line(`\${TYPE_TOKEN}`)]);
});

it('masks a secret in the stored name of a file, also if that name is cut', () => {
	addSecret('NAME_TOKEN', 'Zq8Xw3Lk9+Vb27RtYp4Hn6Jm1Gd5Fc0Ue==');
	const fileOf = (file: string): string =>
		JSON.parse([...maskTrace([JSON.stringify({ kind: 'sync', file })])][0]!).file;
	expect(fileOf('db-Zq8Xw3Lk9_Vb27RtYp4Hn6Jm1Gd5Fc0Ue__.log#5')).toBe(`db-\${NAME_TOKEN:encoded}.log#5`);
	expect(fileOf('Lk9_Vb27RtYp4Hn6Jm1Gd5Fc0Ue__.log#5')).toBe(`\${NAME_TOKEN:part}.log#5`);
});
