import { OutOfBudget } from './budget.ts';
import type { LevelViolation } from './violation.ts';

/** The result of a level's check: it holds, it is violated, or time or memory did not suffice. */
export type LevelAnswer =
	| { readonly holds: true }
	| { readonly holds: false; readonly violation: LevelViolation }
	| { readonly holds: 'unknown'; readonly reason: string };

export function answerOf(violation: LevelViolation | undefined): LevelAnswer {
	return violation === undefined ? { holds: true } : { holds: false, violation };
}

/** Returns the decision, or converts an exhausted budget to an answer. */
export function withinBudget<Decision>(
	decide: () => Decision,
	otherwise: (unknown: LevelAnswer) => Decision,
): Decision {
	try {
		return decide();
	} catch (error) {
		if (error instanceof OutOfBudget) return otherwise({ holds: 'unknown', reason: error.reason });
		throw error;
	}
}

/** Decides one level; `unknown` if the budget ran out. */
export function decided(decide: () => LevelAnswer): LevelAnswer {
	return withinBudget(decide, (unknown) => unknown);
}
