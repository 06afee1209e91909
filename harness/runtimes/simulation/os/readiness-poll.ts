export interface ReadinessPollOptions {
	/** Asks the server once. */
	ask(then: (isReady: boolean) => void): void;
	/** Returns a function that cancels the timer. */
	later(delayMs: number, then: () => void): () => void;
}

/** A server that does not listen is rarely ready, but a standby may be. */
const silentIntervalMs = 500;
const listeningIntervalMs = 10;
const intervalMsMax = 5_000;

/** Finds out when one start of a server is ready. It asks as soon as the server listens, and then with backoff. */
export class ReadinessPoll {
	isReady = false;
	readonly #options: ReadinessPollOptions;
	#intervalMs = silentIntervalMs;
	#hasListened = false;
	#isAsking = false;
	#isClosed = false;
	#cancel: () => void;

	constructor(options: ReadinessPollOptions) {
		this.#options = options;
		this.#cancel = options.later(silentIntervalMs, () => this.#ask());
	}

	/** The server listens on its client port, or has none. */
	listens(): void {
		if (this.#hasListened) return;
		this.#hasListened = true;
		this.#intervalMs = listeningIntervalMs;
		if (this.#isAsking || this.isReady) return;
		this.#cancel();
		this.#cancel = this.#options.later(0, () => this.#ask());
	}

	/** The server has exited. */
	close(): void {
		this.#isClosed = true;
		this.isReady = false;
		this.#cancel();
	}

	#ask(): void {
		this.#isAsking = true;
		this.#options.ask((isReady) => {
			this.#isAsking = false;
			if (this.#isClosed) return;
			this.isReady = isReady;
			if (isReady) return;
			this.#cancel = this.#options.later(this.#intervalMs, () => this.#ask());
			this.#intervalMs = Math.min(intervalMsMax, Math.ceil(this.#intervalMs * 1.5));
		});
	}
}
