import {
	type ClientContext,
	ConnectionError,
	type Fields,
	isFields,
	type JsonValue,
	truncate,
} from '../../../harness/model/index.ts';
import { type ApiOperation, formType, multipartType } from './description/operations.ts';
import { flatten, isFile, type Schema } from './description/schema.ts';
import { parseJson, stringifyJson } from './json.ts';

/** The response to a request. */
export interface ApiResponse {
	/** `lost`: there was no complete response, so the outcome is unknown. `refused`: no connection, so nothing was sent. */
	readonly status: number | 'lost' | 'refused';
	/** The body; the `Location` of a creation that answers without one. */
	readonly body: JsonValue;
	/** The cookies that it sets, by name. */
	readonly cookies?: Readonly<Record<string, string>>;
	/** The header `Location`. */
	readonly location?: string;
	/** The header `Retry-After`, if it has a number of seconds. */
	readonly retryAfterMs?: number;
	/** How often a rate limit has rejected the request before this response. */
	readonly rejections?: number;
}

export interface ApiRequest {
	readonly method: string;
	/** Includes the base path. */
	readonly path: string;
	readonly body?: JsonValue | undefined;
	readonly contentType?: string | undefined;
	/** These override the user's headers. */
	readonly headers?: Readonly<Record<string, string>>;
	/** The described operation. Default: the first whose path matches. */
	readonly operation?: ApiOperation;
	/** The headers that are parameters of the operation. */
	readonly parameters?: Readonly<Record<string, string>>;
}

export type SendApiRequest = (request: ApiRequest) => Promise<ApiResponse>;

/**
 * Sends requests to the service, each once. Never rejects.
 *
 * @param headers called before each request, because a user may sign in meanwhile
 * @param operations the described operations, which say how a body is encoded
 * @param timeoutMs the timeout of each request. Without it, a request is open until the controller ends its operation
 */
export function requestsOf(
	{ home, http }: Pick<ClientContext, 'home' | 'http'>,
	headers: () => Readonly<Record<string, string>>,
	operations: () => readonly ApiOperation[],
	timeoutMs?: number,
): SendApiRequest {
	return async ({ method, path, body, contentType: ownType, headers: own, operation: named, parameters }) => {
		const operation = body === undefined ? undefined : (named ?? operationAt(method, path, operations()));
		const contentType = ownType ?? operation?.contentType ?? 'application/json';
		const content = body === undefined ? undefined : encode(body, contentType, operation);
		try {
			const response = await http(home, method, path, content, {
				...(timeoutMs !== undefined && { timeoutMs }),
				headers: {
					Accept: 'application/json',
					...parameters,
					...(own ?? headers()),
					...(content !== undefined && {
						'Content-Type': contentType === multipartType ? `${contentType}; boundary=${boundary}` : contentType,
					}),
				},
			});
			const { location, 'set-cookie': cookies, 'retry-after': retryAfter } = response.headers;
			const target = response.status >= 301 && response.status <= 307 ? location?.replace(/\?.*/, '') : undefined;
			// A web application means the same as status 401 by a redirect to its login.
			const login = /log-?in|sign[_-]?in/i.test(target ?? '') && {
				status: 401,
				body: `in the form of status ${response.status} to ${target}`,
			};
			const parsed = parseBody(response.text);
			const isCreated = method === 'POST' && (parsed === null || parsed === '') && location !== undefined;
			return {
				status: response.status,
				body: isCreated ? location : parsed,
				...login,
				...(cookies && { cookies: cookiesSetBy(cookies) }),
				...(location && { location }),
				...(/^\d+$/.test(retryAfter ?? '') && { retryAfterMs: 1000 * Number(retryAfter) }),
			};
		} catch (error) {
			const isRefused = error instanceof ConnectionError && error.code === 'ECONNREFUSED';
			return { status: isRefused ? 'refused' : 'lost', body: String((error as Error).message) };
		}
	};
}

const boundary = 'FaultlineBoundary7MA4YWxk';

/** Reads the values of `Set-Cookie` headers, which are joined by commas. */
export function cookiesSetBy(header: string): Readonly<Record<string, string>> {
	const pairs = header.split(/,\s*(?=[^;,=\s]+=)|\n/).map((cookie) => /^\s*([^=;]+)=([^;]*)/.exec(cookie)?.slice(1));
	return Object.fromEntries(pairs.filter((pair) => pair !== undefined));
}

function operationAt(method: string, path: string, operations: readonly ApiOperation[]): ApiOperation | undefined {
	const parts = path.split('/');
	return operations.find((operation) => {
		if (operation.method !== method) return false;
		const template = operation.path.split('/');
		return template.length === parts.length && template.every((part, i) => part.includes('{') || part === parts[i]);
	});
}

function encode(
	body: JsonValue,
	contentType: string,
	{ body: schema = {}, envelope }: Partial<ApiOperation> = {},
): string {
	const whole = envelope === undefined ? schema : { properties: { [envelope]: schema } };
	if (contentType === formType && isFields(body)) return queryOf(body);
	if (contentType === multipartType && isFields(body)) return multipartOf(body, whole);
	return typeof body === 'string' && !contentType.includes('json') ? body : stringifyJson(body, whole);
}

/** `a=1&b=2`. A list repeats its name. */
export function queryOf(fields: Fields): string {
	return new URLSearchParams(pairsOf(fields)).toString();
}

function pairsOf(fields: Fields): [string, string][] {
	return Object.entries(fields).flatMap(([name, value]) =>
		[value].flat().map((one): [string, string] => [name, textOf(one)]),
	);
}

/** RFC 7578. The value of a file is its content. */
function multipartOf(fields: Fields, { properties = {} }: Schema): string {
	const parts = pairsOf(fields).map(([name, text]) => {
		const { 'x-faultline-filename': filename = 'upload.txt', contentMediaType = 'text/plain' } = flatten(
			properties[name],
		);
		const file = isFile(properties[name]) ? `; filename="${filename}"\r\nContent-Type: ${contentMediaType}` : '';
		return `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${file}\r\n\r\n${text}\r\n`;
	});
	return `${parts.join('')}--${boundary}--\r\n`;
}

export function textOf(value: JsonValue): string {
	return typeof value === 'string' ? value : JSON.stringify(value);
}

/** JSON, or else the text itself. */
export function parseBody(text: string): JsonValue {
	if (text === '') return null;
	try {
		return parseJson(text);
	} catch {
		return text;
	}
}

export function isOk({ status }: ApiResponse): boolean {
	return typeof status === 'number' && status >= 200 && status < 300;
}

export function isAbsent({ status }: ApiResponse): boolean {
	return status === 404 || status === 410;
}

/** `status 409: {"detail": "sold out"}` */
export function describe({ status, body }: ApiResponse): string {
	const text = typeof body === 'string' ? body : JSON.stringify(body);
	if (status === 'refused' || status === 'lost') return text;
	return `status ${status}: ${truncate(text, 160)}`;
}
