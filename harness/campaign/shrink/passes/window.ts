import type { JsonValue, ScenarioFault, ScenarioOperation } from '../../../model/index.ts';
import { withScenario } from '../trials/candidate.ts';
import type { Trials } from '../trials/trials.ts';

/** The time before the first event in which the cluster can elect a leader. */
const prologueMs = 1000;
/** How much time to keep before the proof, in the order tried. */
const marginsMs = [200, 500, 1000, 2000, 5000, 10_000, 20_000] as const;
const seedCount = 5;

/** Removes everything after the failure. */
export async function trimEnd(trials: Trials): Promise<void> {
	if (trials.keepsFinalOperations) return;
	const { best, failure } = trials;
	const { scenario } = best;
	const endMs = Math.min(scenario.endMs, failure.to / 1e6);
	const faults = scenario.faults
		.filter(({ atMs }) => atMs < endMs)
		.map(({ untilMs, ...fault }) =>
			untilMs === undefined || untilMs > failure.to / 1e6 ? fault : { ...fault, untilMs },
		);
	const operations = scenario.operations.filter(({ atMs }) => atMs <= endMs);
	if (await trials.accepts(withScenario(best, { operations, faults, finalOperations: [], endMs }))) return;
	await trials.accepts(withScenario(best, { finalOperations: [] }));
}

/**
 * Final operations check a cluster that has converged. So they start a whole recovery time after the last other
 * operation, if the run still fails then. Otherwise an eventually consistent program could fail only because
 * shrinking removed the waiting time.
 */
export async function addSettleTime(trials: Trials): Promise<void> {
	if (trials.best.scenario.finalOperations.length === 0) return;
	trials.settleMs = trials.best.recoveryMs;
	if (!(await trials.accepts(trials.best, seedCount))) trials.settleMs = 0;
}

/** Removes operations on keys that the proof does not mention. */
export async function keepProofKeys(trials: Trials): Promise<void> {
	const { best, failure } = trials;
	const keys = keysOf(failure);
	const isAbout = ({ key }: { readonly key?: JsonValue }): boolean => keys.has(JSON.stringify(key));
	const { operations, finalOperations } = best.scenario;
	if (operations.every(isAbout) || keys.size === 0) return;
	await trials.accepts(
		withScenario(best, { operations: operations.filter(isAbout), finalOperations: finalOperations.filter(isAbout) }),
		2,
	);
}

/** Removes the time long before the proof, and moves the rest to the beginning. */
export async function trimStart(trials: Trials): Promise<void> {
	const { best, failure } = trials;
	for (const marginMs of marginsMs) {
		const startMs = failure.from / 1e6 - marginMs;
		const shiftMs = startMs - prologueMs;
		// Leave small changes to later passes.
		if (shiftMs < prologueMs) return;
		if (await trials.accepts(startingAt(best, startMs, shiftMs), seedCount)) return;
	}
}

/** Tries in one step to keep only the time around the proof, and its keys. This shortens all later trials. */
export async function trimToWindow(trials: Trials): Promise<void> {
	const { best, failure } = trials;
	const endMs = failure.to / 1e6;
	const keys = keysOf(failure);
	const operations = best.scenario.operations.filter(
		(operation) => operation.atMs <= endMs && (keys.size === 0 || keys.has(JSON.stringify(operation.key))),
	);
	const faults = best.scenario.faults.filter(({ atMs }) => atMs < endMs);
	const finalOperations = trials.keepsFinalOperations ? best.scenario.finalOperations : [];
	const ended = withScenario(best, { operations, faults, finalOperations, endMs });
	for (const marginMs of [500, 2000]) {
		const startMs = failure.from / 1e6 - marginMs;
		const shiftMs = Math.max(0, startMs - prologueMs);
		if (await trials.accepts(startingAt(ended, shiftMs === 0 ? 0 : startMs, shiftMs))) return;
	}
}

function keysOf({ record, anomaly }: Trials['failure']): ReadonlySet<string> {
	return new Set(anomaly.operations.map((index) => JSON.stringify(record.history.operation(index).key)));
}

function moveFault({ atMs, untilMs, ...rest }: ScenarioFault, moved: (ms: number) => number): ScenarioFault {
	return { atMs: moved(atMs), ...(untilMs !== undefined && { untilMs: moved(untilMs) }), ...rest };
}

function startingAt(candidate: Trials['best'], startMs: number, shiftMs: number): Trials['best'] {
	const { operations, faults, endMs } = candidate.scenario;
	const moved = (ms: number): number => Math.max(startMs, ms) - shiftMs;
	return withScenario(candidate, {
		operations: operations
			.filter(({ atMs }) => atMs >= startMs)
			.map((operation): ScenarioOperation => ({ ...operation, atMs: moved(operation.atMs) })),
		faults: faults
			.filter(({ untilMs }) => untilMs === undefined || untilMs > startMs)
			.map((fault) => moveFault(fault, moved)),
		endMs: moved(endMs),
	});
}
