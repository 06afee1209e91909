import type { Anomaly, JsonValue, Operation } from '../../../harness/model/index.ts';
import { formatDuration, formatSeconds } from '../../../harness/model/support/words.ts';
import { plain } from '../../shared/plain.ts';
import type { SetElement } from './elements.ts';
import type { LostElement } from './first-miss.ts';

export function lostElement({ element, firstMiss }: LostElement): Anomaly {
	const { add, lastPresent, lastAbsent } = element;
	const seen = lastPresent === undefined ? '' : ` and last read at ${seconds(lastPresent.invokedAt)}`;
	const later = lastAbsent === firstMiss ? '' : ', and so does every later read';
	// A final read waits for missing elements, so its end counts. Other nodes may have the element.
	const miss =
		firstMiss.f === 'final-read'
			? `, but client ${firstMiss.process}'s final read still misses it at ${seconds(firstMiss.completedAt)}`
			: `${seen}, but client ${firstMiss.process}'s read at ${seconds(firstMiss.invokedAt)} misses it${later}`;
	return anomaly('lost-element', element, [add, lastPresent, firstMiss], {
		message: `Lost element: ${name(element)} ${becameKnown(element)}${miss}.`,
		by: firstMiss,
	});
}

export function staleElement(element: SetElement, latency: number): Anomaly {
	const { add, lastPresent, lastAbsent } = element;
	return anomaly('stale-element', element, [add, lastAbsent, lastPresent], {
		message:
			`Stale element: ${name(element)} ${becameKnown(element)}, but client ${lastAbsent?.process} missed it ` +
			`${formatDuration(latency)} later. Later reads contain it.`,
		by: lastAbsent,
	});
}

export function resurrectedElement(element: SetElement, deletion: Operation, read: Operation): Anomaly {
	const message = `Resurrected element: ${name(element)} was deleted at ${seconds(deletion.completedAt)}, but client ${read.process}'s last read has it at ${seconds(read.completedAt)}.`;
	return anomaly('resurrected-element', element, [element.add, deletion, read], { message });
}

/** @param removal the deletion, or a read at the same node that lacks the element */
export function staleDeletedElement(
	element: SetElement,
	deletion: Operation,
	removal: Operation,
	read: Operation,
): Anomaly {
	const absent = removal === deletion ? '' : ` and was gone from its node at ${seconds(removal.completedAt)}`;
	const message = `Resurrected element: ${name(element)} was deleted at ${seconds(deletion.completedAt)}${absent}, but client ${read.process}'s read at ${seconds(read.invokedAt)} has it. The last reads lack it.`;
	return anomaly('resurrected-element', element, [element.add, deletion, removal, read], { message });
}

/** `was acknowledged at 1.250 s` */
function becameKnown({ add, known }: SetElement): string {
	const isAcknowledged = add?.type === 'ok' && add.completed === known?.position;
	return `${isAcknowledged ? 'was acknowledged' : 'was in the set'} at ${seconds(known?.at)}`;
}

export function duplicatedElement(element: SetElement): Anomaly {
	const { read, times } = element.duplicate!;
	return anomaly('duplicated-element', element, [element.add, read], {
		message: `${name(element)} was listed ${times} times in one read by client ${read.process}: a set contains it once.`,
	});
}

export function unexpectedElement(element: SetElement): Anomaly {
	const { add, failedAdd, unexpected } = element;
	const why =
		add !== undefined
			? 'before any operation tried to add it'
			: failedAdd !== undefined
				? 'but the only attempts to add it failed'
				: 'but no operation added it';
	return anomaly('unexpected-element', element, [add ?? failedAdd, unexpected], {
		message: `${name(element)} was read by client ${unexpected?.process}, ${why}.`,
	});
}

function anomaly(
	type: string,
	{ key, value, add }: SetElement,
	operations: readonly (Operation | undefined)[],
	{ message, by }: { readonly message: string; readonly by?: Operation | undefined },
): Anomaly {
	const invoked = operations.flatMap((operation) => (operation === undefined ? [] : [operation.invoked]));
	return {
		type,
		message,
		operations: [...new Set(invoked)].sort((a, b) => a - b),
		...(add !== undefined && by !== undefined && { missed: { change: add.invoked, by: by.invoked } }),
		details: { key: key ?? null, value },
	};
}

function name({ key, value }: { readonly key: JsonValue | undefined; readonly value: JsonValue }): string {
	return `${plain(value)}${key === undefined ? '' : ` in ${plain(key)}`}`;
}

function seconds(nanoseconds: number | undefined): string {
	return formatSeconds(nanoseconds ?? 0);
}
