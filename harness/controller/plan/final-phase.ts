/** The beginning of the final operations. */
import { exhausted, pending } from '../../generator/next.ts';
import type { Generator, GeneratorContext, Next } from '../../model/index.ts';

/** Starts the final operations when no request is open any more: checkers expect no acknowledgement after a final read. */
export function afterOpenRequests(generator: Generator): Generator {
	const self: Generator = {
		next: (context) => (context.hasOpenRequests ? pending(self) : generator.next(context)),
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
