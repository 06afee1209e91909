import { matchesCall } from '../../../model/fault/fault-point.ts';
import { type AimedFault, describeFaultPoint } from '../../../model/index.ts';
import type { ArmedFault } from '../../cluster.ts';
import type { ProgramCall } from '../os/program-fault-points.ts';

/** A fault that waits for its fault point. */
export interface WaitingFault {
	readonly fault: AimedFault;
	readonly onInjected: () => void;
}

interface CountingFault extends WaitingFault {
	readonly faultPoint: string;
	readonly reached: Map<string, number>;
	file?: string | undefined;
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

	add(fault: AimedFault, onInjected: () => void): ArmedFault {
		const waiting: CountingFault = { fault, onInjected, faultPoint: describeFaultPoint(fault.at), reached: new Map() };
		this.#faults.add(waiting);
		return {
			cancel: () => void this.#faults.delete(waiting),
			reached: () => waiting.reached,
			file: () => waiting.file,
		};
	}

	/** Counts a call, and returns the faults that are aimed at it. */
	count(reached: string, { text, file }: ProgramCall): readonly WaitingFault[] {
		let due = none;
		for (const waiting of this.#faults) {
			const { matching } = waiting.fault.at;
			if (matching !== undefined && !matchesCall(matching, text)) continue;
			const faultPoint = matching === undefined ? reached : waiting.faultPoint;
			const count = (waiting.reached.get(faultPoint) ?? 0) + 1;
			waiting.reached.set(faultPoint, count);
			if (faultPoint !== waiting.faultPoint || count !== waiting.fault.at.occurrence) continue;
			waiting.file = file;
			due = [...due, waiting];
		}
		return due;
	}

	/** Removes a fault that is being injected. Returns false if it was cancelled. */
	take(waiting: WaitingFault): boolean {
		return this.#faults.delete(waiting as CountingFault);
	}
}
