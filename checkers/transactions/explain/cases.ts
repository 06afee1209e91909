import { knownOrder } from '../graph/known-order.ts';
import type { KnownOrder } from '../graph/points.ts';
import type { LevelDefinition } from '../levels.ts';
import type { IsolationProblem } from '../problem.ts';
import { CandidateExecution, type Earlier, searchOf } from '../search/candidate.ts';
import { contradictionsOf } from '../search/decide.ts';
import { findCycles } from './cycles.ts';
import { dependenciesOf } from './dependencies.ts';
import type { TransactionNarrator } from './sentences.ts';

/** The maximum depth of nested cases, and the maximum number of lines. */
const depthMax = 4;
const linesMax = 24;

/**
 * Explains case by case why no order of a few transactions works: if the history does not determine which of two
 * comes first, both possibilities lead to a cycle. Returns no lines if a read matches several writes, because there
 * would be too many cases.
 */
export function describeCases(
	problem: IsolationProblem,
	definition: LevelDefinition,
	narrator: TransactionNarrator,
): readonly string[] {
	if (problem.reads.choices.size > 0) return [];
	const lines = new Cases(problem, definition, narrator).describe([], 1);
	return lines.length <= linesMax ? lines : [...lines.slice(0, linesMax), `  … ${lines.length - linesMax} more lines`];
}

class Cases {
	readonly #problem: IsolationProblem;
	readonly #definition: LevelDefinition;
	readonly #narrator: TransactionNarrator;

	constructor(problem: IsolationProblem, definition: LevelDefinition, narrator: TransactionNarrator) {
		this.#problem = problem;
		this.#definition = definition;
		this.#narrator = narrator;
	}

	describe(assumptions: readonly Earlier[], depth: number): readonly string[] {
		const known = knownOrder(this.#problem, this.#definition);
		for (const { before, after, type, about } of assumptions) known.graph.add(before, after, type, about);
		const indent = '  '.repeat(depth);
		const order = known.graph.topologicalOrder();
		if (order === undefined) return this.#describeCycle(known).map((line) => indent + line);
		if (depth > depthMax) return [`${indent}…`];
		const broken = contradictionsOf(
			searchOf(this.#problem, this.#definition, known),
			new CandidateExecution(this.#problem, order, new Map()),
		);
		const constraint = broken.toSorted((a, b) => a.length - b.length)[0]!;
		const ways = constraint as readonly Earlier[];
		const [only] = ways;
		// With a single possibility, no case split is needed.
		if (ways.length === 1) return this.describe([...assumptions, only!], depth);
		return ways.flatMap((assumption) => [
			`${indent}If ${this.#describe(assumption, known)}:`,
			...this.describe([...assumptions, assumption], depth + 1),
		]);
	}

	#describeCycle(known: KnownOrder): readonly string[] {
		const [cycle] = findCycles(known);
		if (cycle === undefined) return [];
		return dependenciesOf(cycle.edges, known).map((dependency) => {
			const because = this.#narrator.because(dependency);
			return `${this.#narrator.name(dependency.from)} < ${this.#narrator.name(dependency.to)}, because ${because}`;
		});
	}

	#describe({ before, after }: Earlier, { points }: KnownOrder): string {
		const first = points.transactionOf(before);
		const second = points.transactionOf(after);
		const a = this.#narrator.name(first);
		const b = this.#narrator.name(second);
		if (points.perTransaction === 1) return `${a} comes before ${b}`;
		const does = (transaction: number, point: number): string =>
			points.start(transaction) === point ? 'starts' : 'commits';
		return `${a} ${does(first, before)} before ${b} ${does(second, after)}`;
	}
}
