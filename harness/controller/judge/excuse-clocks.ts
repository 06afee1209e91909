import { type Anomaly, type FaultEvent, programTraitsOf, type Verdict } from '../../model/index.ts';
import { finalChecksWaitMs } from '../drive/final-checks.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { applyExcuse, untoleratedIn } from './excuse.ts';
import { nameFaults } from './suspect-faults.ts';

/** The share of a wait that is reserved for clocks that are ahead. The program's own delays must fit into the rest. */
const leadShare = 1 / 3;

/**
 * Turns missing background work into `unknown` if a wall clock was ahead by a third of the time that the run waited for it.
 * A job queue that schedules a retry by that clock runs it as much later, which may be after the run. It stays invalid if the
 * system lists the fault in `tolerates`.
 */
export function excuseClocks(
	checkers: Verdict['checkers'],
	{ system, program, nodes, workload }: Pick<PreparedTest, 'system' | 'program' | 'nodes' | 'workload'>,
	faults: readonly FaultEvent[],
): Verdict['checkers'] {
	if (!programTraitsOf(program).isLinuxProgram) return checkers;
	const leadsOf = (anomaly: Anomaly): readonly FaultEvent[] => {
		const leadMsMin = leadShare * waitMsOf(anomaly, workload.settleMs);
		return untoleratedIn(faults, system).filter(({ fault }) => 'offsetMs' in fault && fault.offsetMs >= leadMsMin);
	};
	return applyExcuse(checkers, {
		isProven: (anomaly) => leadsOf(anomaly).length === 0,
		reasonOf([anomaly]) {
			const leads = leadsOf(anomaly!);
			const cause = `a clock was ahead (${nameFaults(leads, nodes)}), so work that was scheduled then may be due only after the run`;
			const advice = `To require that it is not delayed, add \`${leads[0]!.fault.kind}\` to \`tolerates\` of the system`;
			return `${cause}. ${advice}. ${anomaly!.message}`;
		},
	});
}

/** How long the run waited for the work that an anomaly misses; infinite if no wait could have helped. */
function waitMsOf({ type }: Anomaly, settleMs = finalChecksWaitMs): number {
	if (type === 'final-check-failed') return finalChecksWaitMs;
	return type === 'lost-effect' || type === 'half-done' ? settleMs : Infinity;
}
