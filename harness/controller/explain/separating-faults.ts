import { type FaultEvent, familyOf, type NodeId, type StoryStep } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { stopGraceMs } from '../../runtimes/support.ts';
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

/** Faults that keep nodes down until they are healed. */
const stopping: ReadonlySet<string> = new Set(['crash', 'stop', 'new-address']);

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
export function faultStep(event: FaultEvent, { nodes, faults }: Pick<StorySource, 'nodes' | 'faults'>): StoryStep {
	const { time, type, fault, orderedAt = time } = event;
	const step = { time, kind: 'fault', subject: 'nodes' in fault ? [...fault.nodes] : null } as const;
	const text = describeFault(event, nodes);
	if (!stopping.has(fault.kind) || !('nodes' in fault)) return { ...step, text };
	if (type === 'heal') {
		const held = heldDown(event, faults).filter((node) => fault.nodes.includes(node));
		const freed = fault.nodes.filter((node) => !held.includes(node));
		if (held.length === 0) return { ...step, text };
		const stays = `another fault keeps ${listOf(held)} down`;
		if (freed.length === 0) return { ...step, text: `the \`${fault.kind}\` ends, but ${stays}` };
		return { ...step, text: `${describeFault({ ...event, fault: { ...fault, nodes: freed } }, nodes)}, but ${stays}` };
	}
	if (fault.kind === 'crash') return { ...step, text };
	// A shutdown is recorded when it is complete.
	const kill = time - orderedAt >= stopGraceMs * 1e6 ? `, and SIGKILL after ${stopGraceMs / 1000} s` : '';
	return { ...step, time: orderedAt, text: `${text} (SIGTERM${kill})` };
}

/** The nodes that other faults keep down when this one is healed. */
function heldDown({ id, time }: FaultEvent, faults: readonly FaultEvent[]): readonly NodeId[] {
	const over = new Set(faults.filter((one) => one.type === 'heal' && one.time <= time).map((one) => one.id));
	const active = faults.filter(
		(one) => one.type === 'inject' && one.id !== id && one.time <= time && !over.has(one.id),
	);
	return [...new Set(active.flatMap(({ fault }) => (stopping.has(fault.kind) && 'nodes' in fault ? fault.nodes : [])))];
}
