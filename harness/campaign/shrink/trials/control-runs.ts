import { check } from '../../../controller/judge/check.ts';
import { prepareChecks } from '../../../controller/prepare/prepare-checks.ts';
import { partsOf } from '../../../controller/prepare/prepare-test.ts';
import { AbortedError, type RunEnvironment, runTest } from '../../../controller/run-test.ts';
import { History, type RunRecord, type Signature, signedAnomalies, UsageError } from '../../../model/index.ts';
import { type Candidate, normalize, withScenario } from './candidate.ts';
import type { Guard, RunCandidate } from './judges.ts';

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
	{ checker }: Signature,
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

/** The time for each operation when they run one at a time. */
const turnMs = 1000;

/**
 * Rejects a candidate that fails because operations are missing. Such a candidate also fails one operation at a time without faults.
 * So does one with a sequential bug, and only then is the original run repeated to tell the two apart.
 */
export function missingOperationsGuard(first: Candidate, run: RunCandidate, environment: RunEnvironment): Guard {
	const isInvalid = async (candidate: Candidate): Promise<boolean> =>
		(await run(normalize(candidate)))?.verdict.valid === false;
	let isNeeded: Promise<boolean> | undefined;
	return async (candidate) => {
		const calm = withScenario(candidate, { faults: [] });
		if (!(await isInvalid(calm)) || !(await isInvalid(oneAtATime(calm)))) return false;
		isNeeded ??= needsEveryOperation(first, environment);
		return isNeeded;
	};
}

/** Rejects a candidate that the system without its mutant fails too, unless it also fails the original run. */
export class MutantGuard {
	/** Whether the system without its mutant is known to fail the original run. */
	correctFails: boolean | undefined;
	readonly #whole: Candidate;
	readonly #environment: RunEnvironment;

	constructor(whole: Candidate, environment: RunEnvironment) {
		this.#whole = whole;
		this.#environment = environment;
	}

	readonly rejects: Guard = async (candidate) =>
		!this.correctFails && (await correctProgramFails(candidate, this.#environment)) && !(await this.checkWholeRun());

	/** Sets and returns `correctFails`. */
	async checkWholeRun(): Promise<boolean> {
		this.correctFails ??= await correctProgramFails(this.#whole, this.#environment);
		return this.correctFails;
	}
}

function oneAtATime(candidate: Candidate): Candidate {
	const operations = candidate.scenario.operations.map((one, index) => ({ ...one, atMs: (index + 1) * turnMs }));
	return withScenario(candidate, { operations, endMs: (operations.length + 1) * turnMs + candidate.recoveryMs });
}

/** Returns whether the system without its mutant fails in the same scenario. False for a run without a mutant. */
async function correctProgramFails(candidate: Candidate, environment: RunEnvironment): Promise<boolean> {
	if (candidate.mutant === null) return false;
	try {
		return signedAnomalies(await runTest({ ...candidate, mutant: null }, environment)).length > 0;
	} catch (error) {
		rethrowIfFatal(error);
		return false;
	}
}

/** Rethrows interruptions and usage errors, such as a missing program. After other errors the control run is skipped. */
function rethrowIfFatal(error: unknown): void {
	if (error instanceof AbortedError || error instanceof UsageError) throw error;
}
