import type { Invocation, JsonValue, Workload } from '../../harness/model/index.ts';
import { type Ledger, withFinalReads } from './final-read.ts';

/** The same workload of a set for a service whose reads may be stale. An element is lost only if it is missing at the deadline. */
export function allowingStaleReads(set: Workload): Workload {
	const others = set.checkers.filter(({ checker }) => checker !== 'set-full');
	return {
		...set,
		...withFinalReads('elements', () => new SetLedger()),
		checkers: [{ checker: 'set-full', options: { linearizable: 'review' } }, ...others],
	};
}

/** The elements that were acknowledged or read, as JSON. */
class SetLedger implements Ledger {
	readonly #known = new Set<string>();

	note({ f, key, value }: Invocation): (result: JsonValue) => void {
		return (result) => {
			if (key === undefined) for (const element of textsOf(f === 'add' ? [value] : result)) this.#known.add(element);
		};
	}

	expectation(): (result: JsonValue) => number {
		const known = [...this.#known];
		return (result) => {
			const present = new Set(textsOf(result));
			return known.filter((element) => !present.has(element)).length;
		};
	}
}

function textsOf(elements: JsonValue): readonly string[] {
	return Array.isArray(elements) ? elements.map((element) => JSON.stringify(element)) : [];
}
