import type { Operation } from '../../../harness/model/index.ts';
import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { ownField } from '../../shared/own-field.ts';
import { fieldsOf, type Offsets } from './answers.ts';
import { type Commit, CommittedOffset } from './committed-offset.ts';
import type { KafkaEvidence } from './evidence.ts';

/**
 * A committed offset must not decrease, unless a client committed a smaller one. A node may also return the offset
 * after the committed one, because a consumer continues there.
 */
export function judgeCommittedOffsets({ commits }: KafkaEvidence, collector: AnomalyCollector): void {
	const keys = new Map<string, CommittedOffset>();
	const ofKey = (key: string): CommittedOffset => {
		const found = keys.get(key) ?? new CommittedOffset();
		keys.set(key, found);
		return found;
	};
	/** The offsets that were certainly committed at the time of the request. */
	const known = new Map<Operation, ReadonlyMap<string, readonly Commit[]>>();
	for (const { operation, position } of eventsOf(commits)) {
		const { f, input, invoked, output } = operation;
		const isEnd = position !== invoked;
		if (f === 'commit_offsets') {
			for (const [key, offset] of Object.entries(fieldsOf(input, invoked) as Offsets)) {
				if (isEnd) ofKey(key).acknowledge({ invoked, offset }, position);
				else ofKey(key).begin({ invoked, offset });
			}
		} else if (isEnd) {
			const offsets = fieldsOf(output, invoked) as Offsets;
			for (const [key, standing] of known.get(operation) ?? []) {
				judge({ key, operation, offset: ownField(offsets, key), standing, committed: ofKey(key) }, collector);
			}
			known.delete(operation);
		} else known.set(operation, new Map((input as readonly string[]).map((key) => [key, ofKey(key).standing])));
	}
}

/** The invocations and completions of the operations, in the order of the history. */
function eventsOf(operations: readonly Operation[]) {
	return operations
		.flatMap((operation) => [
			{ operation, position: operation.invoked },
			{ operation, position: operation.completed },
		])
		.filter(({ position }) => position !== Number.POSITIVE_INFINITY)
		.sort((a, b) => a.position - b.position);
}

interface Answer {
	readonly key: string;
	readonly operation: Operation;
	/** The returned offset; `undefined` if there is none. */
	readonly offset: number | undefined;
	readonly standing: readonly Commit[];
	readonly committed: CommittedOffset;
}

function judge({ key, operation, offset = -1, standing, committed }: Answer, collector: AnomalyCollector): void {
	const lastEnd = Math.max(committed.lastEnd(offset), committed.lastEnd(offset - 1));
	// Among the commits above the returned offset, the smallest began last.
	const larger = standing.find((commit) => commit.offset > offset);
	if (larger === undefined || larger.invoked < lastEnd) return;
	collector.add('committed-offset-went-back', () => ({
		message:
			`Offset ${larger.offset} of key ${key} was committed and acknowledged. ` +
			`Later client ${operation.process} read that ${offset === -1 ? 'no offset' : `offset ${offset}`} is committed.`,
		operations: [larger.invoked, operation.invoked],
		details: { key, committed: larger.offset, listed: offset === -1 ? null : offset },
	}));
}
