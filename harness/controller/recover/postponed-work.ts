/**
 * A program schedules a retry by its wall clock. If that clock is ahead and is then corrected, or is behind when the program computes
 * its sleep, the retry comes as much later, which may be after the run.
 */
import { followedBy, nothing, sleepMs } from '../../generator/index.ts';
import {
	type Fault,
	type FaultEvent,
	finalChecksOf,
	type Generator,
	type NodeId,
	programOf,
	programTraitsOf,
} from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { waitsMsOf } from './await-recovery.ts';

/** Whether the test checks work that a Linux program does after its answers. The timers of other programs ignore the wall clock. */
export function hasBackgroundWork({ system, workload }: Pick<PreparedTest, 'system' | 'workload'>): boolean {
	const checksWork =
		finalChecksOf(system).some(({ kind }) => kind !== 'always') ||
		workload.checkers.some(({ checker }) => checker === 'exactly-once');
	return checksWork && programTraitsOf(programOf(system)).isLinuxProgram;
}

/** Waits as long as a clock was wrong in these faults, if the run can wait that long. */
export function waitForClocks(test: PreparedTest, faults: readonly FaultEvent[]): Generator {
	return followedBy(nothing, () => (canWaitForClocks(test, faults) ? sleepMs(clockErrorMs(faults)) : nothing));
}

/** A run waits for postponed work as long as for a recovery. */
export function canWaitForClocks(test: PreparedTest, faults: readonly FaultEvent[]): boolean {
	return clockErrorMs(faults) <= waitsMsOf(test).first;
}

/** The most that a wall clock was wrong at any time, in milliseconds. The offsets of overlapping faults add up. */
export function clockErrorMs(faults: readonly FaultEvent[]): number {
	const errors = new Map<NodeId, number>();
	let most = 0;
	for (const { type, fault } of faults) {
		if (type === 'heal' && 'stays' in fault) continue;
		for (const [node, errorMs] of clockErrorsOf(fault)) {
			errors.set(node, (errors.get(node) ?? 0) + (type === 'inject' ? errorMs : -errorMs));
			most = Math.max(most, errors.get(node)!);
		}
	}
	return most;
}

/** The nodes whose clocks a fault sets forward or back, and by how many milliseconds. */
export function clockErrorsOf(fault: Fault): readonly (readonly [NodeId, number])[] {
	if (!('offsetMs' in fault || 'offsetsMs' in fault)) return [];
	return fault.nodes.map(
		(node, index) => [node, Math.abs('offsetMs' in fault ? fault.offsetMs : fault.offsetsMs[index]!)] as const,
	);
}
