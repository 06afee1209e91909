import { ControlRunError } from '../../model/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { Results } from './check.ts';
import type { JudgeEnvironment } from './control-runs.ts';
import { decide } from './decide.ts';
import { type JudgeRule, type RuleContext, type RunFinding, resultsOf, valid } from './finding.ts';
import { finalChecks, lateWork, wokenWork } from './rules/background-work.ts';
import { answeredDuplicates } from './rules/duplicates.ts';
import { furtherErrors, ordinaryErrors } from './rules/errors.ts';
import { exits, programFailures } from './rules/exits.ts';
import { answers, historyCheckers, untestedRecovery } from './rules/history.ts';
import { invariants } from './rules/invariants.ts';
import { keyOutages } from './rules/key-outages.ts';
import { abandonedWait } from './rules/late.ts';
import {
	actions,
	backups,
	damagedMinority,
	integrity,
	members,
	replicas,
	skippedMaintenance,
} from './rules/maintenance.ts';
import { outages, starts } from './rules/outages.ts';
import { overload } from './rules/overload.ts';
import { quorum } from './rules/quorum.ts';

/** Their order is that of the results in the verdict. */
const rules: readonly JudgeRule[] = [
	answers,
	historyCheckers,
	finalChecks,
	wokenWork,
	lateWork,
	replicas,
	damagedMinority,
	integrity,
	backups,
	programFailures,
	quorum,
	overload,
	starts,
	outages,
	keyOutages,
	furtherErrors,
	answeredDuplicates,
	abandonedWait,
	untestedRecovery,
	skippedMaintenance,
	ordinaryErrors,
	actions,
	members,
	invariants,
	exits,
];

/** The results that every workload can have. They are absent from a verdict that passes, unless a caller asks for them by name. */
export const commonResults: readonly string[] = [
	'programs',
	'exits',
	'recovery',
	'background-work',
	'replicas',
	'integrity',
	'actions',
	'backups',
];

/** Judges a run. Rejects if the run shows only that the test itself cannot work. */
export async function judge(run: RecordedRun, environment: JudgeEnvironment): Promise<Results> {
	const findings: RunFinding[] = commonResults
		.filter((name) => environment.checkers?.includes(name))
		.map((name) => valid(name));
	for (const rule of rules) findings.push(...(await rule(run, environment)));
	const decided = await decide(findings, run, environment);
	const [only, other] = decided.filter(({ level }) => level !== 'valid');
	if (only?.level === 'unknown' && only.error !== undefined && other === undefined) throw only.error;
	return resultsOf(decided);
}

/**
 * Judges the history of a run whose cluster still runs. No further run is executed, so an anomaly that needs one stays undecided. The
 * other anomalies are also in the verdict of `judge`.
 */
export async function judgeHistory(run: RecordedRun, { registry, checkers }: RuleContext): Promise<Results> {
	const refuse = () => Promise.reject(new ControlRunError('The run has not ended yet'));
	const environment = { registry, checkers, observe: refuse, repeat: refuse, writeFile: () => {} };
	return resultsOf(await decide(await historyCheckers(run, environment), run, environment));
}
