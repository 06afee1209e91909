import { type CheckerInput, contactsOf, type Registry, systemOf, timed } from '../../model/index.ts';
import type { Driven } from '../drive/drive-test.ts';
import { isWanted } from '../execute/environment.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { isQuiet } from '../plan/silence.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { finalChecksName } from '../recover/final-checks.ts';
import { judgeAnswers } from './answers/judge-answers.ts';
import { check, type Results } from './check.ts';
import { confirmByControlRun } from './control-runs.ts';
import type { JudgeEnvironment } from './judge-environment.ts';

/**
 * Checks a history: whether enough operations succeeded, whether the client did what it was asked, and then with the checkers of
 * the workload. Anomalies by learned rules get a control run.
 */
export async function judgeHistory(run: RecordedRun, driven: Driven, environment: JudgeEnvironment): Promise<Results> {
	const { test } = run;
	const input = inputOf(driven, run);
	const chosen = test.checks.filter(({ name }) => isWanted(environment, name));
	const final =
		driven.finalChecks && isWanted(environment, finalChecksName) ? { [finalChecksName]: driven.finalChecks } : {};
	if (test.workload.hasNoClients || (environment.checkers !== undefined && chosen.length === 0)) return final;
	const answers = judgeAnswers(answersOf(run));
	const contradictions = await judgeOwnClient(input, test, environment.registry);
	if (Object.keys(contradictions).length > 0) return { ...answers, ...contradictions };
	const checkWith = (more: Partial<CheckerInput>) => check({ ...input, ...more }, chosen, test.options.checkTimeoutMs);
	const results = await confirmByControlRun(await checkWith({}), run, environment, (controlRun) =>
		checkWith({ controlRun }),
	);
	return { ...answers, ...results, ...final };
}

/**
 * Returns the result of the checker `client-answers` if the user's client contradicts its requests. Then no other
 * result is meaningful. Faultline's own clients pass replies through, so a contradiction there is a bug in the system.
 */
async function judgeOwnClient(
	input: CheckerInput,
	{ createClient, options }: PreparedTest,
	registry: Registry,
): Promise<Results> {
	const { systems, builtIn, checkers } = registry;
	const system = systemOf(registry, options);
	const isOwn = systems.includes(system) && !builtIn.includes(system) && createClient.repeatsReplies !== true;
	const judge = checkers.find(({ name }) => name === 'client-answers')?.prepare?.({});
	if (!isOwn || judge === undefined) return {};
	const result = await timed(judge, input, options.checkTimeoutMs);
	return result.valid === true ? {} : { 'client-answers': result };
}

function inputOf(
	{ usageAfterHealing, messagesBetweenNodes, quorumHealedAt }: Driven,
	{ test, history, faults }: RecordedRun,
): CheckerInput {
	const { delays } = test.options;
	return {
		history,
		faults,
		...(usageAfterHealing && { usageAfterHealing }),
		...(messagesBetweenNodes !== null && { messagesBetweenNodes }),
		...(quorumHealedAt !== undefined && { quorumHealedAt }),
		...(delays?.kind === 'adversary' && { adversaryUntil: nanosUntil(delays.untilMs) }),
	};
}

function answersOf({ test, history, faults }: RecordedRun): Parameters<typeof judgeAnswers>[0] {
	const { options, workload, program, nodes } = test;
	const { concurrency, delays, successMin = workload.successMin, scenario } = options;
	return {
		history,
		faults,
		workload,
		successMin,
		contacted: { nodes: contactsOf(program, nodes), concurrency },
		delayedUntil: delays === undefined || delays.kind === 'constant' ? 0 : nanosUntil(delays.untilMs),
		isScenario: scenario !== undefined,
		// A quiet run has no operations after the healing, so only those before the first fault must succeed.
		isRetried: options.steps !== undefined || isQuiet(options),
	};
}

function nanosUntil(untilMs = Number.POSITIVE_INFINITY): number {
	return untilMs * 1e6;
}
