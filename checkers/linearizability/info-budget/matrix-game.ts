/**
 * A zero-sum game: one player sets a multiplier for each bound, the other picks a path. The payoff is the path's excess
 * over each bound, weighted by the multipliers. `weights` returns the best multipliers against the paths added so far:
 * a linear program (Dantzig 1951), solved by the revised simplex method. After another path it continues from the
 * previous solution.
 *
 * The result need not be exact: any multipliers are sound (see `multipliers.ts`); better ones prove more.
 */
export class MatrixGame {
	readonly #bounds: number;
	/** Indexed by path: the payoffs, which are all positive. */
	readonly #paths: Float64Array[] = [];
	readonly #inverse: Float64Array[];
	readonly #values: Float64Array;
	/** Indexed by row: the path in the basis, or -1 - r for the slack of row r. */
	readonly #basis: number[];

	constructor(bounds: number) {
		this.#bounds = bounds;
		this.#inverse = Array.from({ length: bounds }, (_, row) => {
			const line = new Float64Array(bounds);
			line[row] = 1;
			return line;
		});
		this.#values = new Float64Array(bounds).fill(1);
		this.#basis = Array.from({ length: bounds }, (_, row) => -1 - row);
	}

	add(excess: Int32Array): void {
		// An excess is never below minus the number of operations of a class, which is at most that of all bounds.
		this.#paths.push(Float64Array.from(excess, (one) => one + this.#bounds + 1));
	}

	weights(): Float64Array {
		for (let pivots = 0; pivots < pivotsMax; pivots++) {
			const duals = this.#duals();
			const entering = this.#entering(duals);
			if (entering === undefined) return duals;
			if (!this.#pivot(entering)) break;
		}
		return this.#duals();
	}

	#duals(): Float64Array {
		const duals = new Float64Array(this.#bounds);
		for (const [row, one] of this.#basis.entries()) {
			if (one < 0) continue;
			for (let i = 0; i < this.#bounds; i++) duals[i]! += this.#inverse[row]![i]!;
		}
		return duals.map((dual) => Math.max(0, dual));
	}

	/** The column with the largest gain; undefined at the optimum. */
	#entering(duals: Float64Array): number | undefined {
		let best = tolerance;
		let entering: number | undefined;
		for (const [path, payments] of this.#paths.entries()) {
			const gain = 1 - dot(duals, payments);
			if (gain > best) {
				best = gain;
				entering = path;
			}
		}
		for (let row = 0; row < this.#bounds; row++) {
			const gain = -duals[row]!;
			if (gain > best) {
				best = gain;
				entering = -1 - row;
			}
		}
		return entering;
	}

	#pivot(entering: number): boolean {
		const column = this.#inverse.map((line) =>
			entering < 0 ? line[-1 - entering]! : dot(line, this.#paths[entering]!),
		);
		let row = -1;
		let least = Number.POSITIVE_INFINITY;
		for (const [i, entry] of column.entries()) {
			const ratio = this.#values[i]! / entry;
			if (entry > tolerance && ratio < least) {
				row = i;
				least = ratio;
			}
		}
		if (row < 0) return false;
		this.#eliminate(column, row);
		this.#basis[row] = entering;
		return true;
	}

	#eliminate(column: readonly number[], row: number): void {
		const line = this.#inverse[row]!;
		const pivot = column[row]!;
		for (let i = 0; i < line.length; i++) line[i]! /= pivot;
		this.#values[row]! /= pivot;
		for (const [i, factor] of column.entries()) {
			if (i === row || factor === 0) continue;
			const other = this.#inverse[i]!;
			for (let k = 0; k < other.length; k++) other[k]! -= factor * line[k]!;
			this.#values[i]! -= factor * this.#values[row]!;
		}
	}
}

const tolerance = 1e-9;
const pivotsMax = 2000;

function dot(a: Float64Array, b: Float64Array): number {
	let sum = 0;
	for (let i = 0; i < a.length; i++) sum += a[i]! * b[i]!;
	return sum;
}
