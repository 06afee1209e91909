import { describeLinks } from '../../harness/model/fault/describe-links.ts';
import { describeTriggeredEvent } from '../../harness/model/fault/describe-triggered-event.ts';
import { describeFaultPoint } from '../../harness/model/fault/fault-point.ts';
import {
	type AimedFault,
	type Distribution,
	effectOfAction,
	type Fault,
	type FaultKind,
	isAimed,
	isConnectionFault,
	type NodeId,
	nodesOf,
} from '../../harness/model/index.ts';
import { countOf, percentOf } from '../../harness/model/support/words.ts';

/** A fault in words: its kind, its targets and its parameters. */
export interface FaultDescription {
	/** The effect of this kind, in one sentence. */
	readonly meaning: string;
	/** `n1 n2 | n3 n4 n5`, `n1 → n2`, or the nodes. */
	readonly targets: string;
	/** `20% of messages`, `+50 to +200 ms`; empty without parameters. */
	readonly parameters: string;
}

const meanings: Readonly<Record<FaultKind, string>> = {
	cut: 'No message passes between these nodes.',
	loss: 'Some messages on these links are lost.',
	duplicate: 'Some messages on these links arrive twice.',
	delay: 'Messages on these links take longer and overtake each other.',
	reorder: 'Some messages on these links are held back, and later ones overtake them.',
	bandwidth: 'These links have low bandwidth: messages are queued or dropped.',
	'connection-reset': 'Some connections of these nodes are reset before a request arrives.',
	'connection-lost-answer': 'Some requests arrive, but their connection is reset before the answer does.',
	'connection-half-open': 'Some requests arrive, but their connection is dropped without notice to the sender.',
	'connection-late-answer': 'Some answers are held back until the fault is healed.',
	'connection-split': 'Some requests and their answers arrive in several reads.',
	'connection-http-error': 'Some HTTP requests to external nodes are answered with an error status.',
	'connection-late-request': 'Some requests are held back until the fault is healed.',
	'connection-truncated-request': 'Some connections between nodes end within a request.',
	'connection-truncated-answer': 'Some connections between nodes end within an answer.',
	'connection-outage': 'External nodes refuse all requests until the fault is healed.',
	'dns-error': 'These nodes cannot resolve the names of other nodes.',
	'dns-slow': 'The name server answers these nodes only when the fault is healed.',
	crash: 'The nodes are killed and lose unsynced writes. They restart when the fault is healed.',
	'crash-loop': 'The nodes are killed repeatedly, shortly after each start.',
	stop: 'The nodes are shut down with SIGTERM. They restart when the fault is healed.',
	'new-address': 'The nodes are shut down with SIGTERM. They restart with a new IP address when the fault is healed.',
	pause: 'The nodes are paused. They continue when the fault is healed, as if no time had passed.',
	'clock-step': 'The wall clock of these nodes is wrong.',
	'clock-skew': 'The wall clocks of these nodes are wrong, each by a different amount.',
	'clock-drift': 'The clocks and timers of these nodes run too fast or too slow.',
	'clock-strobe': 'The wall clocks of these nodes jump back and forth.',
	'disk-slow': 'Syncs on these nodes are slow.',
	'disk-full':
		'The disks of these nodes are full: writes fail with ENOSPC. A node that uses `NodeContext` stays down until the fault is healed.',
	'disk-write-error':
		'Some syncs on these nodes fail with EIO. A node that uses `NodeContext` stays down until the fault is healed.',
	'disk-read-error': 'The nodes restart and cannot read their data, which keeps them down until the fault is healed.',
	'disk-bit-flip':
		'Bits flip in the synced data of these nodes. A node that uses `NodeContext` detects it, and stays down until the fault is healed.',
	'disk-truncate': 'Files of these nodes lose their ends, synced or not, without an error.',
	'disk-wipe': 'The nodes restart with empty disks.',
	'disk-lost-sync':
		'Syncs of these nodes have no effect. Healing causes a power failure, which loses the writes since the fault began.',
	'syscall-slow': 'One syscall of this node lasts until the fault is healed.',
	'syscall-error': 'One syscall of this node fails.',
	traitor: 'These nodes are Byzantine: they drop, falsify, replay or delay messages.',
	twins: 'These nodes run twice under one name. Some nodes and clients know one twin, the rest the other.',
	'member-remove': 'The nodes leave the cluster. They join it again when the fault is healed.',
	'member-replace': 'The nodes leave the cluster, and return as new members with empty disks.',
	action: 'An operator runs an action of the system on this node.',
	burst: 'Clients send operations faster.',
	'client-slow': 'Some clients receive replies late.',
	'client-crash': 'Some clients crash during an operation, so its outcome is unknown.',
};

/** @param nodes all nodes of the run, to describe a cut by the groups that remain */
export function describeFault(fault: Fault, nodes: readonly NodeId[]): FaultDescription {
	return {
		meaning: isAimed(fault) ? `${describeTriggeredEvent(fault)}.` : (meanings[fault.kind] ?? ''),
		targets: describeTargets(fault, nodes),
		parameters: describeParameters(fault),
	};
}

/** The names of a run's nodes, and of any other nodes in its faults. */
export function nodesOfRun(options: Parameters<typeof nodesOf>[0], faults: readonly Fault[]): readonly NodeId[] {
	const names = new Set(nodesOf(options));
	for (const fault of faults) {
		for (const name of nodesNamedBy(fault)) names.add(name);
	}
	return [...names];
}

function nodesNamedBy(fault: Fault): readonly NodeId[] {
	if ('nodes' in fault) return fault.nodes;
	return 'links' in fault ? fault.links.flatMap(({ from, to }) => [from, to]) : [];
}

function describeTargets(fault: Fault, nodes: readonly NodeId[]): string {
	if ('nodes' in fault) return fault.nodes.join(' ');
	return 'links' in fault ? describeLinks(fault.links, nodes) : 'clients';
}

function describeEffect(fault: AimedFault): string {
	if (fault.kind === 'syscall-error') return fault.error;
	if (fault.kind === 'syscall-slow') return 'slow';
	if (fault.kind !== 'crash') return effectOfAction(fault);
	return fault.unsynced === undefined ? 'kill' : `power failure (${fault.outcome ?? fault.unsynced})`;
}

function describeParameters(fault: Fault): string {
	if (isAimed(fault)) return `${describeEffect(fault)} at ${describeFaultPoint(fault.at)}`;
	if (isConnectionFault(fault)) return `${effectOfAction(fault)} for ${percentOf(fault.probability)} of requests`;
	switch (fault.kind) {
		case 'cut':
			return fault.rejects ? 'connections are refused' : '';
		case 'loss':
		case 'duplicate':
			return `${percentOf(fault.probability)} of messages`;
		case 'delay':
			return describeDelay(fault.delay);
		case 'reorder':
			return `${percentOf(fault.probability)} of messages, for ${fault.holdMs} ms`;
		case 'bandwidth':
			return `${fault.bytesPerSecond} bytes/s`;
		case 'stop':
			return fault.build === undefined ? '' : `restart with the ${fault.build} build`;
		case 'crash':
			if (fault.samePids) return 'restart with the same process ids';
			return fault.unsynced === undefined ? '' : `unsynced writes are ${fault.unsynced}`;
		case 'crash-loop':
			return `down for ${fault.downMs} ms, up for ${describeDuration(fault.up)}`;
		case 'clock-step':
			return `${signedMs(fault.offsetMs)}${fault.stays ? ', not undone' : ''}`;
		case 'clock-skew':
			return fault.offsetsMs.map(signedMs).join(', ');
		case 'clock-drift':
			return `${fault.rate}× true speed`;
		case 'clock-strobe':
			return `${signedMs(fault.offsetMs)} every ${fault.periodMs} ms`;
		case 'disk-slow':
			return describeDelay(fault.delay);
		case 'disk-write-error':
			return `${percentOf(fault.probability)} of syncs`;
		case 'disk-bit-flip':
			return countOf(fault.bits, 'bit');
		case 'disk-truncate':
			return `${countOf(fault.records, 'record')} of each file, or the ends of ${countOf(fault.records, 'own file')}`;
		case 'traitor':
			return `${fault.conduct} in ${percentOf(fault.share)} of messages to ${[...fault.peers, 'clients'].join(' ')}`;
		case 'twins':
			return `twins for ${fault.peers.join(' ')} and some clients`;
		case 'action':
			return fault.name;
		case 'burst':
			return `${fault.factor}× the rate`;
		case 'client-slow':
			return `${percentOf(fault.share)} of clients, ${describeDelay(fault.delay)}`;
		case 'client-crash':
			return `${percentOf(fault.share)} of clients`;
		default:
			return '';
	}
}

function signedMs(ms: number): string {
	return `${ms >= 0 ? '+' : ''}${ms} ms`;
}

function describeDelay(delay: Distribution): string {
	switch (delay.kind) {
		case 'constant':
			return `+${delay.ms} ms`;
		case 'uniform':
		case 'long-tail':
			return `+${delay.minMs} to +${delay.maxMs} ms${delay.kind === 'long-tail' ? ' (long tail)' : ''}`;
		case 'exponential':
			return `+${delay.minMs + delay.meanMs} ms on average (exponential)`;
	}
}

function describeDuration(time: Distribution): string {
	return describeDelay(time).replaceAll('+', '');
}
