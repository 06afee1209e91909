import { type CheckerResult, type FaultEvent, programTraitsOf, type Verdict } from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { nameFaults } from './suspect-faults.ts';

/** The anomalies which say that background work was still not done after a wait of a minute or more. */
const overdue: readonly string[] = ['lost-effect', 'half-done', 'final-check-failed'];

/** A shorter lead leaves the program half of that wait. */
const leadMsMin = 30_000;

/**
 * Turns missing background work into `unknown` if a wall clock was far ahead. A job queue that schedules a retry by that clock
 * runs it as much later, which may be after the run. It stays invalid if the system lists the fault in `tolerates`.
 */
export function excuseClocks(
	checkers: Verdict['checkers'],
	{ system, program, nodes }: Pick<PreparedTest, 'system' | 'program' | 'nodes'>,
	faults: readonly FaultEvent[],
): Verdict['checkers'] {
	const leads = faults.filter(({ type, fault }) => {
		return (
			type === 'inject' && 'offsetMs' in fault && fault.offsetMs >= leadMsMin && !system.tolerates?.includes(fault.kind)
		);
	});
	if (leads.length === 0 || !programTraitsOf(program).isLinuxProgram) return checkers;

	const excuse = (result: CheckerResult): CheckerResult => {
		const { anomalyCount: _, ...rest } = result;
		const proven = result.anomalies.filter(({ type }) => !overdue.includes(type));
		if (proven.length === result.anomalies.length) return result;
		if (proven.length > 0) return { ...rest, anomalies: proven };
		const cause = `a clock was ahead (${nameFaults(leads, nodes)}), so work that was scheduled then may be due only after the run`;
		const advice = `To require that it is not delayed, add \`${leads[0]!.fault.kind}\` to \`tolerates\` of the system`;
		return { ...rest, valid: 'unknown', anomalies: [], reason: `${cause}. ${advice}. ${result.anomalies[0]!.message}` };
	};
	return Object.fromEntries(Object.entries(checkers).map(([name, result]) => [name, excuse(result)]));
}
