/** A run tries many fault points in turn. This pass confirms its failure with one of them alone. */
import { isAimed, restartedBy } from '../../../model/index.ts';
import { Clues, type Suspect } from '../guesses/evidence.ts';
import { withScenario } from '../trials/candidate.ts';
import type { RunObjects } from '../trials/objects.ts';
import type { Trials } from '../trials/trials.ts';

const suspectsMax = 3;

/** The operations before the failure stay at their times, so that the program reaches the fault point again. */
export async function confirmAlone(trials: Trials, objects: RunObjects): Promise<void> {
	const { best, failure } = trials;
	const clues = new Clues(best, failure, objects);
	const endMs = Math.min(best.scenario.endMs, failure.to / 1e6);
	const operations = best.scenario.operations.filter(({ atMs }) => atMs <= endMs);
	for (const suspect of clues.suspects.filter(({ planned }) => isAimed(planned.fault)).slice(0, suspectsMax)) {
		const faults = [...new Set(withCircumstances(suspect, clues.faults))].map(({ planned }) => planned);
		if (faults.length === best.scenario.faults.length) return;
		if (await trials.accepts(withScenario(best, { operations, faults, endMs }))) return;
	}
}

/**
 * Adds what a fault cannot do without: the action or the restart that leads to its fault point, and the restart after an error.
 *
 * @param all in order of time
 */
export function withCircumstances(suspect: Suspect, all: readonly Suspect[]): readonly Suspect[] {
	const { fault } = suspect.planned;
	if (!isAimed(fault)) return [suspect];
	const restartsNode = ({ planned }: Suspect): boolean => restartedBy(planned).includes(fault.nodes[0]!);
	const isRunningAction = ({ planned, from, to }: Suspect): boolean =>
		planned.fault.kind === 'action' && from <= suspect.from && suspect.from <= to;
	const index = all.indexOf(suspect);
	const before = fault.at.phase === 'serving' ? undefined : all.slice(0, index).findLast(restartsNode);
	const after = fault.kind === 'syscall-error' ? all.slice(index + 1).find(restartsNode) : undefined;
	return [
		...(before ? withCircumstances(before, all) : []),
		...all.filter(isRunningAction),
		suspect,
		...(after ? [after] : []),
	];
}
