/** Rules for the history: enough was tested, the client did what it was asked, and the checkers of the workload accept it. */
import {
	type CheckerInput,
	type CheckerResult,
	contactsOf,
	type Registry,
	systemOf,
	textOfError,
	timed,
} from '../../../model/index.ts';
import { throwIfInterrupted } from '../../../model/support/interruption.ts';
import { expectedRecoveryMsOf } from '../../drive/deadline.ts';
import type { Driven } from '../../drive/drive-test.ts';
import { isWanted } from '../../execute/environment.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { PreparedTest } from '../../prepare/prepare-test.ts';
import { isQuiet } from '../../prepare/recovery-limit.ts';
import { isAnswered } from '../../recover/attempts.ts';
import { delayedUntilOf } from '../../recover/calm-periods.ts';
import { type AnswersInput, whyTooLittleWasTested } from '../answers/judge-answers.ts';
import { check } from '../check.ts';
import { earlyReadsOf } from '../early-reads.ts';
import { findingsIn, type RuleContext, type RunFinding, toReview, unknown } from '../finding.ts';
import { describeEnd } from './describe-outage.ts';
import { firstCrashIn } from './exits.ts';

/** Enough operations of each kind have succeeded. */
export function answers(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	const reason = isChecked(run, context) ? whyTooLittleWasTested(answersOf(run)) : undefined;
	return reason === undefined ? [] : [unknown('answers', reason)];
}

export async function historyCheckers(run: RecordedRun, context: RuleContext): Promise<readonly RunFinding[]> {
	const { test, end } = run;
	if ('error' in end || !isChecked(run, context)) return [];
	const input = inputOf(end, run);
	const contradictions = await judgeOwnClient(input, test, context.registry);
	if (contradictions !== undefined) return findingsIn('client-answers', contradictions);
	const chosen = test.checks.filter(({ name }) => isWanted(context, name));
	const results = await check(input, chosen, test.options.checkTimeoutMs);
	const findings: RunFinding[] = [];
	for (const [name, result] of Object.entries(results)) {
		if (result.unconfirmed === undefined || test.workload.controlRun === undefined)
			findings.push(...(await findingsOf(name, result, input, run)));
		else findings.push(withControlRun(name, result, input, run));
	}
	return findings;
}

/** If final operations have come too early, only the history without their results can prove an anomaly. */
async function findingsOf(
	name: string,
	result: CheckerResult,
	input: CheckerInput,
	run: RecordedRun,
): Promise<readonly RunFinding[]> {
	const findings = findingsIn(name, result);
	const early = result.valid === false ? earlyReadsOf(run) : undefined;
	if (early === undefined) return findings;
	// A checker of the user may throw if no final read has succeeded.
	const without = await checkAgain(name, { ...input, history: early.history }, run).catch(unknownResultOf);
	if (without.valid === false) return findingsIn(name, without);
	const reason = `The final operations ran before the final check \`${early.check}\` had passed`;
	const suspicions = findings.map((one) =>
		one.level === 'invalid'
			? toReview(name, { behavior: `${one.anomaly.type} during unfinished work`, anomaly: one.anomaly, reason })
			: one,
	);
	if (without.valid === true) return suspicions;
	return [
		...suspicions,
		unknown(name, `the history could not be checked without its early final reads: ${without.reason}`),
	];
}

function unknownResultOf(error: unknown): CheckerResult {
	throwIfInterrupted();
	return { valid: 'unknown', anomalies: [], millis: 0, reason: textOfError(error) };
}

async function checkAgain(name: string, input: CheckerInput, { test }: RecordedRun): Promise<CheckerResult> {
	const chosen = test.checks.filter((one) => one.name === name);
	return (await check(input, chosen, test.options.checkTimeoutMs))[name]!;
}

/** A system that has recovered only after its last operation was not tested after the faults. */
export function untestedRecovery({
	test,
	end,
	hasStarted,
	isComplete,
	attempts,
	faults,
	recovery,
}: RecordedRun): readonly RunFinding[] {
	const because = (reason: string) => [unknown('recovery', reason)];
	if ('error' in end || recovery?.hasRecovered === false) return [];
	if (!hasStarted)
		return because('the system came up too late after a fault in its first start, so no operation was run');
	if (!isComplete)
		return because(
			'the system recovered only after the run had given up its remaining steps. Use --time instead of --steps',
		);
	if (recovery === undefined || test.options.scenario !== undefined) return [];
	const healed = attempts.filter(({ from }) => from >= recovery.from);
	const tested = new Set(healed.filter(isAnswered).map(({ node }) => node));
	const outages = recovery.outages
		.filter(({ scope, isAwaited }) => scope === 'cluster' || (scope === 'node' && isAwaited))
		.filter(({ nodes }) => !nodes.some((node) => tested.has(node)));
	const neededMs = (recovery.endedAt - recovery.from) / 1e6;
	// A slower recovery is to review, and its acceptance makes the run longer.
	const isSlow = outages.some(({ from, seenAt }) => seenAt - from > expectedRecoveryMsOf({ test, faults }) * 1e6);
	if (healed.length === 0 || outages.length === 0 || isSlow) return [];
	return because(
		`${describeEnd(outages)}. To test the recovered system, use --recovery ${Math.ceil(neededMs / 1000) + 2}s`,
	);
}

function isChecked({ test, end, hasStarted }: RecordedRun, { checkers }: RuleContext): boolean {
	const isAsked = checkers === undefined || test.checks.some(({ name }) => checkers.includes(name));
	return isAsked && hasStarted && !('error' in end) && !test.workload.hasNoClients;
}

/** An anomaly that rests on a learned rule needs the workload's `controlRun`. If that fails, it stays unconfirmed. */
function withControlRun(name: string, result: CheckerResult, input: CheckerInput, run: RecordedRun): RunFinding {
	const { options } = run.test;
	const unconfirmed = (failure: string): readonly RunFinding[] => {
		const reason = `a learned rule is broken, but the control run failed (${failure}). ${result.unconfirmed?.[0]?.message}`;
		return findingsIn(name, { ...result, reason });
	};
	return {
		checker: name,
		level: 'open',
		control: { options, controlOf: run },
		file: 'control-run.jsonl',
		async conclude(control) {
			if (control instanceof Error) return unconfirmed(textOfError(control));
			const crash = await firstCrashIn(control);
			if (crash !== undefined) return unconfirmed(crash);
			const controlled = { ...input, controlRun: control.history };
			return findingsOf(name, await checkAgain(name, controlled, run), controlled, run);
		},
	};
}

/**
 * Returns the result of the checker `client-answers` if the user's client contradicts its requests. Then no other
 * result is meaningful. Faultline's own clients pass replies through, so a contradiction there is a bug in the system.
 */
async function judgeOwnClient(
	input: CheckerInput,
	{ createClient, options }: PreparedTest,
	registry: Registry,
): Promise<CheckerResult | undefined> {
	const { systems, builtIn, checkers } = registry;
	const system = systemOf(registry, options);
	const isOwn = systems.includes(system) && !builtIn.includes(system) && createClient.repeatsReplies !== true;
	const judge = checkers.find(({ name }) => name === 'client-answers')?.prepare?.({});
	if (!isOwn || judge === undefined) return undefined;
	const result = await timed(judge, input, options.checkTimeoutMs);
	return result.valid === true ? undefined : result;
}

function inputOf(
	{ usageAfterHealing, messagesBetweenNodes, homes }: Driven,
	{ test, history, faults }: RecordedRun,
): CheckerInput {
	return {
		history,
		faults,
		...(homes && { homes }),
		...(usageAfterHealing && { usageAfterHealing }),
		...(messagesBetweenNodes !== null && { messagesBetweenNodes }),
		delayedUntil: delayedUntilOf(test.options),
	};
}

function answersOf({ test, history, faults, recovery }: RecordedRun): AnswersInput {
	const { options, workload, program, nodes } = test;
	const { concurrency, successMin = workload.successMin, scenario } = options;
	return {
		history,
		faults,
		workload,
		successMin,
		probed: recovery?.outages.filter(({ hasAnswer }) => hasAnswer).map(({ failed }) => failed[0].f),
		contacted: { nodes: contactsOf(program, nodes), concurrency },
		delayedUntil: delayedUntilOf(options),
		isScenario: scenario !== undefined,
		// A quiet run has no operations after the healing, so only those before the first fault must succeed.
		isRetried: options.steps !== undefined || isQuiet(options),
	};
}
