/** The beginning of the final operations. */
import { exhausted, pending } from '../../generator/next.ts';
import type { Generator, GeneratorContext, GeneratorEvent, Next } from '../../model/index.ts';

/**
 * Starts the final operations when no request is open any more: checkers expect no acknowledgement after a final read.
 *
 * @param operationsAfter gets the `earlier` events with the answers that came late, so that it can read what those have created
 */
export function afterOpenRequests(
	operationsAfter: (earlier: readonly GeneratorEvent[]) => Generator,
	earlier: readonly GeneratorEvent[] = [],
): Generator {
	const self: Generator = {
		next(context) {
			if (context.hasOpenRequests) return pending(self);
			// An `info` is the last event of its process.
			const real = (event: GeneratorEvent): GeneratorEvent =>
				event.type === 'info' ? (context.lateCompletions?.get(event.process) ?? event) : event;
			return operationsAfter(earlier.map(real)).next(context);
		},
		update: () => self,
	};
	return self;
}

/** An empty generator that runs before the final operations, and notes the time. It serves one run. */
export class FinalPhaseMark implements Generator {
	/** In nanoseconds. Undefined if the run has not come that far. */
	reachedAt: number | undefined;

	next({ time }: GeneratorContext): Next {
		this.reachedAt ??= time;
		return exhausted;
	}

	update(): Generator {
		return this;
	}
}
