import { isSameJson, type JsonValue, truncate } from '../../../harness/model/index.ts';

/**
 * A recorded step of a transaction: `[f, key, value]`. A read without a result may have only two elements. A fourth
 * element is the version of the value, if the system reports it.
 */
export type RecordedStep = readonly JsonValue[];

/** The history contains no transactions, or not enough information to check them. */
export class NotTransactions extends Error {
	override readonly name = 'NotTransactions';
}

/**
 * The steps of a transaction: its writes from the invocation, and its reads with their results from the completion.
 * Clients may omit writes or everything in the completion, and this must not count against the system: a read without
 * a result is ignored, but a write remains. Steps that the invocation lacks are rejected.
 */
export function stepsOf(asked: JsonValue, answered: JsonValue): readonly RecordedStep[] {
	if (!Array.isArray(answered)) return listOfSteps(asked).filter((step) => !isRead(step));
	const output = listOfSteps(answered);
	if (!Array.isArray(asked)) return output;
	const input = listOfSteps(asked);
	return isAnswerOf(input, output) ? output : merged(input, output);
}

export function isRead(step: RecordedStep): boolean {
	return step[0] === 'r' || step[0] === 'read';
}

function listOfSteps(value: JsonValue): readonly RecordedStep[] {
	if (!Array.isArray(value)) throw malformed(value);
	for (const step of value) if (!Array.isArray(step) || step.length < 2 || step.length > 4) throw malformed(step);
	return value as readonly RecordedStep[];
}

function malformed(value: JsonValue): NotTransactions {
	const got = truncate(String(JSON.stringify(value)), 200);
	return new NotTransactions(
		`Expected a transaction of steps such as ["append", key, element], ["w", key, value] and ["r", key, result], got ${got}`,
	);
}

/** Whether the completion has the same steps, as with most clients. */
function isAnswerOf(input: readonly RecordedStep[], output: readonly RecordedStep[]): boolean {
	if (input.length !== output.length) return false;
	for (let i = 0; i < input.length; i++) if (!answers(output[i]!, input[i]!)) return false;
	return true;
}

function answers(answer: RecordedStep, question: RecordedStep): boolean {
	if (answer[0] !== question[0] || !isSameJson(answer[1], question[1])) return false;
	return isRead(question) || isSameJson(answer[2], question[2]);
}

/** The invoked steps, with the results that can be assigned with certainty. */
function merged(input: readonly RecordedStep[], output: readonly RecordedStep[]): readonly RecordedStep[] {
	const earliest = matches(input, output);
	const latest = matches(input.toReversed(), output.toReversed())
		.map((position) => input.length - 1 - position)
		.reverse();
	const answerOf = new Map<number, RecordedStep>();
	for (const [i, position] of earliest.entries()) {
		if (position === latest[i]) answerOf.set(position, output[i]!);
	}
	return input.flatMap((step, i) => {
		const answer = answerOf.get(i);
		if (answer !== undefined) return [answer];
		return isRead(step) ? [] : [step];
	});
}

/** For each completed step, the first invoked step that it can belong to. Both are in order. */
function matches(input: readonly RecordedStep[], output: readonly RecordedStep[]): readonly number[] {
	let next = 0;
	return output.map((answer) => {
		while (next < input.length && !answers(answer, input[next]!)) next++;
		if (next < input.length) return next++;
		throw new NotTransactions(
			`Expected the result of a transaction to contain only steps of its invocation, got ${JSON.stringify(answer)} in the result of ${truncate(JSON.stringify(input), 200)}`,
		);
	});
}
