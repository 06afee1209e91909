import type { Learn, Random, TestOptions } from '../../../../harness/model/index.ts';
import { type CallRecipe, isWrite, needsOf, type TriedCall } from '../call.ts';
import type { LearnedLesson } from '../learned.ts';
import { learnOnCopies } from './learn-on-copies.ts';
import { portionCountOf } from './portions.ts';

/** A run has one call for so many milliseconds of its time. */
const callMs = 200;
const callsMin = 12;

/** Learns how to call the operations of the seed's portion of the API, and returns the lessons for a run, which calls as many operations as fit into its time. */
export async function lessonsOfCalls(
	learnOnCopy: Learn,
	{ timeMs, seed }: Pick<TestOptions, 'timeMs' | 'seed'>,
	operationCount: number,
	random: Random,
): Promise<readonly LearnedLesson[]> {
	const portion = Number((BigInt(seed) / 3n) % BigInt(portionCountOf(operationCount)));
	const { tried, notes, harmful } = await learnOnCopies(learnOnCopy, portion);
	const leftOut = withDependents(
		tried,
		(call) => !harmful.has(call.operation) && (call.ends ?? call.failure) !== undefined,
	);
	const usable = tried.filter(
		(call) => !leftOut.has(call.operation) && !harmful.has(call.operation) && call.use === 'repeated',
	);
	const chosen = chooseSome(usable, Math.max(callsMin, Math.ceil(timeMs / callMs)), random);
	// A call that crashes or breaks the service comes last, when the others have shown that they work.
	const last = tried.filter(({ operation }) => harmful.has(operation) && !leftOut.has(operation));
	return [
		...notes,
		{ called: tried.filter(({ failure }) => failure === undefined).map(({ operation }) => operation) },
		...tried.flatMap(({ operation, failure }) => (failure === undefined ? [] : { failed: operation, reason: failure })),
		...tried.flatMap(({ operation, ends }) =>
			ends && leftOut.has(operation)
				? { skipped: operation, reason: `it ends the test: afterwards, ${ends.symptom}` }
				: [],
		),
		...tried.flatMap(({ operation, use }) =>
			use === 'once' && !leftOut.has(operation) && !harmful.has(operation)
				? { skipped: operation, reason: 'it cannot be repeated, so it is not called on its own under load' }
				: [],
		),
		...tried.flatMap(({ operation, ends }) =>
			ends && harmful.has(operation) ? { harmful: operation, symptom: ends.symptom } : [],
		),
		{ calls: withNeeded([...chosen, ...last], tried) },
	];
}

/** Two of three calls change data, because faults rarely matter to reads. */
function chooseSome(calls: readonly CallRecipe[], count: number, random: Random): readonly CallRecipe[] {
	const [writes, reads] = [true, false].map((writes) =>
		random.shuffle(calls.filter((call) => isWrite(call) === writes)),
	);
	const someWrites = writes!.slice(0, Math.max(Math.ceil((2 * count) / 3), count - reads!.length));
	return [...someWrites, ...reads!.slice(0, count - someWrites.length)];
}

/** Returns some calls, and the calls that they need. Those are not called on their own. */
export function withNeeded(some: readonly CallRecipe[], all: readonly CallRecipe[]): readonly CallRecipe[] {
	const needed = new Map(some.map((call) => [call.operation, plain(call, 'repeated')]));
	for (const call of needed.values()) {
		for (const other of all)
			if (needsOf(call).includes(other.operation) && !needed.has(other.operation))
				needed.set(other.operation, plain(other));
	}
	return [...needed.values()];
}

function plain({ operation, path, query, headers, body, after, use: own }: CallRecipe, use = own): CallRecipe {
	return { operation, use, path, query, headers, ...(body && { body }), ...(after && { after }) };
}

/** A call comes after those that it needs. */
function withDependents(calls: readonly TriedCall[], isWanted: (call: TriedCall) => boolean): ReadonlySet<string> {
	const found = new Set<string>();
	for (const call of calls)
		if (isWanted(call) || needsOf(call).some((one) => found.has(one))) found.add(call.operation);
	return found;
}
