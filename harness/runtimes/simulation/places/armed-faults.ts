import { type CallText, matchesCall } from '../../../model/fault/place.ts';
import { type AimedFault, describePlace } from '../../../model/index.ts';
import type { ArmedFault } from '../../cluster.ts';

/** A fault that waits for its place. */
export interface WaitingFault {
	readonly fault: AimedFault;
	readonly struck: () => void;
}

interface CountingFault extends WaitingFault {
	readonly place: string;
	readonly reached: Map<string, number>;
}

const none: readonly WaitingFault[] = [];

/** The armed faults of one node. Each counts calls from the moment at which it was armed. */
export class ArmedFaults {
	readonly #faults = new Set<CountingFault>();

	get isEmpty(): boolean {
		return this.#faults.size === 0;
	}

	get hasPatterns(): boolean {
		return [...this.#faults].some(({ fault }) => fault.at.matching !== undefined);
	}

	add(fault: AimedFault, struck: () => void): ArmedFault {
		const waiting = { fault, struck, place: describePlace(fault.at), reached: new Map<string, number>() };
		this.#faults.add(waiting);
		return { cancel: () => void this.#faults.delete(waiting), reached: () => waiting.reached };
	}

	/** Counts a call, and returns the faults that are aimed at it. */
	count(reached: string, text?: CallText): readonly WaitingFault[] {
		let due = none;
		for (const waiting of this.#faults) {
			const { matching } = waiting.fault.at;
			if (matching !== undefined && !matchesCall(matching, text)) continue;
			const place = matching === undefined ? reached : waiting.place;
			const count = (waiting.reached.get(place) ?? 0) + 1;
			waiting.reached.set(place, count);
			if (place === waiting.place && count === waiting.fault.at.occurrence) due = [...due, waiting];
		}
		return due;
	}

	/** Removes a fault that strikes. Returns false if it was cancelled. */
	take(waiting: WaitingFault): boolean {
		return this.#faults.delete(waiting as CountingFault);
	}
}
