import type { FaultEvent, HistoryEvent } from '../../model/index.ts';

/** A part of the controller that follows a run while it happens. */
export interface RunListener {
	/** A client has begun an operation, or no longer waits for it. */
	onEvent?(event: Omit<HistoryEvent, 'index'>): void;
	/** A fault has taken effect, or was healed. */
	onFault?(event: FaultEvent): void;
	/** The last fault was healed, at this time in nanoseconds. */
	onHealed?(time: number): void;
}
