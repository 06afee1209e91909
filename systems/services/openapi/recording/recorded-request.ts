import type { Fields, HttpExchange, JsonValue } from '../../../../harness/model/index.ts';
import { decodeSegment } from '../call.ts';
import { formType, multipartType } from '../description/operations.ts';
import { cookiesSetBy, parseBody } from '../requests.ts';

/** A successful exchange with its parts decoded. */
export interface RecordedRequest extends Pick<HttpExchange, 'method' | 'headers' | 'status'> {
	/** The path as it was sent, without the query. */
	readonly path: string;
	/** The decoded segments of the path. The first is empty. */
	readonly segments: readonly string[];
	readonly query: Fields;
	readonly contentType: string;
	readonly body: JsonValue | undefined;
	/** The uploaded files by their fields. */
	readonly files: Readonly<Record<string, { readonly name: string; readonly type: string }>>;
	readonly cookies: Readonly<Record<string, string>>;
	readonly response: JsonValue;
	readonly location: string | undefined;
	readonly setCookies: Readonly<Record<string, string>>;
}

export function decodeExchange(exchange: HttpExchange): RecordedRequest {
	const { method, target, headers, status, responseHeaders, responseBody } = exchange;
	const [, given = '', query = ''] = /^([^?#]*)\??([^#]*)/s.exec(target) ?? [];
	// Servlet containers append the session to a path.
	const path = given.replace(/;jsessionid=[^/]*/gi, '');
	const cookies = (headers['cookie'] ?? '').split(';').map((cookie) => /^\s*([^=]+)=(.*)$/.exec(cookie)?.slice(1));
	return {
		method,
		headers,
		status,
		path,
		segments: path.split('/').map(decodeSegment),
		query: fieldsOf(query),
		...bodyOf(exchange),
		cookies: Object.fromEntries(cookies.filter((pair) => pair !== undefined)),
		response: parseBody(responseBody),
		location: responseHeaders['location'],
		setCookies: cookiesSetBy(responseHeaders['set-cookie'] ?? ''),
	};
}

function fieldsOf(query: string): Fields {
	const parameters = new URLSearchParams(query);
	const valueOfField = (name: string): JsonValue =>
		parameters.getAll(name).length > 1 ? parameters.getAll(name) : parameters.get(name);
	return Object.fromEntries([...parameters.keys()].map((name) => [name, valueOfField(name)]));
}

function bodyOf({ headers, body }: HttpExchange): Pick<RecordedRequest, 'contentType' | 'body' | 'files'> {
	const header = headers['content-type'] ?? 'application/json';
	const contentType = header.replace(/;.*/s, '').trim().toLowerCase();
	if (body === '') return { contentType, body: undefined, files: {} };
	if (contentType === multipartType)
		return { contentType, ...partsOf(body, /boundary="?([^";]+)/.exec(header)?.[1] ?? '') };
	// `curl -d` calls JSON a form.
	const parsed = parseBody(body);
	if (typeof parsed === 'object' || contentType.includes('json'))
		return { contentType: contentType.includes('json') ? contentType : 'application/json', body: parsed, files: {} };
	return { contentType, body: contentType === formType ? fieldsOf(body) : body, files: {} };
}

/** RFC 7578. */
function partsOf(text: string, boundary: string): Pick<RecordedRequest, 'body' | 'files'> {
	const body: Record<string, string> = {};
	const files: Record<string, RecordedRequest['files'][string]> = {};
	for (const part of text.split(`--${boundary}`)) {
		const [, head = '', content = ''] = /^(.*?)\r\n\r\n(.*)\r\n$/s.exec(part) ?? [];
		const field = /\bname="([^"]*)"/.exec(head)?.[1];
		const name = /\bfilename="([^"]*)"/.exec(head)?.[1];
		if (field === undefined) continue;
		body[field] = content;
		if (name !== undefined) files[field] = { name, type: /content-type: *(.*)/i.exec(head)?.[1] ?? 'text/plain' };
	}
	return { body, files };
}
