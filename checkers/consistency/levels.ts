import { answerOf, decided, type LevelAnswer, withinBudget } from './answer.ts';
import { Budget } from './budget.ts';
import { violationOfCausal, violationOfConvergence } from './causal.ts';
import { type Causality, causalityOf } from './causality.ts';
import type { RegisterHistory } from './register-history.ts';
import { violationOfRegular } from './regular.ts';
import { checkSequential } from './sequential.ts';
import { type SessionGuarantee, sessionGuaranteeNames, sessionGuarantees } from './session-guarantees/index.ts';
import { suspectsOf } from './suspects.ts';
import { type LevelViolation, violationAtSomeKey, violationOfCycle } from './violation.ts';

/** A consistency level of a register or a key-value store. */
export type Level = 'sequential' | 'causal-convergence' | 'causal' | SessionGuarantee | 'regular';

/** The levels below linearizability, the weakest first. */
export const levelNames: readonly Level[] = [
	...sessionGuaranteeNames,
	'causal',
	'causal-convergence',
	'sequential',
	'regular',
];

/** A description of each level in one line. */
export const levelDescriptions: { readonly [level in Level]: string } = {
	'read-your-writes': 'registers: a process sees its own earlier writes',
	'monotonic-reads': 'registers: a process never returns to an older value',
	'monotonic-writes': 'registers: a process that has seen a write also sees the earlier writes of the writer',
	'writes-follow-reads':
		'registers: a process that has seen a write also sees everything that the writer had seen before it',
	causal: 'registers: no read returns what was overwritten in its causal past (CC)',
	'causal-convergence': 'registers: one order of all writes, and each read returns the last of its causal past (CCv)',
	sequential: 'registers: one order of all operations that keeps the order of each process',
	regular: 'registers: each read returns a concurrent write, or the last write before it',
};

/** The direct implications of each level. They are transitive. Linearizability implies `sequential` and `regular`. */
export const implies: { readonly [level in Level]: readonly Level[] } = {
	sequential: ['causal-convergence'],
	'causal-convergence': ['causal', ...sessionGuaranteeNames],
	causal: [],
	'read-your-writes': [],
	'monotonic-reads': [],
	'monotonic-writes': [],
	'writes-follow-reads': [],
	regular: [],
};

export type LevelAnswers = { readonly [level in Level]: LevelAnswer };

/**
 * Decides which levels a history satisfies. Strong levels come first, because they imply others. If an operation
 * depends on a later one, through session order or reads, no session level holds.
 *
 * @param deadline a `performance.now()` timestamp; levels that are undecided by then, or need too much memory, are unknown
 */
export function judgeLevels(history: RegisterHistory, deadline: number): LevelAnswers {
	const budget = new Budget(deadline);
	const regular = answerOf(violationOfRegular(history));
	return { ...withinBudget(() => levelsOfSessions(history, budget), allOf), regular };
}

/** Throws an `OutOfBudget` if causality cannot be computed. */
function levelsOfSessions(history: RegisterHistory, budget: Budget): LevelAnswers {
	const causality = causalityOf(history, budget);
	if ('cycle' in causality) return allOf({ holds: false, violation: violationOfCycle(causality.cycle, history) });
	const causal = violationOfCausal(causality, budget);
	const convergence = answerOf(violationOfConvergence(causality, causal));
	if (convergence.holds !== true) return weakerLevels(causality, convergence, answerOf(causal), budget);
	return { ...allOf({ holds: true }), sequential: checkSequential(causality, budget) };
}

/** Without convergence there is no sequential consistency, and all weaker levels must be checked. */
function weakerLevels(causality: Causality, broken: LevelAnswer, causal: LevelAnswer, budget: Budget): LevelAnswers {
	const guarantees = withinBudget(() => guaranteesOf(causality, budget), allGuarantees);
	return { ...allOf(broken), causal, ...guarantees };
}

/** Throws an `OutOfBudget` if the suspects cannot be computed. */
function guaranteesOf(causality: Causality, budget: Budget): GuaranteeAnswers {
	const suspects = suspectsOf(causality, budget);
	return eachGuarantee((guarantee) =>
		decided(() => answerOf(violationOfGuarantee(causality, guarantee, suspects, budget))),
	);
}

/**
 * The guarantees of Terry et al. require one order of the writes that do not commute, which are the writes to the
 * same key. Throws an `OutOfBudget`.
 */
export function violationOfGuarantee(
	causality: Causality,
	guarantee: SessionGuarantee,
	suspects: readonly number[] = suspectsOf(causality),
	budget: Budget = Budget.unlimited,
): LevelViolation | undefined {
	return violationAtSomeKey(causality, sessionGuarantees[guarantee](causality, suspects, budget), guarantee, budget);
}

type GuaranteeAnswers = { readonly [guarantee in SessionGuarantee]: LevelAnswer };

function eachGuarantee(answer: (guarantee: SessionGuarantee) => LevelAnswer): GuaranteeAnswers {
	return Object.fromEntries(sessionGuaranteeNames.map((one) => [one, answer(one)])) as GuaranteeAnswers;
}

function allGuarantees(one: LevelAnswer): GuaranteeAnswers {
	return eachGuarantee(() => one);
}

function allOf(one: LevelAnswer): LevelAnswers {
	return Object.fromEntries(levelNames.map((level) => [level, one])) as LevelAnswers;
}
