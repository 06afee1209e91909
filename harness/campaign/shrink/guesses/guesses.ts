import { type Delays, isAimed, type RunRecord, type ScenarioOperation } from '../../../model/index.ts';
import { type Candidate, outcomesOf, type PlannedOperation, withScenario } from '../trials/candidate.ts';
import type { RunObjects } from '../trials/objects.ts';
import { type Clues, isRead } from './evidence.ts';
import { type GuessTiming, type Layout, layOut, stageBeforeFault } from './layout.ts';
import type { EventSelection, Stage } from './selections.ts';

/** What the guesses for a failed run depend on. */
export interface GuessContext {
	readonly failed: Candidate;
	readonly evidence: Clues;
	readonly objects: RunObjects;
	/** The number of nodes that clients contact. */
	readonly contactCount: number;
	/** Whether the checker needs the final operations for each key of a run. */
	readonly keepsFinalOperations: boolean;
	/** Other seeds to try, in order. */
	readonly seeds: readonly string[];
	/** Runs a candidate that need not fail. */
	observe(candidate: Candidate): Promise<RunRecord | undefined>;
}

/**
 * With equal delays, requests that start together also arrive together, and each message and each sync of an operation takes
 * one step. A fault can then be aimed between two steps.
 */
const stepMs = 1;
const equalDelays: Delays = { kind: 'constant', ms: stepMs };
const aimsMax = 8;

/** The runs that consist of the events of a selection, the most likely first. */
export function guessesFor(selection: EventSelection, setting: GuessContext): AsyncGenerator<Candidate> {
	const inMainPhase = selection.stages.map((stage) => stage.filter(({ isFinal }) => !isFinal));
	const guess = new Guess({ ...selection, stages: inMainPhase.filter(({ length }) => length > 0) }, selection, setting);
	return selection.faults.length === 0 ? withoutFaults(guess, setting) : withFaults(guess, setting);
}

/** A seed with stalls is slow, and most races need none. So the first seed has none. */
async function* withoutFaults(guess: Guess, { seeds, failed }: GuessContext): AsyncGenerator<Candidate> {
	const seed = hasStalls(failed.seed) ? '1' : failed.seed;
	yield { ...guess.at({}), seed };
	const durationOf = await guess.measure(seed);
	const racing = guess.selection.stages.find(({ length }) => length > 1);
	const atOnce = { nextMs: (stage: Stage) => mapDefined(durationOf(stage), (ms) => ms + stepMs / 2) };
	if (racing !== undefined) yield { ...guess.at({ staggerMs: -stepMs / 2 }), seed };
	yield { ...guess.at(atOnce), seed };
	const staggersMs = racing === undefined ? [] : stepsOf(durationOf(racing) ?? 0).toReversed();
	for (const [index, other] of [failed.seed, ...seeds].entries()) {
		yield { ...(index % 2 === 0 ? guess.at({}) : guess.withOwnDelays(atOnce)), seed: other };
		const staggerMs = staggersMs[index >> 1];
		if (staggerMs !== undefined) yield { ...guess.at({ staggerMs: index % 2 === 0 ? staggerMs : -staggerMs }), seed };
	}
}

async function* withFaults(guess: Guess, { seeds, failed }: GuessContext): AsyncGenerator<Candidate> {
	const stage = stageBeforeFault(guess.selection);
	const durationMs = stage && (await guess.measure(failed.seed))(stage);
	const aimsMs =
		durationMs === undefined ? [] : guess.selection.interrupts ? stepsOf(durationMs) : [durationMs + stepMs];
	const timings = aimsMs.map((ms): GuessTiming => ({ faultMs: (one) => (one === stage ? ms : undefined) }));
	if (timings.length === 0 || !guess.selection.interrupts) timings.push({});
	for (const timing of timings) {
		yield atFirstOccurrence(guess.at(timing));
		yield guess.at(timing);
	}
	yield guess.withOwnDelays({});
	for (const [index, seed] of seeds.entries()) yield { ...guess.at(timings[index % timings.length]!), seed };
}

/** Moments between the steps of an operation, the last one first. Its last step only delivers the response. */
function stepsOf(durationMs: number): readonly number[] {
	const count = Math.round(durationMs / stepMs) - 1;
	const stride = Math.ceil(count / aimsMax);
	const length = count > 0 ? Math.ceil(count / stride) : 0;
	return Array.from({ length }, (_, index) => (count - index * stride - 0.5) * stepMs);
}

/** The calls of the omitted operations no longer count. */
function atFirstOccurrence(candidate: Candidate): Candidate {
	const faults = candidate.scenario.faults.map((one) =>
		isAimed(one.fault) && !one.beforeStart
			? { ...one, fault: { ...one.fault, at: { ...one.fault.at, occurrence: 1 } } }
			: one,
	);
	return withScenario(candidate, { faults });
}

/** Builds the candidates of one selection. */
class Guess {
	/** The selection without its final operations. */
	readonly selection: EventSelection;
	readonly #finalOperations: readonly ScenarioOperation[];
	readonly #setting: GuessContext;

	constructor(selection: EventSelection, whole: EventSelection, setting: GuessContext) {
		this.selection = selection;
		this.#setting = setting;
		this.#finalOperations = finalOperationsFor(whole.stages.flat(), setting);
	}

	at(timing: GuessTiming): Candidate {
		return { ...this.withOwnDelays(timing), delays: equalDelays };
	}

	withOwnDelays(timing: GuessTiming): Candidate {
		const { failed, objects } = this.#setting;
		const { operations, faults, endMs } = this.#layOut(timing);
		const finalOperations = this.#finalOperations;
		// Final operations check a system that has had time to converge.
		const lastMs = Math.max(0, ...operations.map(({ atMs }) => atMs));
		const settledMs = finalOperations.length === 0 ? 0 : lastMs + failed.recoveryMs + settleMarginMs;
		const scenario = { operations, finalOperations, faults, endMs: Math.max(endMs, settledMs) };
		return objects.recalling(objects.withoutOrphans(withScenario(failed, scenario)));
	}

	/** Runs the operations without faults, and returns how long each stage takes, in milliseconds. */
	async measure(seed: string): Promise<(stage: Stage) => number | undefined> {
		const calm = withScenario({ ...this.at({}), seed }, { faults: [] });
		const record = await this.#setting.observe(calm);
		const outcomes = record === undefined ? [] : outcomesOf(calm, record);
		const { placed } = this.#layOut({});
		return (stage) => {
			const startMs = placed.get(stage[0]!)?.atMs ?? 0;
			const ends = outcomes.filter((one) => !one.isFinal && one.planned.atMs === startMs).map((one) => one.endedAt);
			const durationMs = Math.max(...ends) / 1e6 - startMs;
			return Number.isFinite(durationMs) ? Math.ceil(durationMs * 10) / 10 : undefined;
		};
	}

	/** Racing operations get clients that have not connected yet, so that none has a head start. */
	#layOut(timing: GuessTiming): Layout {
		const { contactCount, failed } = this.#setting;
		const isSimple = contactCount === 1 && this.selection.stages.every(({ length }) => length < failed.concurrency);
		return layOut(this.selection, timing, (operation, stage) => {
			if (!isSimple) return operation.planned.client;
			// An operation that gets no answer must not delay the next ones.
			const isApart = stage.length > 1 || (operation.type === 'info' && failed.concurrency > 1);
			return isApart ? 1 + stage.indexOf(operation) : 0;
		});
	}
}

/** The time in which the last operation ends. */
const settleMarginMs = 500;

/** The final operations among these. A checker that needs them gets those on the same objects, but each node is read only once. */
function finalOperationsFor(
	operations: readonly PlannedOperation[],
	setting: GuessContext,
): readonly ScenarioOperation[] {
	const { evidence, keepsFinalOperations, contactCount } = setting;
	if (!keepsFinalOperations)
		return operations.filter(({ isFinal }) => isFinal).map(({ planned }, index) => ({ ...planned, atMs: index * 100 }));
	const related = new Set(evidence.onObjectsOf(operations));
	const hasKeys = operations.some(({ key }) => key !== undefined);
	const final = evidence.outcomes.filter(
		(one) => one.isFinal && (!hasKeys || one.key === undefined || related.has(one)),
	);
	const readOf = ({ f, key, input, planned }: PlannedOperation): string =>
		JSON.stringify([f, key, input, planned.client % contactCount]);
	const reads = final.map(readOf);
	return final
		.filter((one, index) => !isRead(one) || one.input !== null || reads.lastIndexOf(readOf(one)) === index)
		.map(({ planned }) => planned);
}

/** See "Races" in `docs/faults.md`. */
export function hasStalls(seed: string): boolean {
	return BigInt(seed) % 4n === 0n;
}

function mapDefined<T>(value: T | undefined, map: (value: T) => T): T | undefined {
	return value === undefined ? undefined : map(value);
}
