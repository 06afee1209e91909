/** InnoDB releases the locks of a transaction before it writes the commit to its log (`trx_t::commit_in_memory`). */
import type { Anomaly, BugEvidence, JsonValue, Operation } from '../../../harness/model/index.ts';

type Step = readonly [f: string, key: JsonValue | undefined, value: JsonValue];

/**
 * Whether an operation of the anomaly has read an unacknowledged write before a crash, and another one came after that crash. An
 * acknowledged write between that read and the crash would have made the log durable, so the loss would be another bug.
 */
export function hasReadBeforeLog({ operations }: Anomaly, { history, faults }: BugEvidence): boolean {
	const involved = operations.map((index) => history.operation(index));
	const crashes = faults
		.filter(({ type, fault }) => type === 'inject' && fault.kind === 'crash')
		.map(({ id, time }) => ({
			time,
			healedAt: faults.find((one) => one.type === 'heal' && one.id === id)?.time ?? Number.POSITIVE_INFINITY,
		}));
	const writers = [...history.operations()].filter((one) => writesOf(one).length > 0);
	return involved.some((reader) => {
		// The answer may have been on its way during the crash.
		const crashAt = crashes.find(({ healedAt }) => healedAt > reader.completedAt)?.time;
		if (crashAt === undefined || !involved.some(({ invokedAt }) => invokedAt > crashAt)) return false;
		const startedAt = crashes.findLast(({ time }) => time < reader.invokedAt)?.time ?? Number.NEGATIVE_INFINITY;
		const unacknowledged = writers.filter(
			({ type, invokedAt }) => type === 'info' && invokedAt > startedAt && invokedAt < reader.completedAt,
		);
		const followsRead = (one: Operation): boolean =>
			one.invoked === reader.invoked || one.invokedAt > reader.completedAt;
		const isDurable = writers.some((one) => one.type === 'ok' && followsRead(one) && one.completedAt < crashAt);
		return !isDurable && unacknowledged.flatMap(writesOf).some((write) => readsOf(reader).includes(write));
	});
}

function writesOf({ f, key, input }: Operation): readonly string[] {
	if (f === 'txn') return valuesOf((input as readonly Step[]).filter(([step]) => step !== 'r'));
	if (f === 'cas') return valuesOf([[f, key, (input as readonly JsonValue[])[1]!]]);
	return f === 'write' || f === 'add' ? valuesOf([[f, key, input]]) : [];
}

function readsOf({ f, type, key, output }: Operation): readonly string[] {
	if (type !== 'ok') return [];
	if (f === 'txn') return valuesOf((output as readonly Step[]).filter(([step]) => step === 'r'));
	return f === 'read' ? valuesOf([[f, key, output]]) : [];
}

/** Each value or element of a list, with its key. */
function valuesOf(steps: readonly Step[]): readonly string[] {
	return steps.flatMap(([, key, value]) => [value].flat().map((one) => JSON.stringify([key, one])));
}
