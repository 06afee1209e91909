import { describe, expect, it } from 'vitest';
import { ConnectionError, type HttpResponse } from '../../../model/index.ts';
import { ResponseParser } from './response-parser.ts';

/** Feeds a response in chunks of every size, because chunk boundaries must not matter. */
function parse(text: string | Buffer, method = 'GET'): readonly (HttpResponse | undefined)[] {
	const bytes = Buffer.from(text);
	return [1, 2, 3, 7, bytes.length].map((size) => {
		const parser = new ResponseParser(method);
		for (let at = 0; at < bytes.length; at += size) {
			const response = parser.push(bytes.subarray(at, at + size));
			if (response !== undefined) return response;
		}
		return parser.end();
	});
}

describe('a parser of HTTP responses', () => {
	it.each([
		['a length', 'HTTP/1.1 200 OK\r\nContent-Length: 6\r\nX-Leader: n2\r\n\r\nhällo'],
		[
			'chunks',
			// One chunk ends in the middle of a multi-byte character.
			Buffer.from(
				'HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\nX-Leader: n2\r\n\r\n2\r\nh\xc3\r\n4;a=b\r\n\xa4llo\r\n0\r\n\r\n',
				'latin1',
			),
		],
		['the end of the connection', 'HTTP/1.1 200 OK\r\nX-Leader: n2\r\n\r\nhällo'],
		['an interim response before it', 'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nX-Leader: n2\r\n\r\nhällo'],
	])('reads a body with %s', (_name, text) => {
		for (const response of parse(text)) {
			expect([response?.status, response?.headers['x-leader'], response?.text]).toEqual([200, 'n2', 'hällo']);
		}
	});

	it('expects no body after HEAD and 204', () => {
		expect(parse('HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n', 'HEAD')[0]?.text).toBe('');
		expect(parse('HTTP/1.1 204 No Content\r\n\r\n')[0]?.status).toBe(204);
	});

	it('rejects half a response, and what is no HTTP', () => {
		expect(() => parse('HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab')).toThrow(ConnectionError);
		expect(() => parse('SSH-2.0-OpenSSH\r\n\r\n')).toThrow('expected an HTTP response, got `SSH-2.0-OpenSSH`');
	});

	it.each([
		['Transfer-Encoding: chunked\r\n\r\n1\r\na\r\nzz\r\nb\r\n0\r\n\r\n', 'the body of the response is malformed'],
		['Transfer-Encoding: chunked\r\n\r\n1\r\nabc\r\n0\r\n\r\n', 'the body of the response is malformed'],
		['Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n', 'the connection ended before the response'],
		['Content-Length: many\r\n\r\nabc', 'a header of the response is malformed'],
		['Content-Length: -1\r\n\r\nabc', 'a header of the response is malformed'],
	])('never returns a truncated body: %j', (rest, message) => {
		expect(() => parse(`HTTP/1.1 200 OK\r\n${rest}`)).toThrow(message);
	});

	it.each([
		['HTTP/1.1 200 OK\r\nContent-Length: 0', true],
		['HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0', false],
		['HTTP/1.0 200 OK\r\nContent-Length: 0', false],
		['HTTP/1.0 200 OK\r\nConnection: Keep-Alive\r\nContent-Length: 0', true],
	])('says whether the connection can be reused after %j', (head, expected) => {
		const parser = new ResponseParser('GET');
		expect(parser.push(Buffer.from(`${head}\r\n\r\n`))?.status).toBe(200);
		expect(parser.canContinue).toBe(expected);
	});
});
