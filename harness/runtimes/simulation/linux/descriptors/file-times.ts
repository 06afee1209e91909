/** The timestamps of a file (inode(7)), in nanoseconds since 1970. */
export interface FileTimes {
	/** Reading does not update it, as on a file system that is mounted with `noatime`. */
	readonly atime: bigint;
	readonly mtime: bigint;
	readonly ctime: bigint;
	readonly btime: bigint;
}

/** The timestamps that programs have set. The others still have their initial value. */
export type ChangedTimes = { -readonly [Name in keyof FileTimes]: bigint | undefined };

export function unchangedTimes(): ChangedTimes {
	return { atime: undefined, mtime: undefined, ctime: undefined, btime: undefined };
}

export function timesOf(changed: ChangedTimes | undefined, initial: bigint): FileTimes {
	return {
		atime: changed?.atime ?? initial,
		mtime: changed?.mtime ?? initial,
		ctime: changed?.ctime ?? initial,
		btime: changed?.btime ?? initial,
	};
}

/** The mtime of a file that a program has changed. */
export interface ModifiedTime {
	/** Since 1970. */
	readonly nanos: bigint;
	/** Undefined if the program has set a time before the machine's start, or in the future. */
	readonly sinceStartMs: number | undefined;
}
