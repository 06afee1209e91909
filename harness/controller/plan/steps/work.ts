import { clients, limit, nothing } from '../../../generator/index.ts';
import type { Generator, GeneratorContext, GeneratorEvent, Next, ProcessId } from '../../../model/index.ts';

/** The state of a `Work` at one moment. It stays valid while the run continues. */
export interface WorkState {
	/** Undefined before the workload has begun. */
	readonly generator: Generator | undefined;
	/** The processes whose pending operation came from the generator. */
	readonly pending: readonly ProcessId[];
	readonly readRounds: number;
}

/** The workload's operations. Each step takes some of them, and the next step continues where it stopped. */
export class Work {
	/** All events of the run. Workloads with a preparation derive their operations from them. */
	readonly events: GeneratorEvent[];
	/** How often the final operations have run. */
	readRounds: number;
	#generator: Generator | undefined;
	readonly #pending: Set<ProcessId>;
	readonly #source: Generator = { next: (context) => this.#next(context), update: () => this.#source };

	constructor(state: WorkState = { generator: undefined, pending: [], readRounds: 0 }, events: GeneratorEvent[] = []) {
		this.#generator = state.generator;
		this.#pending = new Set(state.pending);
		this.readRounds = state.readRounds;
		this.events = events;
	}

	get state(): WorkState {
		return { generator: this.#generator, pending: [...this.#pending], readRounds: this.readRounds };
	}

	get hasBegun(): boolean {
		return this.#generator !== undefined;
	}

	begin(operations: Generator): void {
		this.#generator = clients(operations);
	}

	/** No further operation follows. */
	end(): void {
		this.#generator = nothing;
	}

	/** The next operation. Do not wrap it in a combinator that delays operations: each one is handed out only once. */
	one(): Generator {
		return limit(1, this.#source);
	}

	/** Call it for every event of the run. */
	hear(context: GeneratorContext, event: GeneratorEvent): void {
		this.events.push(event);
		if (!this.#pending.has(event.process)) return;
		if (event.type !== 'invoke') this.#pending.delete(event.process);
		this.#generator = this.#generator?.update(context, event);
	}

	#next(context: GeneratorContext): Next {
		const rest = this.#source;
		const next = (this.#generator ?? nothing).next(context);
		if (next.type === 'exhausted') return next;
		if (next.type === 'operation') {
			const { time, process } = next.operation;
			if (time > context.time) return { type: 'pending', rest, until: time };
			this.#pending.add(process);
		}
		this.#generator = next.rest;
		return { ...next, rest };
	}
}
