/** The real, effective and saved UID or GID. */
export interface Ids {
	readonly real: number;
	readonly effective: number;
	readonly saved: number;
}

/** The user and groups of a process: credentials(7). */
export interface ProcessCredentials {
	readonly user: Ids;
	readonly group: Ids;
	readonly groups: readonly number[];
	/** Whether it has `CAP_SETUID` and `CAP_SETGID`. A former root process may keep them until `execve`. */
	readonly canSetIds: boolean;
}

const rootIds: Ids = { real: 0, effective: 0, saved: 0 };
export const rootCredentials: ProcessCredentials = { user: rootIds, group: rootIds, groups: [], canSetIds: true };

/** An ID of -1 in `setresuid` and similar syscalls keeps the old value. */
const unchanged = -1;

/** Returns the IDs after `setresuid` or `setresgid`, or undefined if the change is not permitted. */
export function changeIds(ids: Ids, { real, effective, saved }: Ids, canSetIds: boolean): Ids | undefined {
	const own = [unchanged, ids.real, ids.effective, ids.saved];
	if (!canSetIds && ![real, effective, saved].every((id) => own.includes(id))) return undefined;
	const choose = (id: number, before: number): number => (id === unchanged ? before : id);
	return {
		real: choose(real, ids.real),
		effective: choose(effective, ids.effective),
		saved: choose(saved, ids.saved),
	};
}
