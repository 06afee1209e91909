import type { EventColumns } from '../../harness/model/history/event-columns.ts';
import type { History, JsonValue } from '../../harness/model/index.ts';

/** Positions in `eventTypes`. */
const FAIL = 2;
const INFO = 3;

/** Changes to the events of a history. */
export class Revision {
	readonly #values = new Map<number, JsonValue>();
	readonly #functions = new Map<number, string>();
	/** By the index of the invocation. */
	readonly #outcomes = new Map<number, typeof FAIL | typeof INFO>();

	setValue(index: number, value: JsonValue): void {
		this.#values.set(index, value);
	}

	/** The function of an operation, by the index of its invocation. */
	setFunction(invoked: number, f: string): void {
		this.#functions.set(invoked, f);
	}

	/** The operation did not take effect. */
	fail(invoked: number): void {
		this.#outcomes.set(invoked, FAIL);
	}

	/** The outcome of the operation is unknown. */
	forget(invoked: number): void {
		this.#outcomes.set(invoked, INFO);
	}

	applyTo(history: History): History {
		if (this.#values.size + this.#functions.size + this.#outcomes.size === 0) return history;
		return history.revised((columns) => {
			for (const [index, value] of this.#values) columns.setValue(index, value);
			for (const [invoked, f] of this.#functions) {
				columns.setFunction(invoked, f);
				const completed = columns.partners[invoked]!;
				if (completed !== -1) columns.setFunction(completed, f);
			}
			this.#setOutcomes(columns);
		});
	}

	/** No process continues after an unknown outcome, so such an operation gets its own process. */
	#setOutcomes(columns: EventColumns): void {
		let process = 0;
		for (let index = 0; index < columns.length; index++) {
			process = Math.max(process, columns.processes[index]! + 1);
		}
		for (const [invoked, outcome] of this.#outcomes) {
			const completed = columns.partners[invoked]!;
			columns.types[completed] = outcome;
			if (outcome === FAIL) continue;
			columns.processes[invoked] = process;
			columns.processes[completed] = process++;
		}
	}
}
