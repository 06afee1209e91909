import { INITIAL, type IsolationProblem } from '../problem.ts';
import { RW, VISIBLE } from './order-graph.ts';
import type { KnownOrder } from './points.ts';

/** Adds the constraint that the reader sees this version, which is not the one that it read. */
export function addVisible(
	{ reads, writers }: IsolationProblem,
	{ graph }: KnownOrder,
	read: number,
	visible: number,
): void {
	const version = reads.version[read]!;
	const writer = writers.items[visible]!;
	// Nothing precedes the initial state, so the reader missed the write.
	if (version === INITIAL) graph.add(reads.transaction[read]!, writer, RW, read);
	else if (version >= 0) graph.add(writer, writers.items[version]!, VISIBLE, read);
}
