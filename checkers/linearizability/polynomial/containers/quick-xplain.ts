/**
 * Returns a minimal subset of the items that is still bad: without any one of its items it would not be (QuickXplain:
 * Junker 2004). All items together must be bad, and every superset of a bad set must be bad. Calls `isBad` about `k
 * log(n / k)` times for `k` of `n` items.
 */
export function smallestBad<Item>(items: readonly Item[], isBad: (items: readonly Item[]) => boolean): Item[] {
	return explain([], false, items);

	function explain(given: readonly Item[], isNew: boolean, rest: readonly Item[]): Item[] {
		if (isNew && isBad(given)) return [];
		if (rest.length <= 1) return [...rest];
		const middle = rest.length >> 1;
		const first = rest.slice(0, middle);
		const second = rest.slice(middle);
		const fromSecond = explain([...given, ...first], first.length > 0, second);
		const fromFirst = explain([...given, ...fromSecond], fromSecond.length > 0, first);
		return [...fromFirst, ...fromSecond];
	}
}
