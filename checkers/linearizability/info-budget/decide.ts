import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import { type CountingLimits, constrainedPath } from './constrained-path.ts';
import { MatrixGame } from './matrix-game.ts';
import {
	budgetOf,
	cheapestToEnd,
	costs,
	equalMultipliers,
	type Multipliers,
	toMultipliers,
	usedByCheapest,
} from './multipliers.ts';
import { excessOf, type Paths } from './paths.ts';

/** `ok`: an order exists. Otherwise none does, and a search that counts these crashed classes fails. */
export type BudgetDecision = 'ok' | { readonly illegalFor: Iterable<number> };

/** Rounds of the relaxation. A dozen usually suffices. */
const roundsMax = 100;

/**
 * Decides whether some path respects all bounds. Returns undefined if a limit was reached.
 *
 * 1. Lagrangian relaxation: raise the multipliers of exceeded bounds until the cheapest path costs more than the budget
 *    (no order exists), or the cheapest path respects all bounds (an order exists), or the multipliers stop improving.
 * 2. Count the uses of scarce classes exactly, and keep multipliers for the others. Add a class whenever the path found
 *    exceeds its bounds.
 */
export function fitsInfoBudget(paths: Paths, limits: CountingLimits): BudgetDecision | undefined {
	const found = findMultipliers(paths, limits.deadline);
	return 'decision' in found ? found.decision : countScarce(paths, found, limits);
}

interface WithMultipliers {
	readonly multipliers: Multipliers;
	/** Classes whose bounds some cheapest path exceeded. */
	readonly scarce: ReadonlySet<number>;
}

function findMultipliers(paths: Paths, deadline: number): WithMultipliers | { readonly decision: BudgetDecision } {
	const game = new MatrixGame(paths.classOf.length);
	const scarce = new Set<number>();
	const seen = new Set<string>();
	let multipliers = equalMultipliers(paths.classOf.length);
	for (let round = 0; round < roundsMax && nowUnlessInterrupted() < deadline; round++) {
		const cost = costs(multipliers, paths);
		const togo = cheapestToEnd(paths, cost);
		if (togo[0]! > budgetOf(multipliers, paths)) return { decision: { illegalFor: dearClasses(multipliers, paths) } };
		const excess = excessOf(usedByCheapest(paths, cost, togo), paths);
		const exceeded = exceededClasses(excess, paths);
		if (exceeded.length === 0) return { decision: 'ok' };
		for (const one of exceeded) scarce.add(one);
		// The same path again: the multipliers cannot improve.
		if (seen.has(`${excess}`)) break;
		seen.add(`${excess}`);
		game.add(excess);
		multipliers = toMultipliers(game.weights());
	}
	return { multipliers: withoutTinyValues(multipliers), scarce };
}

/** Counts the scarce classes exactly, and adds those that paths still exceed. */
function countScarce(
	paths: Paths,
	{ multipliers, scarce }: WithMultipliers,
	limits: CountingLimits,
): BudgetDecision | undefined {
	const counted = new Set(scarce);
	let guides = new Guides(paths);
	while (nowUnlessInterrupted() < limits.deadline) {
		const used = constrainedPath(paths, { multipliers, guide: guides.guide, counted }, limits);
		if (used === undefined) return undefined;
		if (used === 'none') return { illegalFor: new Set([...counted, ...dearClasses(multipliers, paths)]) };
		const excess = excessOf(used, paths);
		const exceeded = exceededClasses(excess, paths);
		if (exceeded.length === 0) return 'ok';
		if (guides.learn(excess)) continue;
		for (const one of exceeded) counted.add(one);
		guides = new Guides(paths);
	}
	return undefined;
}

/** Multipliers that lead away from the paths tried so far. */
class Guides {
	readonly #game: MatrixGame;
	readonly #seen = new Set<string>();
	guide: Multipliers;

	constructor({ classOf }: Paths) {
		this.#game = new MatrixGame(classOf.length);
		this.guide = equalMultipliers(classOf.length);
	}

	/** Returns false for a known path. */
	learn(excess: Int32Array): boolean {
		const name = `${excess}`;
		if (this.#seen.has(name)) return false;
		this.#seen.add(name);
		this.#game.add(excess);
		this.guide = toMultipliers(this.#game.weights());
		return true;
	}
}

/** Sets tiny multipliers to 0: they would only separate paths that are equivalent. */
function withoutTinyValues(multipliers: Multipliers): Multipliers {
	const most = Math.max(...multipliers);
	return multipliers.map((multiplier) => (1000 * multiplier > most ? multiplier : 0));
}

function dearClasses(multipliers: Multipliers, { classOf }: Paths): number[] {
	const dear = withoutTinyValues(multipliers);
	return [...classOf].filter((_, bound) => dear[bound]! > 0);
}

function exceededClasses(excess: Int32Array, { classOf }: Paths): number[] {
	return [...classOf].filter((_, bound) => excess[bound]! > 0);
}
