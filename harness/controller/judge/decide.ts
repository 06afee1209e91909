import {
	allowedDelayMs,
	behaviorName,
	type CheckerResult,
	decisionOn,
	isOutage,
	type ReviewDecisions,
} from '../../model/index.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { type JudgeEnvironment, orError } from './control-runs.ts';
import { unlessDocumented } from './documented-delays.ts';
import {
	type DecidedFinding,
	findingsIn,
	invalid,
	type OpenFinding,
	type RunFinding,
	resultsOf,
	valid,
} from './finding.ts';
import { withoutUnpromised, withPromise } from './promised-faults.ts';

/**
 * Decides each finding: by a control run if it is open, then by what the user allows and forbids, and then by the server's manual and
 * the faults that the system promises to survive. No other code changes or drops a finding.
 */
export async function decide(
	findings: readonly RunFinding[],
	run: RecordedRun,
	environment: JudgeEnvironment,
): Promise<readonly DecidedFinding[]> {
	const { decisions } = run.test;
	const decided: DecidedFinding[] = [];
	const decideOne = async (finding: RunFinding): Promise<void> => {
		if (isCovered(finding, decided)) return;
		if (finding.level === 'open') {
			for (const concluded of await settle(finding, decisions, environment)) await decideOne(concluded);
			return;
		}
		const accepted = byUser(finding, decisions);
		if (accepted.level !== 'invalid') {
			decided.push(unlessDocumented(accepted, run));
			return;
		}
		const milder = withoutUnpromised(accepted, run);
		const other = milder && (await orError(environment.repeat(milder)));
		decided.push(...withPromise(accepted, run, other).map((one) => byUser(one, decisions)));
	};
	for (const finding of findings) await decideOne(finding);
	return decided;
}

/** The result of a checker without a run, as `faultline check` has it. */
export function withDecisions(result: CheckerResult, decisions: ReviewDecisions): CheckerResult {
	const name = 'check';
	return resultsOf(findingsIn(name, result).map((finding) => byUser(finding, decisions)))[name]!;
}

async function settle(
	{ control: spec, steps = [], file, unlessDecided, conclude }: OpenFinding,
	decisions: ReviewDecisions,
	environment: JudgeEnvironment,
): Promise<readonly RunFinding[]> {
	const decision = unlessDecided && decisionOn(unlessDecided.behavior, decisions);
	if (unlessDecided && decision) return unlessDecided[decision];
	const control = await orError(environment.observe(spec, steps));
	if (file !== undefined && !(control instanceof Error))
		environment.writeFile(file, [...control.history.events()].map((event) => `${JSON.stringify(event)}\n`).join(''));
	return conclude(control);
}

function byUser(finding: DecidedFinding, decisions: ReviewDecisions): DecidedFinding {
	const { checker } = finding;
	const named = finding.level === 'review' ? finding.item : finding.level === 'invalid' && finding.allowable;
	if (!named) return finding;
	const behavior = behaviorName(named.behavior);
	const decision = isInAllowedTime(finding, decisions) ? 'allowed' : decisionOn(behavior, decisions);
	if (decision === 'allowed') return valid(checker, `Allowed: ${behavior} (${named.count})`);
	if (finding.level !== 'review') return finding;
	const { anomaly } = finding.item;
	if (decision === 'forbidden')
		return invalid(checker, { ...anomaly, details: { ...anomaly.details, forbidden: behavior } });
	return { ...finding, item: { ...finding.item, behavior } };
}

function isInAllowedTime(finding: DecidedFinding, { allow }: ReviewDecisions): boolean {
	const late = finding.level === 'review' ? finding.late : undefined;
	return late !== undefined && late.unmetMs <= (allowedDelayMs(late.subject, allow) ?? 0);
}

/**
 * Several rules see the same outage, and the verdict tells it once. A client that contradicts its requests proves no outage. Neither
 * can make a run valid.
 */
function isCovered(finding: RunFinding, decided: readonly DecidedFinding[]): boolean {
	if (finding.checker !== 'recovery') return false;
	if (decided.some(({ checker }) => checker === 'client-answers')) return true;
	if (finding.level === 'invalid' && finding.anomaly.operations.length === 0) return false;
	const told = decided.filter(({ checker }) => checker === 'recovery' || checker === 'progress');
	if (told.some(({ level }) => level === 'invalid')) return true;
	const isSlow = (one: RunFinding): boolean => one.level === 'review' && isOutage(one.item.anomaly.type);
	return finding.level === 'review' && finding.late !== undefined && told.some(isSlow);
}
