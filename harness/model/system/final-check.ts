import type { ScriptContext } from '../client/script.ts';
import type { History } from '../history/history.ts';
import { UsageError } from '../support/errors.ts';

/** What a final check can use. */
export interface FinalCheckContext extends ScriptContext {
	/** The operations of this run. `history.operations()` has each with its `f`, `input`, `type` and `output`. */
	readonly history: History;
}

/** Returns what violates a check, such as the rows of a query. The check passes if the list is empty. */
export type FindViolations = (context: FinalCheckContext) => Promise<readonly unknown[]>;

/**
 * A check of the final state.
 *
 * - `{ always }` is about safety: no duplicate, no wrong value. One violation makes the run invalid.
 * - `{ eventually }` is about progress: all work gets done. It is retried until the deadline of the run. If it passes late, that is to review.
 * - A plain function may be either. It is retried too, but if it passes only after a wait, that is a behavior to review.
 */
export type FinalCheck = { readonly always: FindViolations } | { readonly eventually: FindViolations } | FindViolations;

export interface NamedFinalCheck {
	readonly name: string;
	readonly kind: 'always' | 'eventually' | 'undeclared';
	readonly find: FindViolations;
}

/** The final checks of a system. Throws a `UsageError` for one that has none of the forms of `FinalCheck`. */
export function finalChecksOf({
	finalChecks = {},
}: {
	readonly finalChecks?: Readonly<Record<string, FinalCheck>>;
}): readonly NamedFinalCheck[] {
	return Object.entries(finalChecks).map(([name, check]) => {
		if (typeof check === 'function') return { name, kind: 'undeclared', find: check };
		const [[kind, find] = [], ...others] = Object.entries(check ?? {});
		if ((kind === 'always' || kind === 'eventually') && typeof find === 'function' && others.length === 0)
			return { name, kind, find };
		throw new UsageError(
			`Expected the final check \`${name}\` to be \`{ always: function }\` or \`{ eventually: function }\``,
		);
	});
}
