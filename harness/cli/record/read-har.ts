/** Reads an HTTP Archive (HAR 1.2, https://w3c.github.io/web-performance/specs/HAR/Overview.html) of any size. */
import { createReadStream } from 'node:fs';
import { JSONParser } from '@streamparser/json';
import * as z from 'zod';
import { type HttpExchange, UsageError } from '../../model/index.ts';
import { bodyBytesMax, headersOf, TrafficRecording } from './recording.ts';

export interface Archive {
	/** The exchanges with the service. */
	readonly recording: TrafficRecording;
	/** Its host and port in the archive. */
	readonly host: string;
	/** The number of requests to other hosts. */
	readonly others: number;
}

const pairs = z.array(z.object({ name: z.string(), value: z.string().nullish() })).catch([]);
const text = z.string().catch('');
const entrySchema = z.object({
	request: z.object({
		method: z.string(),
		url: z.url({ protocol: /^https?$/ }),
		headers: pairs,
		postData: z.object({ mimeType: text, text, params: pairs }).nullish(),
	}),
	response: z.object({ status: z.number(), headers: pairs, content: z.object({ text, encoding: text }).nullish() }),
});

const hostsMax = 12;

/**
 * The service is the host with the given port, or else the one with the most routes. Rejects with a `UsageError` if the file is no
 * archive, or has no request.
 */
export async function readHar(file: string, port: number, signal: AbortSignal): Promise<Archive> {
	const hosts = new Map<string, TrafficRecording>();
	const rankOf = ([host, { routeCount }]: readonly [string, TrafficRecording]): number =>
		routeCount === 0 ? 0 : routeCount + (host.endsWith(`:${port}`) ? 1e9 : 0);
	const ranked = () => [...hosts].sort((a, b) => rankOf(b) - rankOf(a));
	let count = 0;
	await forEachEntry(file, signal, (value) => {
		const { data } = entrySchema.safeParse(value);
		if (data === undefined) return;
		count++;
		const { host } = new URL(data.request.url);
		if (!hosts.has(host) && hosts.size >= hostsMax) hosts.delete(ranked().at(-1)![0]);
		hosts
			.set(host, hosts.get(host) ?? new TrafficRecording())
			.get(host)!
			.add(exchangeOf(data));
	});
	const [host, recording] = ranked()[0] ?? [];
	if (recording === undefined)
		throw new UsageError(`Expected HTTP requests in \`log.entries\` of the HAR file ${file}, got none`);
	return { recording, host: host!, others: count - recording.count };
}

async function forEachEntry(file: string, signal: AbortSignal, use: (entry: unknown) => void): Promise<void> {
	const parser = new JSONParser({ paths: ['$.log.entries.*'], keepStack: false, stringBufferSize: 64 * 1024 });
	parser.onValue = ({ value }) => use(value);
	const shorten = shorteningStrings();
	let bytes = 0;
	// The parser's errors quote the file, which has secrets.
	const invalid = (what: string) => new UsageError(`Expected a HAR file in ${file}, got ${what}`);
	for await (const chunk of createReadStream(file, { signal })) {
		try {
			parser.write(shorten(chunk));
		} catch {
			throw invalid(`invalid JSON in its first ${bytes + chunk.length} bytes`);
		}
		bytes += chunk.length;
	}
	if (!parser.isEnded) throw invalid(bytes === 0 ? 'an empty file' : 'JSON that ends too early');
}

const quote = 0x22;
const backslash = 0x5c;

/** Returns a filter for the chunks of a JSON text that cuts off long strings, such as a video. It changes each chunk. */
function shorteningStrings(): (chunk: Buffer) => Buffer {
	let isInString = false;
	let isEscaped = false;
	let isCut = false;
	let length = 0;
	let escapeEnd = 0;
	return (chunk) => {
		let kept = 0;
		for (let i = 0; i < chunk.length; i++) {
			const byte = chunk[i]!;
			if (byte === quote && !isEscaped) {
				isInString = !isInString;
				isCut = false;
				length = 0;
				escapeEnd = 0;
			} else if (isInString) {
				// A cut must not split an escape or a character.
				isCut ||= ++length > 2 * bodyBytesMax && length > escapeEnd && (byte & 0xc0) !== 0x80;
				if (isEscaped && byte === 0x75) escapeEnd = length + 4;
				isEscaped = byte === backslash && !isEscaped;
				if (isEscaped) escapeEnd = length + 1;
			}
			if (!isCut) chunk[kept++] = byte;
		}
		return chunk.subarray(0, kept);
	};
}

function exchangeOf({ request, response }: z.infer<typeof entrySchema>): HttpExchange {
	const { pathname, search } = new URL(request.url);
	const plain = (all: z.infer<typeof pairs>) => all.map(({ name, value }): [string, string] => [name, value ?? '']);
	const { postData } = request;
	const { text: content = '', encoding } = response.content ?? {};
	return {
		method: request.method.toUpperCase(),
		target: pathname + search,
		headers: { ...(postData?.mimeType && { 'content-type': postData.mimeType }), ...headersOf(plain(request.headers)) },
		body: postData?.text || new URLSearchParams(plain(postData?.params ?? [])).toString(),
		status: response.status,
		responseHeaders: headersOf(plain(response.headers)),
		responseBody: encoding === 'base64' ? Buffer.from(content, 'base64').toString() : content,
	};
}
