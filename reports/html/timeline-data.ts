export const eventKinds = ['fault', 'message', 'call', 'log'] as const;
export type EventKind = (typeof eventKinds)[number];

/** The faults, requests, calls and log lines of a run. Times are nanoseconds since its start. */
export interface TimelineData {
	/** An array of `TimelineEvent` in order of time, as gzipped, base64-encoded JSON. */
	readonly packed: string;
	/** The number of events in the page, and in the run. */
	readonly count: number;
	readonly total: number;
	/** The time to show first; `null` for the start of the run. */
	readonly moment: number | null;
	/** The servers whose connections could not be decoded: `n2:2380`. */
	readonly undecoded: readonly string[];
}

export interface TimelineEvent {
	readonly time: number;
	readonly kind: EventKind;
	/** A node, or the two ends of a connection. Empty for a fault. */
	readonly who: readonly string[];
	readonly text: string;
	/** The response to a request, or the code that made a call. */
	readonly detail?: string;
	readonly isError?: true;
	/** Only a request has the following fields. */
	readonly route?: string;
	/** The port of the client. */
	readonly port?: string;
	/** A number that the requests of one transaction share. */
	readonly transaction?: number;
}
