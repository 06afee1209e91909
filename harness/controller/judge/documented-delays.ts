/**
 * A built-in server may be slow or unavailable after a fault if its log shows a delay that its manual describes. The log may be that of
 * any node, because nodes forward and redirect requests. It excuses only errors within the time in which an outage would be valid too.
 */
import { type DocumentedDelay, type FaultEvent, serversOf } from '../../model/index.ts';
import { timeOfLine } from '../../model/support/log-excerpt.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { type DecidedFinding, type ReviewFinding, valid } from './finding.ts';

type Period = NonNullable<ReviewFinding['periods']>[number];

interface Evidence extends Pick<RecordedRun, 'logs'> {
	readonly test: Pick<RecordedRun['test'], 'program' | 'expectedRecoveryMs'>;
	readonly faults: readonly Pick<FaultEvent, 'time'>[];
}

/** Only the simulation has the times of log lines, so the finding stays in other runtimes. */
export function unlessDocumented(finding: DecidedFinding, run: Evidence): DecidedFinding {
	if (finding.level !== 'review' || finding.periods === undefined) return finding;
	const { checker, item, periods, late } = finding;
	const explains = late === undefined ? explainsError : explainsWait;
	const isCause = (delay: DocumentedDelay): boolean => {
		const logged = [...run.logs().values()].flatMap((lines) => periodsIn(lines, delay));
		return periods.every((period) => logged.some((one) => explains(one, period, run)));
	};
	const delay = serversOf(run.test.program)
		.flatMap(({ documentedDelays = [] }) => documentedDelays)
		.filter(({ behaviors }) => behaviors.test(item.behavior))
		.find(isCause);
	if (delay === undefined) return finding;
	return valid(checker, `Documented: ${item.behavior}, because ${delay.title} (${delay.link})`);
}

function periodsIn(log: readonly string[], { firstLine, lastLine }: DocumentedDelay): readonly Period[] {
	const periods: Period[] = [];
	let from: number | undefined;
	for (const line of log) {
		if (firstLine.test(line)) from = timeOfLine(line);
		else if (lastLine.test(line)) {
			const to = timeOfLine(line);
			if (from !== undefined && to !== undefined) periods.push({ from, to });
			from = undefined;
		}
	}
	return periods;
}

/** The operation has failed during the delay, and within the time that a recovery from a fault may take. */
function explainsError(delay: Period, operation: Period, run: Evidence): boolean {
	return overlapOf(delay, operation) >= 0 && isNearFault(operation, run);
}

/** Without the delay, the wait would have ended within the time that a recovery may take. */
function explainsWait(delay: Period, wait: Period, run: Evidence): boolean {
	const overlap = overlapOf(delay, wait);
	return overlap > 0 && wait.to - wait.from - overlap <= run.test.expectedRecoveryMs * 1e6 && isNearFault(delay, run);
}

/** Whether a period has begun during a fault or the recovery from it. */
function isNearFault({ from, to }: Period, { test, faults }: Evidence): boolean {
	return faults.some(({ time }) => from - test.expectedRecoveryMs * 1e6 <= time && time <= to);
}

/** It is negative if they are apart. */
function overlapOf(a: Period, b: Period): number {
	return Math.min(a.to, b.to) - Math.max(a.from, b.from);
}
