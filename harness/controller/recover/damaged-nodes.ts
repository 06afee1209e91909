/** A system with `toleratesMinorityDamage` promises to lose nothing. A damaged node may refuse to start. */
import { isDamage, majorityOf, type NodeId, replicaGroupsOf } from '../../model/index.ts';
import type { Waiting } from '../drive/deadline.ts';
import { isAnswered, type RecoveryAttempt } from './attempts.ts';

/** Whether the system has that promise, and the faults have left a majority of each role without damage. */
export function toleratesDamage({ test: { system, program, nodes }, faults }: Waiting): boolean {
	const damaged = faults.flatMap(({ fault }) => (isDamage(fault.kind, system) && 'nodes' in fault ? fault.nodes : []));
	const hasMajority = (group: readonly NodeId[]): boolean =>
		group.filter((node) => !damaged.includes(node)).length >= majorityOf(group.length);
	return system.toleratesMinorityDamage === true && replicaGroupsOf(program, nodes).every(hasMajority);
}

/** The damaged nodes that may refuse to start. A system that includes the fault itself must repair them. */
export function expendableNodes(run: Waiting): readonly NodeId[] {
	if (!toleratesDamage(run)) return [];
	const { system, promise } = run.test;
	const damage = run.faults.filter(({ fault }) => isDamage(fault.kind, system) && !promise.has(fault.kind));
	return [...new Set(damage.flatMap(({ fault }) => ('nodes' in fault ? fault.nodes : [])))];
}

/**
 * The attempts without those at nodes that were refusing their damaged files. Such a node gives no answer until it gets an empty disk,
 * which is after the last operation.
 */
export function withoutRefusedStarts(
	attempts: readonly RecoveryAttempt[],
	emptied: readonly NodeId[],
	{ test, faults }: Waiting,
): readonly RecoveryAttempt[] {
	const refusesSince = (node: NodeId): number => {
		const damage = faults.find(
			({ fault }) => isDamage(fault.kind, test.system) && 'nodes' in fault && fault.nodes.includes(node),
		);
		const lastAnswer = attempts.findLast((one) => one.node === node && isAnswered(one));
		return Math.max(damage!.time, lastAnswer?.from ?? 0);
	};
	const since = new Map(emptied.map((node) => [node, refusesSince(node)]));
	return attempts.filter(({ node, from }) => from <= (since.get(node) ?? from));
}
