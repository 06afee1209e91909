import { isRead } from './causality.ts';
import { initialWrite, type RegisterHistory } from './register-history.ts';
import { indicesOf, type LevelViolation, name } from './violation.ts';

/**
 * A regular register (Lamport 1986), with several writers in the weak sense of Shao, Welch, Pierce and Lee (2011):
 * each read returns a concurrent write, or a last write before it. A write is last if no other write lies completely
 * between it and the read. Different reads need not agree. O(n log n).
 */
export function violationOfRegular(history: RegisterHistory): LevelViolation | undefined {
	for (const operations of history.keys) {
		const broken = violationAtKey(operations, history);
		if (broken !== undefined) return broken;
	}
	return undefined;
}

function violationAtKey(operations: readonly number[], history: RegisterHistory): LevelViolation | undefined {
	const { readsFrom } = history;
	const source = (operation: number) => history.operations[operation]!;
	const completed = (operation: number) => source(operation).completed;
	const invoked = (operation: number) => source(operation).invoked;
	const writes = operations.filter((one) => history.writes[one] === 1).sort((a, b) => completed(a) - completed(b));
	const latest = latestBegun(writes, invoked);
	for (const read of operations) {
		if (!isRead(read, history)) continue;
		const returned = readsFrom[read]!;
		if (returned !== initialWrite && invoked(returned) > completed(read)) {
			return {
				message: `${name(read, history)} returned the value of ${name(returned, history)}, which was not yet invoked.`,
				operations: indicesOf([read, returned], history),
			};
		}
		const other = latest[countBelow(writes, invoked(read), completed) - 1];
		if (other === undefined) continue;
		const end = returned === initialWrite ? Number.NEGATIVE_INFINITY : completed(returned);
		if (invoked(other) > end) return superseded(read, returned, other, history);
	}
	return undefined;
}

/** For each position in the list, the write with the latest invocation up to it. */
function latestBegun(writes: readonly number[], invoked: (write: number) => number): number[] {
	const latest: number[] = [];
	for (const write of writes) {
		const before = latest.at(-1);
		latest.push(before === undefined || invoked(write) > invoked(before) ? write : before);
	}
	return latest;
}

/** Counts the writes, sorted by completion, that completed before a position. */
function countBelow(writes: readonly number[], position: number, completed: (write: number) => number): number {
	let low = 0;
	let high = writes.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (completed(writes[middle]!) < position) low = middle + 1;
		else high = middle;
	}
	return low;
}

function superseded(read: number, returned: number, other: number, history: RegisterHistory): LevelViolation {
	const what = returned === initialWrite ? 'the initial value' : `the value of ${name(returned, history)}`;
	return {
		message: `${name(read, history)} returned ${what}, but ${name(other, history)} had replaced it before the read began.`,
		operations: indicesOf([read, other, ...(returned === initialWrite ? [] : [returned])], history),
	};
}
