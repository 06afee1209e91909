import { CRASHED, type OperationTable } from '../../table/operations.ts';
import { describeRow } from '../describe-row.ts';
import { functionCodes } from '../function-codes.ts';
import { illegal, type Monitor, type MonitorDecision, NONE, ok, undecided } from '../monitor.ts';
import { type Timeline, timelineOf } from '../timeline.ts';

const ACQUIRE = 0;
const USE = 1;

/**
 * `acquire`, which returns a fencing token, `use token`, and `release`: O(n log n). Granted tokens and used tokens
 * are two independent objects (locality).
 *
 * Tokens show the order in which they were granted and accepted. This order is a linearization if and only if no
 * operation returned before one with a smaller token was invoked. A refused use requires that a greater token was
 * used before it returned, possibly by a crashed operation. A token can have been used as soon as it and all smaller
 * accepted ones were invoked.
 */
export const leaseLockMonitor: Monitor = {
	decide(table) {
		const codes = functionCodes(table, ['acquire', 'use', 'release']);
		if (codes === undefined) return undecided('it has other operations than acquire, use and release');
		const timeline = timelineOf(table);
		const granted: Token[] = [];
		const accepted: Token[] = [];
		const refused: Token[] = [];
		const crashed: Token[] = [];
		for (let row = 0; row < table.length; row++) {
			const code = codes[table.f[row]!];
			const isCrashed = table.completed[row] === CRASHED;
			if (code !== USE && (code !== ACQUIRE || isCrashed)) continue;
			const output = isCrashed ? null : table.values.value(table.output[row]!);
			const number = code === ACQUIRE ? output : table.values.value(table.input[row]!);
			if (typeof number !== 'number') {
				if (code === USE) return undecided('the token of a use is not a number');
				return illegal(() => ({ rows: [row], sentence: `${describeRow(table, row)} did not return a number.` }));
			}
			const token = { number, row };
			if (code === ACQUIRE) granted.push(token);
			else (isCrashed ? crashed : output === false ? refused : accepted).push(token);
		}
		return checkGranted(table, granted, timeline) ?? checkUsed(table, { accepted, refused, crashed }, timeline);
	},
};

interface Token {
	readonly number: number;
	readonly row: number;
}

function checkGranted(
	table: OperationTable,
	granted: readonly Token[],
	timeline: Timeline,
): MonitorDecision | undefined {
	const sorted = granted.toSorted((a, b) => a.number - b.number);
	const first = sorted[0];
	if (first !== undefined && first.number <= 0) {
		return illegal(() => ({
			rows: [first.row],
			sentence: `${describeRow(table, first.row)} did not return a valid token, because tokens are greater than 0.`,
		}));
	}
	for (const [i, { number, row }] of sorted.entries()) {
		const before = sorted[i - 1];
		if (before?.number !== number) continue;
		return illegal(() => ({
			rows: [before.row, row],
			sentence: `${describeRow(table, before.row)} and ${describeRow(table, row)} returned the same token.`,
		}));
	}
	return findDisorder(table, sorted, timeline);
}

/** Finds a token whose operation returned before the operation of a smaller token was invoked. */
function findDisorder(
	table: OperationTable,
	sorted: readonly Token[],
	{ invoked, completed }: Timeline,
): MonitorDecision | undefined {
	let latest: Token | undefined;
	let candidate: Token | undefined;
	for (const token of sorted) {
		if (candidate !== undefined && candidate.number < token.number) latest = candidate;
		const earlier = latest;
		if (earlier !== undefined && completed[token.row]! < invoked[earlier.row]!) {
			return illegal(() => ({
				rows: [earlier.row, token.row],
				sentence: `${describeRow(table, token.row)} returned before ${describeRow(table, earlier.row)} was invoked, but that one has a smaller token.`,
			}));
		}
		if (candidate === undefined || invoked[token.row]! > invoked[candidate.row]!) candidate = token;
	}
	return undefined;
}

function checkUsed(
	table: OperationTable,
	{ accepted, refused, crashed }: { readonly [kind in 'accepted' | 'refused' | 'crashed']: readonly Token[] },
	timeline: Timeline,
): MonitorDecision {
	const sorted = accepted.toSorted((a, b) => a.number - b.number);
	const disorder = findDisorder(table, sorted, timeline);
	if (disorder !== undefined) return disorder;
	const { invoked, completed } = timeline;
	const uses = [...sorted, ...crashed].sort((a, b) => a.number - b.number);
	/** Indexed by use: the first position after which it can have taken effect, together with all smaller accepted tokens. */
	const possible = firstPossible(uses, table, invoked);
	const since = new Float64Array(uses.length + 1).fill(Number.POSITIVE_INFINITY);
	for (let i = uses.length - 1; i >= 0; i--) since[i] = Math.min(since[i + 1]!, possible[i]!);
	for (const { number, row } of refused) {
		const greater = firstGreater(uses, number);
		if (since[greater]! < completed[row]!) continue;
		return illegal(() => refusedEvidence(table, row, uses, greater, timeline));
	}
	return ok;
}

function firstPossible(uses: readonly Token[], table: OperationTable, invoked: Int32Array): number[] {
	const possible: number[] = [];
	let smaller = -1;
	let equal = -1;
	let number = Number.NEGATIVE_INFINITY;
	for (const use of uses) {
		if (use.number > number) {
			smaller = Math.max(smaller, equal);
			number = use.number;
		}
		const began = invoked[use.row]!;
		possible.push(Math.max(smaller, began));
		if (table.completed[use.row] !== CRASHED) equal = Math.max(equal, began);
	}
	return possible;
}

/** The index of the first token greater than a number. */
function firstGreater(uses: readonly Token[], number: number): number {
	let low = 0;
	let high = uses.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (uses[middle]!.number > number) high = middle;
		else low = middle + 1;
	}
	return low;
}

/** The rejected use, the pending uses of greater tokens, and the uses of smaller tokens that these had to wait for. */
function refusedEvidence(
	table: OperationTable,
	row: number,
	uses: readonly Token[],
	greater: number,
	timeline: Timeline,
) {
	const { invoked, completed } = timeline;
	const returned = completed[row]!;
	const begun = uses.slice(greater).filter((use) => invoked[use.row]! < returned);
	const rows = [row, ...begun.map((use) => use.row)];
	for (const { number } of begun) {
		const waitedFor = uses.find(
			(use) => use.number < number && table.completed[use.row] !== CRASHED && invoked[use.row]! > returned,
		);
		rows.push(waitedFor?.row ?? NONE);
	}
	return {
		rows: rows.filter((one) => one !== NONE),
		sentence: `${describeRow(table, row)} was rejected, but no greater token can have been used before.`,
	};
}
