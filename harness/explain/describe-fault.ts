import { describeLinks } from '../model/fault/describe-links.ts';
import { describeTriggeredEvent } from '../model/fault/describe-triggered-event.ts';
import {
	type Conduct,
	type ConnectionFault,
	type Distribution,
	describeAction,
	type Fault,
	type FaultEvent,
	isAimed,
	isConnectionFault,
	isDnsKind,
	type Link,
	type NodeId,
	needsExternalNode,
} from '../model/index.ts';
import { countOf, formatSeconds, listOf, percentOf } from '../model/support/words.ts';

/** Describes the start or end of a fault as an event: `n1 is cut off`, `n2 and n3 restart`. */
export function describeFault({ type, fault, error, fileSystems = {} }: FaultEvent, nodes: readonly NodeId[]): string {
	return type === 'inject'
		? describeInjection(fault, nodes) + describeFileSystems(fileSystems)
		: describeHealing(fault, nodes) + (error === undefined ? '' : ` without success: ${error}`);
}

/** The maximum number of faults in a message. */
const namedMax = 3;

/** Returns a text such as "`crash-lost` at 2.000 s: n1 crashes and loses all unsynced writes". */
export function nameFaults(faults: readonly FaultEvent[], nodes: readonly NodeId[]): string {
	const named = faults
		.slice(0, namedMax)
		.map((event) => `\`${event.fault.kind}\` at ${formatSeconds(event.time)}: ${describeFault(event, nodes)}`);
	const others = faults.length - named.length;
	return [...named, ...(others > 0 ? [`${others} more`] : [])].join('; ');
}

/** ` (possible on ext4 and XFS)`, or ` (possible for n1 on ext4; for n2 on XFS)` if the nodes differ. */
function describeFileSystems(byNode: NonNullable<FaultEvent['fileSystems']>): string {
	const lists = Object.entries(byNode).map(([node, names]) => ({
		node,
		list: listOf(names.map((name) => name.replace('xfs', 'XFS'))),
	}));
	const [first] = lists;
	if (first === undefined) return '';
	if (lists.every(({ list }) => list === first.list)) return ` (possible on ${first.list})`;
	return ` (possible ${lists.map(({ node, list }) => `for ${node} on ${list}`).join('; ')})`;
}

function describeInjection(fault: Fault, nodes: readonly NodeId[]): string {
	if (isConnectionFault(fault)) return describeConnectionFault(fault);
	switch (fault.kind) {
		case 'cut':
			return `${describeCut(fault.links, nodes)}${fault.rejects ? ', and a firewall refuses the connections' : ''}`;
		case 'loss':
			return `${percentOf(fault.probability)} of the messages are lost ${where(fault.links, nodes)}`;
		case 'duplicate':
			return `${percentOf(fault.probability)} of the messages arrive twice ${where(fault.links, nodes)}`;
		case 'delay':
			return `messages take ${longer(fault.delay)} ${where(fault.links, nodes)}`;
		case 'reorder':
			return `${percentOf(fault.probability)} of the messages are held back for ${fault.holdMs} ms ${where(fault.links, nodes)}`;
		case 'bandwidth':
			return `only ${fault.bytesPerSecond} bytes per second pass ${where(fault.links, nodes)}`;
		case 'crash':
			return isAimed(fault)
				? describeTriggeredEvent(fault)
				: `${these(fault, 'crashes', 'crash')}${describeUnsynced(fault)}${fault.samePids ? ', and will get the same process ids again' : ''}`;
		case 'crash-loop':
			return `${these(fault, 'crashes', 'crash')} repeatedly, down for ${fault.downMs} ms each time`;
		case 'stop':
			return `${these(fault, 'is shut down', 'are shut down')}${fault.build ? `, to get the ${fault.build} build` : ''}`;
		case 'new-address':
			return `${these(fault, 'is shut down', 'are shut down')}, to get a new IP address`;
		case 'syscall-error':
		case 'syscall-slow':
			return describeTriggeredEvent(fault);
		case 'pause':
			if (fault.underLoad) return `${these(fault, 'is paused', 'are paused')}, and the load does not slow down`;
			return fault.freezesMachine ? these(fault, 'is frozen', 'are frozen') : these(fault, 'is paused', 'are paused');
		case 'clock-step':
			return `the clock of ${listOf(fault.nodes)} jumps by ${describeOffset(fault.offsetMs)}`;
		case 'clock-skew':
			return `clocks jump: ${fault.nodes.map((node, i) => `that of ${node} by ${fault.offsetsMs[i]} ms`).join(', ')}`;
		case 'clock-drift':
			return `the clock of ${listOf(fault.nodes)} runs at ${fault.rate} times the correct speed`;
		case 'clock-strobe':
			return `the clock of ${listOf(fault.nodes)} jumps by ${fault.offsetMs} ms and back every ${fault.periodMs} ms`;
		case 'disk-slow':
			return `each sync of ${listOf(fault.nodes)} takes ${longer(fault.delay)}`;
		case 'disk-full':
			return `the disk of ${listOf(fault.nodes)} is full`;
		case 'disk-write-error':
			return `${percentOf(fault.probability)} of the syncs of ${listOf(fault.nodes)} fail`;
		case 'disk-read-error':
			return `${these(fault, 'restarts', 'restart')} and cannot read the disk`;
		case 'disk-bit-flip':
			return `${these(fault, 'restarts', 'restart')} with ${countOf(fault.bits, 'flipped bit')} on its disk`;
		case 'disk-truncate':
			return `${these(fault, 'restarts', 'restart')} with truncated files`;
		case 'disk-wipe':
			return `${these(fault, 'restarts', 'restart')} with an empty disk`;
		case 'disk-lost-sync':
			return `syncs of ${listOf(fault.nodes)} have no effect from now on`;
		case 'traitor':
			return `${these(fault, ...deceptions[fault.conduct])} ${percentOf(fault.share)} of the messages to ${listOf([...fault.peers, 'clients'])}`;
		case 'twins':
			return `${these(fault, 'gets a twin', 'get twins')}, and ${listOf([...fault.peers, 'some clients'])} talk to it`;
		case 'member-remove':
			return these(fault, 'leaves the cluster', 'leave the cluster');
		case 'member-replace':
			return `${these(fault, 'leaves', 'leave')} the cluster, and will return with an empty disk`;
		case 'action':
			return `an operator starts \`${fault.name}\` on ${listOf(fault.nodes)}`;
		case 'burst':
			return `clients send operations ${fault.factor} times as fast`;
		case 'client-slow':
			return `${percentOf(fault.share)} of the clients receive replies ${later(fault.delay)}`;
		case 'client-crash':
			return `${percentOf(fault.share)} of the clients crash during an operation`;
	}
}

function describeHealing(fault: Fault, nodes: readonly NodeId[]): string {
	if (fault.kind === 'connection-late-request') return 'the held requests arrive';
	if (fault.kind === 'connection-late-answer') return 'the held answers arrive';
	if (isConnectionFault(fault)) return `later requests from and to ${listOf(fault.nodes)} pass again`;
	switch (fault.kind) {
		case 'cut': {
			const alone = cutOff(fault.links, nodes);
			return alone === undefined ? 'messages pass again' : `${alone} is connected again`;
		}
		case 'loss':
		case 'duplicate':
		case 'delay':
		case 'reorder':
		case 'bandwidth':
			return `the network ${where(fault.links, nodes)} recovers`;
		case 'crash':
			return `${these(fault, 'restarts', 'restart')}${fault.samePids ? ' with the same process ids' : ''}`;
		case 'stop':
			return `${these(fault, 'restarts', 'restart')}${fault.build ? ` with the ${fault.build} build` : ''}`;
		case 'new-address':
			return `${these(fault, 'restarts', 'restart')} with a new IP address`;
		case 'crash-loop':
			return these(fault, 'restarts and stays up', 'restart and stay up');
		case 'pause':
			return these(fault, 'resumes', 'resume');
		case 'clock-step':
			if (fault.stays) return `the clock of ${listOf(fault.nodes)} keeps its new time`;
			return `the clock of ${listOf(fault.nodes)} jumps by ${describeOffset(-fault.offsetMs)}, to the correct time`;
		case 'clock-skew':
		case 'clock-drift':
		case 'clock-strobe':
			return `the clock of ${listOf(fault.nodes)} is correct again`;
		case 'disk-lost-sync':
			return `the power of ${listOf(fault.nodes)} fails, and its syncs work again`;
		case 'disk-truncate':
		case 'disk-wipe':
			return `the lost data of ${listOf(fault.nodes)} stays lost`;
		case 'disk-slow':
		case 'disk-full':
		case 'disk-write-error':
		case 'disk-read-error':
			return `the disk of ${listOf(fault.nodes)} recovers`;
		case 'syscall-error':
			return `later syscalls of ${listOf(fault.nodes)} work again`;
		case 'syscall-slow':
			return `the blocked syscall of ${listOf(fault.nodes)} returns`;
		case 'disk-bit-flip':
			return `the disk of ${listOf(fault.nodes)} flips no more bits`;
		case 'traitor':
			return these(fault, 'is loyal again', 'are loyal again');
		case 'twins':
			return these(fault, 'loses its twin', 'lose their twins');
		case 'member-remove':
			return these(fault, 'is added to the cluster again', 'are added to the cluster again');
		case 'member-replace':
			return these(fault, 'has been replaced', 'have been replaced');
		case 'action':
			return `\`${fault.name}\` on ${listOf(fault.nodes)} ends`;
		case 'burst':
			return 'clients send operations at the normal rate again';
		case 'client-slow':
			return 'clients receive replies without delay again';
		case 'client-crash':
			return 'clients stop crashing';
	}
}

function describeConnectionFault(fault: ConnectionFault): string {
	const { kind, nodes, probability } = fault;
	if (isAimed(fault)) return describeTriggeredEvent(fault);
	if (kind === 'connection-outage') return describeAction(fault);
	if (isDnsKind(kind)) return `for ${listOf(nodes)}, ${describeAction(fault)}`;
	const ends = needsExternalNode(kind) ? 'to an external node' : `from or to ${listOf(nodes)}`;
	return `for the next request ${ends}, and ${percentOf(probability)} of the later ones, ${describeAction(fault)}`;
}

function describeUnsynced({ nodes, unsynced }: Extract<Fault, { readonly kind: 'crash' }>): string {
	if (unsynced === undefined) return '';
	const [verb, whose] = nodes.length === 1 ? ['loses', 'its'] : ['lose', 'their'];
	return ` and ${verb} ${unsynced === 'lost' ? '' : 'a part of '}${whose} unsynced writes`;
}

/** What a traitor does, in singular and plural. */
const deceptions: Readonly<Record<Conduct, readonly [string, string]>> = {
	silent: ['suppresses', 'suppress'],
	lie: ['lies in', 'lie in'],
	contradict: ['contradicts', 'contradict'],
	replay: ['repeats old messages after', 'repeat old messages after'],
	delay: ['holds back', 'hold back'],
};

/** The nodes with the verb in singular or plural. */
function these({ nodes }: { readonly nodes: readonly NodeId[] }, one: string, several: string): string {
	return `${listOf(nodes)} ${nodes.length === 1 ? one : several}`;
}

function describeCut(links: readonly Link[], nodes: readonly NodeId[]): string {
	const alone = cutOff(links, nodes);
	return alone === undefined ? `the network is cut: ${describeLinks(links, nodes)}` : `${alone} is cut off`;
}

/** Returns the node that these cuts isolate, if there is one. */
function cutOff(links: readonly Link[], nodes: readonly NodeId[]): NodeId | undefined {
	if (links.length !== 2 * (nodes.length - 1)) return undefined;
	// With two nodes, each is isolated from the other.
	return nodes.find((node) => links.every(({ from, to }) => from === node || to === node));
}

function where(links: readonly Link[], nodes: readonly NodeId[]): string {
	if (links.length === nodes.length * (nodes.length - 1)) return 'everywhere';
	const alone = cutOff(links, nodes);
	if (alone !== undefined) return `between ${alone} and the others`;
	const bySender = groupBySender(links);
	return [...bySender].map(([from, own]) => `from ${from} to ${listOf(own.map(({ to }) => to))}`).join(', ');
}

function groupBySender(links: readonly Link[]): Map<NodeId, Link[]> {
	const groups = new Map<NodeId, Link[]>();
	for (const link of links) groups.set(link.from, [...(groups.get(link.from) ?? []), link]);
	return groups;
}

function longer(delay: Distribution): string {
	return delay.kind === 'constant' ? `${delay.ms} ms longer` : 'longer';
}

function later(delay: Distribution): string {
	return delay.kind === 'constant' ? `${delay.ms} ms late` : 'late';
}

/** `-250 ms`, `3 hours`, `12 days` */
function describeOffset(ms: number): string {
	const hours = ms / 3_600_000;
	if (hours === 0 || !Number.isInteger(hours)) return `${ms} ms`;
	const size = Math.abs(hours);
	return `${ms < 0 ? '-' : ''}${size % 24 === 0 ? countOf(size / 24, 'day') : countOf(size, 'hour')}`;
}
