import { HTTPParser } from 'http-parser-js';
import { ConnectionError, type HttpResponse, truncate } from '../../../model/index.ts';

// The default, ASCII, drops the high bit of each byte in a header.
HTTPParser.encoding = 'latin1';

interface Head extends Pick<HttpResponse, 'status' | 'headers'> {
	readonly keepsAlive: boolean;
}

/** Reads one response of HTTP/1.1 or HTTP/1.0 (RFC 9112). */
export class ResponseParser {
	readonly #parser = new HTTPParser(HTTPParser.RESPONSE);
	readonly #body: Buffer[] = [];
	/** The first bytes, for an error message. */
	#start = '';
	#head: Head | undefined;
	#response: HttpResponse | undefined;
	#hasEnded = false;

	constructor(method: string) {
		this.#parser[HTTPParser.kOnHeadersComplete] = ({ statusCode: status, headers, versionMinor }) => {
			this.#head = headOf(status, headers, versionMinor);
			// 1 tells the parser that no body follows.
			return method === 'HEAD' || status < 200 || status === 204 || status === 304 ? 1 : 0;
		};
		this.#parser[HTTPParser.kOnBody] = (chunk) => void this.#body.push(chunk);
		this.#parser[HTTPParser.kOnMessageComplete] = () => this.#complete();
	}

	/** Returns the response once it is complete. Throws a `ConnectionError` if the bytes are not HTTP. */
	push(bytes: Uint8Array): HttpResponse | undefined {
		const chunk = Buffer.from(bytes);
		if (this.#head === undefined) this.#start += chunk.toString('latin1');
		const result = this.#parser.execute(chunk);
		if (this.#response !== undefined || typeof result === 'number') return this.#response;
		if (this.#head !== undefined) throw new ConnectionError('EPROTO', 'the body of the response is malformed');
		if (this.#start.startsWith('HTTP/')) throw new ConnectionError('EPROTO', 'a header of the response is malformed');
		throw new ConnectionError(
			'EPROTO',
			`expected an HTTP response, got \`${truncate(this.#start.split(/\r?\n/, 1)[0]!, 80)}\``,
		);
	}

	/** Call it when the connection has ended. This completes a response that has no length, unless the server has died. */
	end(hasServerDied = false): HttpResponse {
		this.#hasEnded = true;
		if (!hasServerDied) this.#parser.finish();
		if (this.#response !== undefined) return this.#response;
		throw new ConnectionError('ECONNRESET', 'the connection ended before the response');
	}

	/** Whether the next request can reuse the connection (RFC 9112, section 9.3). */
	get canContinue(): boolean {
		return this.#response !== undefined && !this.#hasEnded && this.#head!.keepsAlive;
	}

	#complete(): void {
		const { status, headers } = this.#head!;
		// An interim response, such as `100 Continue`, precedes the real one.
		if (status < 200 || this.#response !== undefined) return;
		const text = Buffer.concat(this.#body).toString();
		this.#response = { status, headers, text, json: () => JSON.parse(text) };
	}
}

/** @param fields names and values, alternating */
function headOf(status: number, fields: readonly string[], minorVersion: number): Head {
	const pairs = fields.flatMap((name, i) => (i % 2 === 0 ? [[name.toLowerCase(), fields[i + 1]!] as const] : []));
	const cookies = pairs.filter(([name]) => name === 'set-cookie').map(([, value]) => value);
	const headers: Record<string, string> = Object.fromEntries(pairs);
	if (cookies.length > 1) headers['set-cookie'] = cookies.join(', ');
	const connection = headers['connection']?.toLowerCase();
	return { status, headers, keepsAlive: minorVersion === 0 ? connection === 'keep-alive' : connection !== 'close' };
}
