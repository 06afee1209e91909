import { BLIND, READ_ONLY } from './operation-flags.ts';
import type { KernelProblem } from './problem.ts';

/**
 * Whether a blind operation leaves a state from which operations that are not blind may lead to a state where the
 * read is possible.
 */
export type LeadsTo = (blindClass: number, readClass: number) => boolean;

/** The data for the kernel's lookahead; see `kernel/assembly/lookahead.ts`. */
export interface LookaheadColumns {
	readonly nextRead: Int32Array;
	readonly helperStart: Int32Array;
	readonly helpers: Int32Array;
}

export function layOutLookahead(problem: KernelProblem, classFlags: Int32Array, leadsTo: LeadsTo): LookaheadColumns {
	const { length, classOf, entersAt } = problem;
	const has = (rank: number, flag: number) => (classFlags[classOf[rank]!]! & flag) !== 0;
	const blind = Int32Array.from({ length }, (_, rank) => rank).filter((rank) => has(rank, BLIND));
	const byEntry = blind.toSorted((a, b) => entersAt[a]! - entersAt[b]!);
	const nextRead = new Int32Array(length);
	const helperStart = new Int32Array(length + 1);
	const helpers: number[] = [];
	let open: number[] = [];
	let entered = 0;
	let passed = 0;
	let lastRead = -1;
	for (let rank = 0; rank < length; rank++) {
		while (entered < byEntry.length && entersAt[byEntry[entered]!]! <= rank) {
			open.push(byEntry[entered++]!);
		}
		if (has(rank, READ_ONLY)) {
			open = open.filter((one) => one > rank);
			while (passed < blind.length && blind[passed]! <= rank) passed++;
			const readClass = classOf[rank]!;
			const add = (one: number) => leadsTo(classOf[one]!, readClass) && helpers.push(one);
			// The first front at which the kernel checks this read. Reads that return before are already linearized.
			const first = Math.min(lastRead + 1, entersAt[rank]!);
			for (let i = passed - 1; i >= 0 && blind[i]! >= first; i--) add(blind[i]!);
			for (const one of open) add(one);
			lastRead = rank;
		}
		helperStart[rank + 1] = helpers.length;
	}
	for (let rank = length - 1, next = -1; rank >= 0; rank--) {
		if (has(rank, READ_ONLY)) next = rank;
		nextRead[rank] = next;
	}
	return { nextRead, helperStart, helpers: Int32Array.from(helpers) };
}
