import { nothing, rewrap } from '../../generator/next.ts';
import type { Generator, GeneratorEvent, ProcessId } from '../../model/index.ts';

/** Keeps the state of a workload's generator, so that it can go on after the end of the history. It serves one run. */
export class RemainingOperations {
	#rest: Generator = nothing;
	/** The invocations whose completions the generator has not heard. */
	readonly #pending = new Map<ProcessId, GeneratorEvent>();

	/** Returns a generator that behaves as the given one. */
	track(generator: Generator): Generator {
		const self: Generator = {
			next: (context) => rewrap(generator.next(context), (rest) => this.track(rest)),
			update: (context, event) => {
				if (event.type === 'invoke') this.#pending.set(event.process, event);
				else this.#pending.delete(event.process);
				this.#rest = generator.update(context, event);
				return this.#rest === generator ? self : this.track(this.#rest);
			},
		};
		return self;
	}

	/** The operations that the run has not reached. Those that were pending when its time was over count as `info`. */
	get generator(): Generator {
		const self: Generator = {
			next: (context) => {
				for (const invocation of this.#pending.values())
					this.#rest = this.#rest.update(context, { ...invocation, time: context.time, type: 'info' });
				this.#pending.clear();
				return this.#rest.next(context);
			},
			update: () => self,
		};
		return self;
	}
}
