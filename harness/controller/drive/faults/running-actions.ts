import type { ActionFault, FaultEvent } from '../../../model/index.ts';
import type { Clock } from '../../../runtimes/cluster.ts';
import type { Operator } from './operator.ts';

type Started = FaultEvent & { readonly fault: ActionFault };

/** Records actions as faults: the start of an action is an `inject`, and its end is a `heal`. */
export class RunningActions {
	readonly #operator: Operator;
	readonly #clock: Clock;
	readonly #record: (event: FaultEvent) => void;
	readonly #running = new Map<string, Started>();

	constructor(operator: Operator, clock: Clock, record: (event: FaultEvent) => void) {
		this.#operator = operator;
		this.#clock = clock;
		this.#record = record;
	}

	has(key: string): boolean {
		return this.#running.has(key);
	}

	start(key: string, event: Started): void {
		this.#running.set(key, event);
		this.#record(event);
		this.#operator.start(event.fault, (error) => this.#end(key, error));
	}

	/** Ends the records at the end of the faults, so that a slow action does not use up the time for recovery. */
	endAll(): void {
		for (const key of [...this.#running.keys()]) this.#end(key, 'it was still running when the faults ended');
	}

	#end(key: string, error: string | undefined): void {
		const started = this.#running.get(key);
		if (started === undefined) return;
		this.#running.delete(key);
		const { id, nemesis, fault } = started;
		this.#record({ time: this.#clock.now(), type: 'heal', id, nemesis, fault, ...(error !== undefined && { error }) });
	}
}
