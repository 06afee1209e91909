import type { FaultEvent, KnownBug } from '../../../harness/model/index.ts';
import { isPowerFailure } from '../../../harness/model/index.ts';
import { mayBeLoss } from './losses.ts';

/**
 * Recognizes the bug of a single server that goes on with a file whose sync has failed. It loses what it acknowledges from then until the
 * next power failure, so the anomaly must have an operation from that time, and a later one.
 */
export function lostAfterFailedSync(file: RegExp): KnownBug['explains'] {
	return (anomaly, { history, faults, logs }) => {
		if (!mayBeLoss(anomaly) || logs().size !== 1) return false;
		const involved = anomaly.operations.map((index) => history.operation(index));
		return periodsAfterFailedSync(file, faults).some(({ from, to }) => {
			const hasLostOne = involved.some(({ invokedAt, completedAt }) => completedAt >= from && invokedAt <= to);
			return hasLostOne && involved.some(({ invokedAt }) => invokedAt > to);
		});
	};
}

/** The times from each failed sync of a file until the next power failure, in nanoseconds. */
export function periodsAfterFailedSync(
	file: RegExp,
	faults: readonly FaultEvent[],
): readonly { from: number; to: number }[] {
	const injected = faults.filter((event) => event.type === 'inject');
	const failedSyncs = injected.filter(
		({ fault }) => fault.kind === 'syscall-error' && fault.at.call === 'sync' && file.test(fault.at.target),
	);
	const powerFailures = injected.filter(({ fault }) => isPowerFailure(fault));
	return failedSyncs.flatMap(({ time: from }) => {
		const to = powerFailures.find(({ time }) => time > from)?.time;
		return to === undefined ? [] : { from, to };
	});
}
