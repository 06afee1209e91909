import { forDisplay } from '../model/secrets/credentials.ts';
import type { Conversation, Exchange, WireMessage } from './conversation.ts';
import type { DecodedExchange, Decoder, Span } from './protocols/decoder.ts';
import { http } from './protocols/http.ts';
import { mysql } from './protocols/mysql.ts';
import { postgresql } from './protocols/postgresql.ts';
import { redis } from './protocols/redis.ts';
import { type AssembledStream, TcpStream, type TracedPacket } from './tcp-stream.ts';

const decoders: readonly Decoder[] = [http, postgresql, mysql, redis];

/** What the machines of a run have said to each other. */
export interface Wire {
	/** In the order of their first requests. */
	readonly conversations: readonly Conversation[];
	/** The servers with connections that are encrypted, or whose protocol is unknown, also in part: `n2:2380`. */
	readonly undecoded: readonly string[];
}

/** The fields of a line of the trace that the reader needs. */
interface Row {
	readonly time: number;
	readonly kind: string;
	readonly src?: string;
	readonly dest?: string;
	readonly body?: object;
}

interface Connection {
	readonly from: string;
	readonly to: string;
	readonly syn: TracedPacket;
	readonly requests: TcpStream;
	responses?: TcpStream;
}

/** Decodes the TCP connections in the trace of a simulation. Connections within one machine are not in the trace. */
export function wireOf(trace: Iterable<string>): Wire {
	const reader = new WireReader();
	for (const line of trace) if (line.includes('"window":')) reader.read(JSON.parse(line));
	return reader.wire();
}

/** `wireOf` for a caller that parses the trace anyway. */
export class WireReader {
	readonly #connections: Connection[] = [];
	/** The latest connection for each pair of addresses. */
	readonly #latest = new Map<string, Connection>();

	read({ time, kind, src = '', dest = '', body }: Row): void {
		if ((kind !== 'send' && kind !== 'deliver') || !isPacket(body)) return;
		const outgoing = this.#latest.get(`${body.from} ${body.to}`);
		const incoming = this.#latest.get(`${body.to} ${body.from}`);
		if (body.kind === 'syn') {
			if (kind === 'send' && outgoing?.requests.firstSeq !== body.seq) this.#open(src, dest, body);
		} else if (body.kind === 'syn-ack') {
			if (incoming !== undefined) incoming.responses ??= new TcpStream(body.seq);
		} else if (body.kind === 'reset') {
			if (kind === 'send') (outgoing?.responses ?? incoming?.requests)?.reset(time, body);
		} else (outgoing?.requests ?? incoming?.responses)?.add(kind, time, body);
	}

	wire(): Wire {
		const conversations: Conversation[] = [];
		const undecoded = new Set<string>();
		for (const connection of this.#connections) {
			const isWhole = decode(connection, conversations);
			if (!isWhole) undecoded.add(connection.to + connection.syn.to.slice(connection.syn.to.lastIndexOf(':')));
		}
		conversations.sort((a, b) => a.exchanges[0]!.request.sentAt - b.exchanges[0]!.request.sentAt);
		return { conversations, undecoded: [...undecoded].sort() };
	}

	#open(from: string, to: string, syn: TracedPacket): void {
		const connection = { from, to, syn, requests: new TcpStream(syn.seq) };
		this.#connections.push(connection);
		this.#latest.set(`${syn.from} ${syn.to}`, connection);
	}
}

function isPacket(body: object | undefined): body is TracedPacket {
	return typeof body === 'object' && body !== null && 'window' in body && 'seq' in body && 'from' in body;
}

/** Adds the conversations of a connection up to the first bytes that make no sense. Returns whether there were none. */
function decode({ from, to, syn, requests, responses }: Connection, conversations: Conversation[]): boolean {
	const client = requests.assemble();
	const server = (responses ?? new TcpStream(0)).assemble();
	if (client.bytes.length === 0) return true;
	const decoder = decoders.find(({ recognizes }) => recognizes(client.bytes, server.bytes));
	if (decoder === undefined) return false;
	let exchanges: Exchange[] = [];
	try {
		for (const decoded of decoder.decode(client.bytes, server.bytes, server.isClosed)) {
			if (exchanges.push(exchangeOf(decoded, client, server)) === 1)
				conversations.push({
					from,
					to,
					clientAddress: syn.from,
					serverAddress: syn.to,
					protocol: decoder.protocol,
					exchanges,
				});
			if (!decoded.continues) exchanges = [];
		}
		return true;
	} catch (error) {
		if (error instanceof RangeError) return false;
		throw error;
	}
}

function exchangeOf(
	{ request, route, response }: DecodedExchange,
	client: AssembledStream,
	server: AssembledStream,
): Exchange {
	const items = () => response?.items?.().map(forDisplay) ?? [];
	return {
		request: messageOf(request, client),
		route: forDisplay(route),
		...(response && { response: { ...messageOf(response, server), isError: response.isError, items } }),
	};
}

function messageOf({ text, start, end }: Span, stream: AssembledStream): WireMessage {
	return {
		text: forDisplay(text),
		seq: stream.seq + start,
		sentAt: stream.sentAt(start),
		arrivedAt: stream.arrivedAt(end - 1),
	};
}
