import { type FaultEvent, familyOf, type NodeId, type StoryStep } from '../../model/index.ts';
import { describeFault } from './describe-fault.ts';
import type { StorySource } from './story-source.ts';

/** Faults that only slow down the network or affect single messages do not separate operations. */
const harmless: ReadonlySet<string> = new Set([
	'loss',
	'duplicate',
	'delay',
	'reorder',
	'bandwidth',
	'connection-split',
	'disk-slow',
]);

/**
 * The faults that separate two operations: what stopped, isolated or damaged these nodes in this time, or had begun
 * before and was still active.
 *
 * @param answering the nodes that answered; empty if they are unknown, and then all nodes matter
 */
export function separatingFaults(
	{ faults, backends = [] }: Pick<StorySource, 'faults' | 'backends'>,
	answering: readonly NodeId[],
	[since, until]: readonly [from: number, to: number],
): readonly FaultEvent[] {
	const involved = new Set(answering.length === 0 ? [] : [...answering, ...backends]);
	const healedAt = new Map(faults.flatMap(({ id, type, time }) => (type === 'heal' ? [[id, time] as const] : [])));
	return faults.filter((event) => {
		const { id, type, time } = event;
		if (time > until || !separates(event)) return false;
		const isActive = type === 'inject' && (healedAt.get(id) ?? Number.POSITIVE_INFINITY) > since;
		return (time >= since || isActive) && concerns(event, involved);
	});
}

/** Whether a fault stops, isolates or damages nodes. */
export function separates({ fault: { kind } }: FaultEvent): boolean {
	return !harmless.has(kind) && familyOf(kind) !== 'load';
}

function concerns({ fault }: FaultEvent, involved: ReadonlySet<NodeId>): boolean {
	// A power failure on any node may lose what that node stored for them.
	if (involved.size === 0 || (fault.kind === 'crash' && fault.unsynced !== undefined)) return true;
	if ('links' in fault) return fault.links.some(({ from, to }) => involved.has(from) || involved.has(to));
	return 'nodes' in fault && fault.nodes.some((node) => involved.has(node));
}

/** The start or end of a fault as a step of a story. */
export function faultStep(event: FaultEvent, nodes: readonly NodeId[]): StoryStep {
	const { time, fault } = event;
	const subject = 'nodes' in fault ? [...fault.nodes] : null;
	return { time, kind: 'fault', subject, text: describeFault(event, nodes) };
}
