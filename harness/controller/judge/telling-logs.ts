import { type NodeId, restartedBy } from '../../model/index.ts';
import { withoutTime } from '../../model/support/log-excerpt.ts';
import type { Outage } from '../recover/outage.ts';

const isComplaint = /error|exception|panic|fatal|fail|refused|timed? ?out|unreachable/i;

/**
 * The nodes whose logs may explain an outage: those that log errors after the healing, or else those that were
 * restarted. After a change of address, the other nodes are suspected, because they may still use the old one.
 */
export function nodesWithTellingLogs(
	{ suspects, healedAt }: Pick<Outage, 'suspects' | 'healedAt'>,
	logs: ReadonlyMap<NodeId, readonly string[]>,
): readonly NodeId[] {
	const nodes = [...logs.keys()];
	const moved = suspects.filter(({ fault }) => fault.kind === 'new-address').flatMap(restartedBy);
	const stayed = nodes.filter((node) => !moved.includes(node));
	const restarted = stayed.filter((node) => suspects.flatMap(restartedBy).includes(node));
	const complaining = [...new Set([...restarted, ...stayed, ...nodes])].filter((node) =>
		logs.get(node)?.some((line) => isComplaint.test(line) && isSince(healedAt, line)),
	);
	return [[...new Set([...restarted, ...complaining])], stayed].find((some) => some.length > 0) ?? nodes;
}

/** Only the simulation knows the time of a line. */
function isSince(time: number, line: string): boolean {
	return line === withoutTime(line) || Number.parseFloat(line) * 1e6 >= time;
}
