import type { Errno } from '../errno.ts';
import type { SocketAddress } from './addresses.ts';

/** The operations that every socket supports. Sizes are in bytes. */
export interface Socket {
	readonly local: SocketAddress;
	/** Absent where the socket has no peer. */
	readonly remote?: SocketAddress | undefined;
	/** Whether a `read` or an `accept` would not block; true after an error. */
	readonly isReadable: boolean;
	readonly isWritable: boolean;
	/** Incremented whenever something arrives. */
	readonly arrivals: number;
	/** Fills the buffer as far as possible. 0 bytes mean the end of the stream. */
	read(into: Uint8Array): SocketOutcome;
	write(bytes: Uint8Array): SocketOutcome;
	close(): void;
}

/** A byte count, or an error. */
export type SocketOutcome = number | SocketRefusal;

/** The errno of a failed socket call. */
export class SocketRefusal {
	readonly code: Errno;
	constructor(code: Errno) {
		this.code = code;
	}
}
