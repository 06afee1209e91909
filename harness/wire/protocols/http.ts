import { HTTPParser } from 'http-parser-js';
import { isCredentialField } from '../../model/secrets/rules.ts';
import { routeOf } from '../route.ts';
import { type DecodedExchange, type DecodedResponse, type Decoder, sizeOf, textOf, undecodable } from './decoder.ts';

/** HTTP/1.0 and HTTP/1.1 (RFC 9112). Of the headers, only `Idempotency-Key` is shown. */
export const http: Decoder = {
	protocol: 'http',
	recognizes: (client) => /^[A-Z]{3,9} \S+ HTTP\/1\.[01]\r?\n/.test(client.toString('latin1', 0, 8192)),
	decode,
};

interface HttpMessage {
	readonly start: number;
	readonly end: number;
	readonly method: string;
	readonly url: string;
	readonly status: number;
	readonly headers: ReadonlyMap<string, string>;
	readonly body: readonly Buffer[];
	readonly isComplete: boolean;
}

function* decode(client: Buffer, server: Buffer, isClosed: boolean): Iterable<DecodedExchange> {
	let sent = 0;
	let answered = 0;
	for (let request = read(client, sent); request?.isComplete; request = read(client, sent)) {
		const { method, url, start, end, headers } = request;
		let response = read(server, answered, { method, isClosed });
		while (response !== undefined && response.status < 200 && response.status !== 101)
			response = read(server, response.end, { method, isClosed });
		const key = headers.get('idempotency-key');
		const text = [method, url, key && `(Idempotency-Key: ${key})`, bodyOf(request)].filter(Boolean).join(' ');
		const route = routeOf(method, url);
		yield { request: { text, start, end }, route, response: response && responseOf(response), continues: false };
		// Another protocol follows.
		if (response?.status === 101 || method === 'CONNECT') undecodable();
		sent = end;
		answered = response === undefined || response.headers.get('connection') === 'close' ? server.length : response.end;
	}
}

function responseOf(response: HttpMessage): DecodedResponse {
	const { status, start, end, isComplete } = response;
	const body = bodyOf(response);
	const isError = status >= 400;
	const items = () => (isError || body === '' ? [] : elementsOf(body));
	return { text: `${status} ${body}${isComplete ? '' : '…'}`, start, end, isError, items };
}

/** The elements of a JSON list, which may be the only list in an object. Any other body is one element. */
function elementsOf(body: string): readonly string[] {
	try {
		const json = JSON.parse(body);
		const fields = Array.isArray(json) ? [['', json] as const] : Object.entries(json);
		const lists = fields.flatMap(([name, list]) => (Array.isArray(list) && !isCredentialField(name) ? [list] : []));
		return lists.length === 1 && !('id' in json) ? lists[0]!.map((element) => JSON.stringify(element)) : [body];
	} catch {
		return [body];
	}
}

/** The fields of a multipart body may be passwords. */
function bodyOf({ body, headers }: HttpMessage): string {
	const bytes = Buffer.concat(body);
	const isOpaque = headers.has('content-encoding') || /multipart|xml|html/i.test(headers.get('content-type') ?? '');
	return bytes.length === 0 ? '' : ((isOpaque ? undefined : textOf(bytes)) ?? sizeOf(bytes));
}

/**
 * Reads the message at an offset. Returns undefined if its head is incomplete.
 *
 * @param answering set for a response
 */
function read(
	bytes: Buffer,
	start: number,
	answering?: { readonly method: string; readonly isClosed: boolean },
): HttpMessage | undefined {
	const parser = new HTTPParser(answering === undefined ? HTTPParser.REQUEST : HTTPParser.RESPONSE);
	const body: Buffer[] = [];
	let head: Pick<HttpMessage, 'method' | 'url' | 'status' | 'headers'> | undefined;
	let isComplete = false;
	parser[HTTPParser.kOnHeadersComplete] = ({ method, url, statusCode: status, headers: fields }) => {
		const headers = new Map(fields.flatMap((name, i) => (i % 2 === 0 ? [[name.toLowerCase(), fields[i + 1]!]] : [])));
		if (!/^\d+$/.test(headers.get('content-length') ?? '0')) undecodable();
		head = { method: HTTPParser.methods[method] ?? '', url, status, headers };
		// 1 tells the parser that no body follows.
		return answering?.method === 'HEAD' || status < 200 || status === 204 || status === 304 ? 1 : 0;
	};
	parser[HTTPParser.kOnBody] = (chunk, _, length) => void (length < 0 ? undecodable() : body.push(chunk));
	parser[HTTPParser.kOnMessageComplete] = () => {
		isComplete = true;
	};
	let end = start;
	// The parser does not stop after a message, so it gets the head line by line, and a body in its exact length.
	while (!isComplete && end < bytes.length) {
		const remaining = head !== undefined && 'body_bytes' in parser ? Number(parser.body_bytes) : 0;
		const next = Math.min(bytes.length, remaining > 0 ? end + remaining : bytes.indexOf('\n', end) + 1 || bytes.length);
		if (typeof parser.execute(bytes.subarray(end, next)) !== 'number') undecodable();
		end = next;
	}
	if (!isComplete && answering?.isClosed) parser.finish();
	return head && { ...head, start, end, body, isComplete };
}
