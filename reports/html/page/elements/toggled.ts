/** Returns the set with the member added or, if it was present, removed. */
export function toggled<T>(set: ReadonlySet<T>, member: T): ReadonlySet<T> {
	const changed = new Set(set);
	if (!changed.delete(member)) changed.add(member);
	return changed;
}
