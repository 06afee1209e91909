import { canonicalJson, type Operation } from '../../../harness/model/index.ts';
import { countWhile, type StoreChange } from './changes.ts';

/** Why a `get` cannot have returned its result. */
export type GetViolation =
	/** An acknowledged change had replaced the result. `source` is the put of the result, and absent for a missing key. */
	| { readonly missed: StoreChange; readonly source?: StoreChange }
	/** No put had written the result. */
	| 'unwritten';

/**
 * Decides which results a `get` of one key may have: that of any change that had begun, unless an acknowledged change
 * had replaced it before the `get` began. This is a regular register (Lamport 1986).
 *
 * A change that was not acknowledged replaces nothing, so it may appear and vanish. It may also be in the store's memory
 * but not on its disk, or the reverse. A store that does not see the key then acknowledges a `delete` without writing
 * anything. So only a put replaces an unacknowledged put, and a delete replaces nothing while an earlier one is in doubt.
 */
export class PossibleValues {
	readonly #putsByValue = new Map<string, StoreChange[]>();
	readonly #deletes: Latest;
	readonly #acknowledgedPuts: Latest;
	readonly #replacing: Latest;

	constructor(changes: readonly StoreChange[]) {
		const puts = changes.filter(({ f }) => f === 'put');
		const deletes = changes.filter(({ f }) => f === 'delete');
		for (const put of puts) this.#putsByValue.set(canonicalJson(put.input), [...this.#putsOf(put.input), put]);
		const isAcknowledged = ({ type }: StoreChange): boolean => type === 'ok';
		const inDoubt = deletes.filter((change) => !isAcknowledged(change));
		const doubtful = new Latest(inDoubt, 'invoked', 'ended');
		this.#deletes = new Latest(deletes, 'invoked', 'ended');
		this.#acknowledgedPuts = new Latest(puts.filter(isAcknowledged), 'ended', 'invoked');
		const isCertain = (change: StoreChange): boolean => {
			const earlier = doubtful.before(change.ended);
			return earlier === undefined || replacerOf(earlier, this.#acknowledgedPuts, change) !== undefined;
		};
		const replacing = changes.filter((change) => isAcknowledged(change) && (change.f === 'put' || isCertain(change)));
		this.#replacing = new Latest(replacing, 'ended', 'invoked');
	}

	/** Undefined if the result is possible. */
	violationOf(get: Operation): GetViolation | undefined {
		if (get.output === null) {
			const missed = this.#acknowledgedPuts.before(get.invoked);
			const deletion = this.#deletes.before(get.completed);
			return missed === undefined || (deletion !== undefined && deletion.ended >= missed.invoked)
				? undefined
				: { missed };
		}
		let violation: GetViolation = 'unwritten';
		for (const source of this.#putsOf(get.output)) {
			if (source.invoked > get.completed) break;
			const missed = replacerOf(source, source.type === 'ok' ? this.#replacing : this.#acknowledgedPuts, get);
			if (missed === undefined) return undefined;
			violation = { missed, source };
		}
		return violation;
	}

	#putsOf(value: Operation['input']): readonly StoreChange[] {
		return this.#putsByValue.get(canonicalJson(value)) ?? [];
	}
}

/** The latest of the candidates that lies wholly between a change and an operation. */
function replacerOf(change: StoreChange, candidates: Latest, { invoked }: Operation): StoreChange | undefined {
	const latest = candidates.before(invoked);
	return latest !== undefined && latest.invoked > change.ended ? latest : undefined;
}

type Position = 'invoked' | 'ended';

/** Finds the change with the greatest position `greatest` among those whose position `by` is below a limit. */
class Latest {
	readonly #positions: readonly number[];
	readonly #best: StoreChange[] = [];

	constructor(changes: readonly StoreChange[], by: Position, greatest: Position) {
		const sorted = [...changes].sort((a, b) => a[by] - b[by]);
		this.#positions = sorted.map((change) => change[by]);
		for (const change of sorted) {
			const best = this.#best.at(-1);
			this.#best.push(best !== undefined && best[greatest] > change[greatest] ? best : change);
		}
	}

	before(limit: number): StoreChange | undefined {
		return this.#best[countWhile(this.#positions.length, (index) => this.#positions[index]! < limit) - 1];
	}
}
