import { pending } from '../../generator/next.ts';
import type { Generator } from '../../model/index.ts';

/** Starts the final operations when no request is open any more: checkers expect no acknowledgement after a final read. */
export function afterOpenRequests(generator: Generator): Generator {
	const self: Generator = {
		next: (context) => (context.hasOpenRequests ? pending(self) : generator.next(context)),
		update: () => self,
	};
	return self;
}
