/** A protocol that Faultline can decode. */
export type Protocol = 'http' | 'postgresql' | 'mysql' | 'redis';

/** Consecutive requests on one connection: a transaction, or a single request. */
export interface Conversation {
	/** The node or client that opened the connection. */
	readonly from: string;
	readonly to: string;
	/** The client's end of the connection: `10.0.0.2:41832`. */
	readonly clientAddress: string;
	readonly serverAddress: string;
	readonly protocol: Protocol;
	readonly exchanges: readonly Exchange[];
}

/** A request and its response, in words and without secrets. */
export interface Exchange {
	readonly request: WireMessage;
	/** The request without its identifiers and values: `POST /orders/{id}`, `UPDATE items`. */
	readonly route: string;
	/** Absent if no response was sent. */
	readonly response?: Response;
}

export interface Response extends WireMessage {
	readonly isError: boolean;
	/** All rows, entries or elements that it returns, each in words: `id=5, item=17`. `text` has only the first. A count is none. */
	items(): readonly string[];
}

/** A request or a response. Times are nanoseconds since the start of the run. */
export interface WireMessage {
	/** `UPDATE items SET stock = 4 WHERE id = 1` */
	readonly text: string;
	/** The TCP sequence number of its first byte. */
	readonly seq: number;
	/** When its first byte was sent. */
	readonly sentAt: number;
	/** When its last byte reached the socket at the other end; null if it never did. */
	readonly arrivedAt: number | null;
}

/** The status of an HTTP response; undefined for other protocols, and without a response. */
export function statusOf({ protocol }: Conversation, { response }: Exchange): number | undefined {
	return protocol === 'http' && response !== undefined ? Number.parseInt(response.text, 10) : undefined;
}
