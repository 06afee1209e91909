import type { Anomaly, BugEvidence, KnownBug } from '../../../harness/model/index.ts';
import { timeOfLine } from '../../../harness/model/support/log-excerpt.ts';
import { failedStartWith } from '../shared/failed-start.ts';

/** The boot looks this often whether it has finished (`rabbit_boot_state:wait_for`). */
const bootPollNanos = 200e6;

export const rabbitmqBugs: readonly KnownBug[] = [
	{
		title: 'a broker stays down if autoheal restarts it right after its boot',
		link: 'docs/bugs-found.md#bugs-of-replication',
		explains: isDownAfterAutoheal,
	},
	{
		title: 'a broker never starts again after a power failure, because it has not synced a repaired DETS file',
		link: 'docs/bugs-found.md#bugs-of-one-node',
		explains: failedStartWith(/meta\.dets" not properly closed, repairing/, /not_a_dets_file,\s*"[^"]*\/meta\.dets/),
	},
];

function isDownAfterAutoheal({ type, at }: Anomaly, { logs }: BugEvidence): boolean {
	if (!['no-progress', 'no-recovery'].includes(type) || at === undefined) return false;
	return [...logs().values()].flatMap(stopsWithoutStart).some((time) => time <= at.timeNanos);
}

/** The times at which autoheal has stopped a broker that still counted as booting, and has not started it again. */
function stopsWithoutStart(log: readonly string[]): readonly number[] {
	const steps = ['Server startup complete', 'we were selected to restart', 'Successfully stopped RabbitMQ'];
	const lines = log.filter((line) => [...steps, 'asked to start'].some((step) => line.includes(step)));
	return lines.flatMap((line, index) => {
		if (!steps.every((step, offset) => lines[index + offset]?.includes(step))) return [];
		const bootedAt = timeOfLine(line);
		const stoppedAt = timeOfLine(lines[index + 2]!);
		if (bootedAt === undefined || stoppedAt === undefined || lines[index + 3]?.includes('asked to start')) return [];
		return stoppedAt - bootedAt <= bootPollNanos ? [stoppedAt] : [];
	});
}
