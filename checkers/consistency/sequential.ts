import { decided, type LevelAnswer } from './answer.ts';
import type { Budget } from './budget.ts';
import type { Causality } from './causality.ts';
import { isPossible } from './forced.ts';
import { findInterleaving } from './interleaving.ts';
import { firstGraph, saturate } from './saturation.ts';
import type { LevelViolation } from './violation.ts';

/** The maximum number of stored dead ends, also for the first attempt. */
const deadEndsMax = 20_000;
const deadEndsAtFirst = 200;
/** The maximum number of sessions in all stored dead ends. */
const rememberedMax = 20_000_000;

/**
 * Sequential consistency (Lamport 1979): one order of all operations keeps the order of each process and explains
 * every read. Deciding it is NP-complete even if the write of each read is known (Gibbons and Korach 1997). So rules
 * refute it, and a search looks for an order. If the budget does not suffice, the answer is unknown.
 */
export function checkSequential(causality: Causality, budget: Budget): LevelAnswer {
	return decided(() => {
		const { history, forced } = causality;
		const { deadline } = budget;
		// If an order exists, the first attempt usually finds it, and the rules would cost more than the search.
		if (forced.every(isPossible)) {
			const quickly = { deadline, deadEnds: deadEndsAtFirst };
			if (findInterleaving(history, firstGraph(causality), quickly) === 'found') return { holds: true };
		}
		const saturated = saturate(causality, budget);
		if (saturated.kind === 'violation') return { holds: false, violation: saturated.violation };
		// A dead end is stored as the progress of each session.
		const deadEnds = Math.min(deadEndsMax, Math.floor(rememberedMax / history.sessions.length));
		switch (findInterleaving(history, saturated.graph, { deadline, deadEnds })) {
			case 'found':
				return { holds: true };
			case 'none':
				return { holds: false, violation: nothingFound };
			case 'out-of-budget':
				return { holds: 'unknown', reason: 'too many orders to try' };
		}
	});
}

const nothingFound: LevelViolation = {
	message:
		'No order of all operations that keeps the order of each process explains every read: all orders were tried.',
	operations: [],
};
