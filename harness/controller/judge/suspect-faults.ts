import {
	type FaultEvent,
	type FaultKind,
	faultsBeyondDurability,
	type NodeId,
	programTraitsOf,
} from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import { describeFault } from '../explain/describe-fault.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';

const restarting: readonly FaultKind[] = [
	'crash',
	'crash-loop',
	'stop',
	'new-address',
	'syscall-error',
	'disk-read-error',
	'disk-bit-flip',
	...faultsBeyondDurability,
];
/** The maximum number of faults in a message. */
const namedMax = 3;

/** The injections of the faults that were active at this time or later. */
export function faultsSince(faults: readonly FaultEvent[], time: number): readonly FaultEvent[] {
	const over = new Set(faults.filter((event) => event.type === 'heal' && event.time < time).map(({ id }) => id));
	return faults.filter(({ type, id }) => type === 'inject' && !over.has(id));
}

/** The nodes that a fault restarts, or that may exit on it. */
export function restartedBy({ fault }: FaultEvent): readonly NodeId[] {
	return restarting.includes(fault.kind) && 'nodes' in fault ? fault.nodes : [];
}

/**
 * The last fault that damaged the files of one of these nodes on purpose. A program may refuse such files, unless its
 * system lists the fault in `tolerates`. A failed write or a flipped bit damages a program's own files, but only
 * terminates a node that uses `NodeContext`.
 */
export function findDamage(
	{ system, program }: Pick<PreparedTest, 'system' | 'program'>,
	faults: readonly FaultEvent[],
	nodes: readonly NodeId[],
): FaultEvent | undefined {
	const damaging = [
		...faultsBeyondDurability,
		...(programTraitsOf(program).hasOwnFiles ? ['disk-write-error', 'disk-bit-flip'] : []),
	];
	return faults.findLast(({ type, fault }) => {
		if (type !== 'inject' || !damaging.includes(fault.kind) || system.tolerates?.includes(fault.kind)) return false;
		return 'nodes' in fault && fault.nodes.some((node) => nodes.includes(node));
	});
}

/** The reason of an `unknown` result after `findDamage`. */
export function damageReason(damage: FaultEvent, nodes: readonly NodeId[]): string {
	return (
		`a fault had damaged files on purpose (${nameFaults([damage], nodes)}), and a program may refuse such files. ` +
		`To require that it recovers, add \`${damage.fault.kind}\` to \`tolerates\` of the system`
	);
}

/** Returns a text such as "`crash-lost` at 2.000 s: n1 crashes and loses all unsynced writes". */
export function nameFaults(faults: readonly FaultEvent[], nodes: readonly NodeId[]): string {
	const named = faults
		.slice(0, namedMax)
		.map((event) => `\`${event.fault.kind}\` at ${formatSeconds(event.time)}: ${describeFault(event, nodes)}`);
	const others = faults.length - named.length;
	return [...named, ...(others > 0 ? [`${others} more`] : [])].join('; ');
}
