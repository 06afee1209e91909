import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { HTTPParser } from 'http-parser-js';
import type { HttpExchange } from '../../model/index.ts';
import { bodyBytesMax, headersOf } from './recording.ts';

type Parser = InstanceType<typeof HTTPParser>;

interface Message {
	readonly headers: Readonly<Record<string, string>>;
	readonly chunks: Buffer[];
	bytes: number;
}

/** Reads the exchanges of one HTTP/1.1 connection from its bytes. It ignores the rest of a connection that speaks another protocol. */
export class HttpTap {
	readonly #requests = new HTTPParser(HTTPParser.REQUEST);
	readonly #responses = new HTTPParser(HTTPParser.RESPONSE);
	#isHttp = true;

	constructor(record: (exchange: HttpExchange) => void) {
		const unanswered: (Message & { readonly method: string; readonly target: string })[] = [];
		let request: Message | undefined;
		let response: (Message & { readonly status: number }) | undefined;
		this.#requests[HTTPParser.kOnHeadersComplete] = ({ method, url, headers }) => {
			unanswered.push({ ...messageOf(headers), method: HTTPParser.methods[method]!, target: url });
			request = unanswered.at(-1);
		};
		this.#requests[HTTPParser.kOnBody] = (chunk) => append(request!, chunk);
		this.#responses[HTTPParser.kOnHeadersComplete] = ({ statusCode: status, headers }) => {
			response = { ...messageOf(headers), status };
			this.#isHttp &&= status !== 101;
			// 1 tells the parser that no body follows.
			return unanswered[0]?.method === 'HEAD' || status < 200 || status === 204 || status === 304 ? 1 : 0;
		};
		this.#responses[HTTPParser.kOnBody] = (chunk) => append(response!, chunk);
		this.#responses[HTTPParser.kOnMessageComplete] = () => {
			const sent = response!.status < 200 ? undefined : unanswered.shift();
			if (sent === undefined) return;
			const { method, target, headers } = sent;
			const { status, headers: responseHeaders } = response!;
			record({ method, target, headers, body: textOf(sent), status, responseHeaders, responseBody: textOf(response!) });
		};
	}

	sent(bytes: Uint8Array): void {
		this.#read(this.#requests, bytes);
	}

	received(bytes: Uint8Array): void {
		this.#read(this.#responses, bytes);
	}

	/** Completes a response that has no length. */
	end(): void {
		if (this.#isHttp) this.#responses.finish();
		this.#isHttp = false;
	}

	#read(parser: Parser, bytes: Uint8Array): void {
		try {
			if (this.#isHttp && typeof parser.execute(Buffer.from(bytes)) !== 'number') this.#isHttp = false;
		} catch {
			this.#isHttp = false;
		}
	}
}

/** @param fields names and values, alternating */
function messageOf(fields: readonly string[]): Message {
	const pairs = fields.flatMap((name, i) => (i % 2 === 0 ? [[name, fields[i + 1]!] as const] : []));
	return { headers: headersOf(pairs), chunks: [], bytes: 0 };
}

function append(message: Message, chunk: Buffer): void {
	if (message.bytes < bodyBytesMax) message.chunks.push(chunk);
	message.bytes += chunk.length;
}

/** A body that cannot be decompressed is empty: only its values are lost. */
function textOf({ headers, chunks }: Message): string {
	const bytes = Buffer.concat(chunks);
	const encoding = headers['content-encoding'] ?? 'identity';
	if (encoding === 'identity') return bytes.toString();
	try {
		return (encoding === 'br' ? brotliDecompressSync : unzipSync)(bytes, { maxOutputLength: bodyBytesMax }).toString();
	} catch {
		return '';
	}
}
