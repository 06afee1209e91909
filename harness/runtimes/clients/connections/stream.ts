import type { ConnectionError } from '../../../model/index.ts';

/** The events of a byte stream, in this order. Nothing follows an end or an error. */
export interface StreamEvents {
	opened?(): void;
	data(bytes: Uint8Array): void;
	/** @param hasPeerDied whether the FIN is due to the end of the server. Only the simulation knows that */
	ended(hasPeerDied?: boolean): void;
	failed(error: ConnectionError): void;
}

/** A byte stream to a server. */
export interface Stream {
	/** Buffers the bytes until they can be sent. */
	write(bytes: Uint8Array): void;
	/** Half-closes the stream: nothing more will be written. */
	end(): void;
	/** Closes both directions. No event follows. */
	close(): void;
}

/** Opens connections to nodes, and sets timers. */
export interface Dialer {
	dial(node: string, port: number, events: StreamEvents): Stream;
	/** Returns a function that cancels the timer. */
	setTimer(delayMs: number, then: () => void): () => void;
	/** Called after each call that may have resolved a promise. */
	promisesResolved(): void;
}
