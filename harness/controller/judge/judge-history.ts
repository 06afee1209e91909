import {
	type CheckerInput,
	type CheckerResult,
	contactsOf,
	type FaultEvent,
	type History,
	type Registry,
} from '../../model/index.ts';
import { judgeAnswers } from '../answers/judge-answers.ts';
import type { Driven } from '../drive/drive-test.ts';
import { finalChecksName } from '../drive/final-checks.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { check } from './check.ts';
import { type ControlRunEnvironment, confirmByControlRun } from './control-run.ts';
import { judgeOwnClient } from './judge-own-client.ts';

interface Recorded {
	readonly history: History;
	readonly faults: readonly FaultEvent[];
}

interface Judges {
	readonly registry: Registry;
	/** The names of the checkers to run. Default: all of the workload. */
	readonly checkers?: readonly string[];
}

/**
 * Checks a history: whether enough operations succeeded, whether the client did what it was asked, and then with the checkers of
 * the workload. Anomalies by learned rules get a control run.
 */
export async function judgeHistory(
	driven: Driven,
	test: PreparedTest,
	recorded: Recorded,
	{ registry, checkers: wanted }: Judges,
	controlRuns: ControlRunEnvironment,
): Promise<Record<string, CheckerResult>> {
	const input = inputOf(driven, test, recorded);
	const chosen = test.checks.filter(({ name }) => wanted?.includes(name) ?? true);
	const isFinalWanted = wanted?.includes(finalChecksName) ?? true;
	const final = driven.finalChecks && isFinalWanted ? { [finalChecksName]: driven.finalChecks } : {};
	if (wanted !== undefined && chosen.length === 0) return final;
	const answers = judgeAnswers(answersOf(test, recorded));
	const contradictions = await judgeOwnClient(input, test, registry);
	const isUsable = Object.keys(contradictions).length === 0;
	if (!isUsable) return { ...answers, ...contradictions };
	const checkWith = (more: Partial<CheckerInput>) => check({ ...input, ...more }, chosen, test.options.checkTimeoutMs);
	const results = await confirmByControlRun(await checkWith({}), test, recorded, controlRuns, (controlRun) =>
		checkWith({ controlRun }),
	);
	return { ...answers, ...results, ...final };
}

function inputOf(
	{ usageAfterHealing, messagesBetweenNodes, quorumHealedAt }: Driven,
	{ options: { delays } }: PreparedTest,
	{ history, faults }: Recorded,
): CheckerInput {
	return {
		history,
		faults,
		...(usageAfterHealing && { usageAfterHealing }),
		...(messagesBetweenNodes !== null && { messagesBetweenNodes }),
		...(quorumHealedAt !== undefined && { quorumHealedAt }),
		...(delays?.kind === 'adversary' && { adversaryUntil: nanosUntil(delays.untilMs) }),
	};
}

function answersOf(
	{ options, workload, program, nodes }: PreparedTest,
	recorded: Recorded,
): Parameters<typeof judgeAnswers>[0] {
	const { concurrency, delays, successMin = workload.successMin, scenario } = options;
	return {
		...recorded,
		workload,
		successMin,
		contacted: { nodes: contactsOf(program, nodes), concurrency },
		delayedUntil: delays === undefined || delays.kind === 'constant' ? 0 : nanosUntil(delays.untilMs),
		isScenario: scenario !== undefined,
		isRetried: options.steps !== undefined,
	};
}

function nanosUntil(untilMs = Number.POSITIVE_INFINITY): number {
	return untilMs * 1e6;
}
