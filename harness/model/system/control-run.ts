import type { FaultEvent } from '../fault/fault.ts';
import type { History } from '../history/history.ts';
import { shareAcrossCopies } from '../support/copies.ts';

/** A run whose checker has returned `unconfirmed` anomalies. */
export interface SuspectedRun {
	readonly history: History;
	readonly faults: readonly FaultEvent[];
}

/** A control run is not possible, as when its generator cannot replay the suspected run. The anomalies stay unconfirmed. */
export class ControlRunError extends Error {
	override readonly name = 'ControlRunError';
}
shareAcrossCopies(ControlRunError, 'ControlRunError');
