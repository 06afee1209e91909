import {
	type Checker,
	type CheckerInput,
	defineChecker,
	isSameJson,
	type JsonValue,
	type Judgement,
	type Operation,
} from '../../harness/model/index.ts';
import { formatSeconds } from '../../harness/model/support/words.ts';
import { canonical } from '../shared/canonical.ts';
import { groupOperations } from '../shared/group-operations.ts';
import { healedAtOf } from '../shared/healed-at.ts';
import { type LastingRefusal, mayBeConflicts, mayBeRefusal, refusalItemsOf } from '../shared/refusal-items.ts';
import { refuseOptions } from '../shared/refuse-options.ts';

/**
 * The checker `cas-refusals`, for registers with `read`, `write value` and `cas [old, new]`. A failed `cas` is always linearizable,
 * so a key that refuses all of them would go unnoticed. It is to review if the recovered system has refused a `cas` although the key
 * had the expected value, and that node has accepted none for the key since.
 */
export const casRefusals: Checker = defineChecker({
	name: 'cas-refusals',
	description: 'no register keeps refusing a compare-and-set that expects its value',
	prepare(options) {
		refuseOptions('cas-refusals', options);
		return judge;
	},
});

function judge(input: CheckerInput): Judgement {
	const healedAt = healedAtOf(input);
	const operations = [...input.history.operations()].filter(({ invokedAt }) => invokedAt >= healedAt);
	const refusals = groupOperations(operations, ({ key }) => canonical(key)).flatMap((ofKey) =>
		groupOperations(ofKey, ({ process }) => input.homes?.get(process)).flatMap((atNode) =>
			lastingRefusalsOf(atNode, ofKey, operations),
		),
	);
	const toReview = refusalItemsOf(refusals);
	return { valid: true, anomalies: [], ...(toReview.length > 0 && { toReview }) };
}

function lastingRefusalsOf(
	atNode: readonly Operation[],
	ofKey: readonly Operation[],
	all: readonly Operation[],
): readonly LastingRefusal[] {
	const lastAccepted = atNode.findLastIndex(({ f, type }) => f === 'cas' && type === 'ok');
	const refused = atNode.slice(lastAccepted + 1).filter((one) => isRefusedCas(one, all) && expectsValue(one, ofKey));
	if (mayBeConflicts(refused, all)) return [];
	return refused.map((operation) => {
		const { key, input, invokedAt } = operation;
		const message = `The \`cas\` ${JSON.stringify(input)} of ${JSON.stringify(key)} at ${formatSeconds(invokedAt)} was refused, although the key had the expected value. No \`cas\` of this key has succeeded at its node since.`;
		return { subject: 'a matching cas', operation, message };
	});
}

/** A failure without an outcome counts if only `cas` still fail, because it may be an outage. */
function isRefusedCas(operation: Operation, all: readonly Operation[]): boolean {
	if (operation.f !== 'cas' || !mayBeRefusal(operation)) return false;
	if (operation.outcome !== undefined) return true;
	const recovered = all.slice(all.findLastIndex((one) => one.f !== 'cas' && one.type !== 'ok') + 1);
	return recovered.some((one) => one.f === 'write' && one.completed < operation.invoked);
}

/** Whether an earlier operation has shown the expected value, and no change can have come between them. */
function expectsValue(cas: Operation, ofKey: readonly Operation[]): boolean {
	const witness = ofKey.findLast(({ type, completed }) => type === 'ok' && completed < cas.invoked);
	if (witness === undefined || !isSameJson(valueAfter(witness), (cas.input as readonly JsonValue[])[0])) return false;
	const next = ofKey.find(({ type, invoked }) => type === 'ok' && invoked > cas.completed);
	// A change that a fault has held back may have arrived.
	if (next?.f === 'read' && !isSameJson(next.output, valueAfter(witness))) return false;
	return !ofKey.some(
		(one) => one !== witness && one.f !== 'read' && one.type !== 'fail' && overlaps(one, witness, cas),
	);
}

function valueAfter({ f, input, output }: Operation): JsonValue | undefined {
	if (f === 'cas') return (input as readonly JsonValue[])[1];
	return f === 'read' ? output : input;
}

/** Whether it was pending at some time from the start of `first` to the end of `last`. */
function overlaps({ invoked, completed }: Operation, first: Operation, last: Operation): boolean {
	return invoked < last.completed && completed > first.invoked;
}
