/**
 * Delta debugging (Zeller and Hildebrandt, TSE 2002), without its tests of subsets. Removes pieces, from halves down to single
 * items, if the remaining list passes the test. Later items are removed first, because they do not affect earlier ones.
 *
 * @param test whether these items are enough; never called with all of them
 * @param firstSize the size of the first pieces
 * @returns a list from which no single item can be removed
 */
export async function minimize<T>(
	items: readonly T[],
	test: (kept: readonly T[]) => Promise<boolean>,
	firstSize: number = Math.ceil(items.length / 2),
): Promise<readonly T[]> {
	let kept = items;
	for (let size = firstSize; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
		let removed = true;
		while (removed) {
			removed = false;
			for (let end = kept.length; end > 0; end -= size) {
				const without = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
				if (without.length === kept.length || !(await test(without))) continue;
				kept = without;
				removed = true;
			}
			// Only single items are worth another round: an item that was necessary before may be superfluous now.
			if (size > 1) break;
		}
	}
	return kept;
}
