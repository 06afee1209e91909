import { check } from '../../../controller/judge/check.ts';
import { prepareChecks } from '../../../controller/prepare/prepare-checks.ts';
import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import { type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import { History, type RunRecord } from '../../../model/index.ts';
import type { Candidate } from './candidate.ts';
import type { AnomalyKind } from './kind.ts';
import { rethrowIfFatal } from './trials.ts';

/** These checkers accept every prefix of a valid run, so shrinking can remove its final operations. */
export const prefixClosedCheckers: ReadonlySet<string> = new Set([
	'linearizability',
	'consistency',
	'transactions',
	'list-append',
	'rw-register',
	'unique-ids',
	'echo',
	'api-objects',
]);

/**
 * Whether the checker rejects every run without its final operations. A checker of lost elements may do so, because
 * it counts everything as lost that no final read returns. Then shrinking must keep the final operations. Otherwise
 * its result would be a run that every correct program fails.
 *
 * The test is a run without faults: the checker accepts its whole history, and then checks prefixes of it.
 */
export async function needsFinalOperations(
	candidate: Candidate,
	{ checker }: AnomalyKind,
	environment: RunEnvironment,
): Promise<boolean> {
	const { scenario } = candidate;
	if (scenario.finalOperations.length === 0) return false;
	const { registry } = environment;
	const choices = partsOf(candidate, registry).workload.checkers.filter((choice) => choice.checker === checker);
	if (choices.length === 0) return false;
	try {
		const healthy = await runTest({ ...candidate, scenario: { ...scenario, faults: [] } }, environment);
		// The bug needs no fault. For a mutant, each candidate is also run with the correct program.
		if (healthy.verdict.valid === false) return candidate.mutant === null && !prefixClosedCheckers.has(checker);
		for (const length of lengthsToJudge(healthy, scenario.finalOperations.length)) {
			environment.signal?.throwIfAborted();
			const input = { history: prefixOf(healthy, length), faults: [] };
			const results = await check(input, prepareChecks(choices, registry), candidate.checkTimeoutMs);
			if (Object.values(results).some(({ valid }) => valid === false)) return true;
		}
		return false;
	} catch (error) {
		rethrowIfFatal(error);
		return false;
	}
}

/**
 * The prefix lengths to check: up to the final operations, and up to some earlier points, because not every prefix shows the
 * problem.
 */
function lengthsToJudge({ history }: RunRecord, finalCount: number): readonly number[] {
	const invocations = [...history.events()].filter(({ type }) => type === 'invoke');
	const firstFinal = invocations.at(-finalCount)?.index ?? history.length;
	return [1, 3 / 4, 1 / 2, 1 / 4].map((share) => Math.floor(share * firstFinal));
}

function prefixOf({ history }: RunRecord, length: number): History {
	const beginning = new History();
	for (const { index, ...event } of history.events()) if (index < length) beginning.append(event);
	return beginning;
}

/**
 * Returns whether the checker rejects a healthy cluster if operations are missing, as checkers do that read logs in
 * pieces. A scenario then counts only if the cluster passes it without faults.
 */
export async function needsEveryOperation(candidate: Candidate, environment: RunEnvironment): Promise<boolean> {
	if (await failsWithoutFaults(candidate, environment)) return false;
	const { operations } = candidate.scenario;
	const halves = [0, 1].map((rest) => operations.filter((_, index) => index % 2 === rest));
	for (const half of halves) {
		const thinned = { ...candidate, scenario: { ...candidate.scenario, operations: half } };
		if (await failsWithoutFaults(thinned, environment)) return true;
	}
	return false;
}

/** Whether the checker rejects the same operations in a healthy cluster. */
export async function failsWithoutFaults(candidate: Candidate, environment: RunEnvironment): Promise<boolean> {
	try {
		const scenario = { ...candidate.scenario, faults: [] };
		return (await runTest({ ...candidate, scenario }, environment)).verdict.valid === false;
	} catch (error) {
		rethrowIfFatal(error);
		return false;
	}
}
