import type { Anomaly, CheckerResult, History } from '../../harness/model/index.ts';
import { canonical } from '../shared/canonical.ts';
import type { Algorithm } from './algorithms.ts';
import { decidePolynomially, type PolynomialDecisions, type RefusedObject } from './decide-polynomially.ts';
import { declaredOf } from './declared.ts';
import { anomalyOf, OperationNarrator } from './diagnosis/diagnosis.ts';
import type { SearchLimits } from './kernel/kernel.ts';
import type { Model } from './model.ts';
import { type HistoryPart, partOf, splitIntoObjects } from './search/parts.ts';
import { defaultThreads, solve, solveInThreads } from './search/solve.ts';
import type { SolvedPart, SolveLimits } from './search/solved-part.ts';
import { CRASHED, type ObjectTable } from './table/operations.ts';
import { explain, explainWithoutWitness, ofKey } from './witness/explain.ts';
import { explainOvertaken } from './witness/overtaken.ts';
import { findWitness, wholeOf } from './witness/witness.ts';
import { type SearchWitness, withoutLookahead } from './witness/witness-judge.ts';
import { windowOf } from './witness/witness-window.ts';

/** The options of a check. */
export interface CheckHistoryOptions {
	readonly model: Model;
	/** The timeout; if exceeded, the verdict is `unknown`. */
	readonly timeoutMs: number;
	/**
	 * The functions to check, such as `['read', 'write']`, if the history has others that the model does not know.
	 */
	readonly only?: readonly string[];
	/** The algorithm; see `algorithms`. Default: `auto`. */
	readonly algorithm?: Algorithm;
	/** The memory limit of a search, in megabytes. Above it the verdict is `unknown`. Default: 1024. */
	readonly memoryMb?: number;
}

/** The time budget for explaining violations. It grows if the search took long and the timeout allows. */
const explanationLimitMs = 3000;
/** Only this many violations are listed. */
const explainedMax = 3;
/** The maximum number of configurations in one search for a smaller witness. */
const witnessSteps = 300_000;

/**
 * Checks that a history is linearizable: that each operation can be assigned one instant between its invocation and
 * its completion, so that the model allows all operations in this order (Herlihy and Wing 1990).
 *
 * Throws a `ModelError` if the model does not fit the history.
 */
export function checkHistory(history: History, options: CheckHistoryOptions): CheckerResult {
	const question = prepare(history, options);
	return conclude(question, solve(question.parts, question.limits));
}

/**
 * Like `checkHistory`, but uses several threads for large histories with many objects. The verdict is the same.
 *
 * @param threads the number of threads. Default: one per core, or one if the caller is not the main thread
 */
export async function checkHistoryInThreads(
	history: History,
	options: CheckHistoryOptions,
	threads: number = defaultThreads(),
): Promise<CheckerResult> {
	const question = prepare(history, options);
	return conclude(question, await solveInThreads(question.parts, question.limits, threads));
}

/** The results of the polynomial checkers, and the parts that remain for the search. */
interface RemainingWork extends PolynomialDecisions {
	readonly history: History;
	readonly options: CheckHistoryOptions;
	readonly started: number;
	readonly limits: SolveLimits;
	readonly objects: readonly ObjectTable[];
	/** The parts to search: none if a violation has been found. */
	readonly parts: readonly HistoryPart[];
}

function prepare(history: History, options: CheckHistoryOptions): RemainingWork {
	const started = performance.now();
	const limits: SolveLimits = {
		deadline: started + options.timeoutMs,
		memoryBytes: (options.memoryMb ?? 1024) * 2 ** 20,
	};
	const { algorithm = 'auto', model } = options;
	const objects = splitIntoObjects(history, model, options.only);
	const decisions = decidePolynomially(objects, model, algorithm);
	const searched = algorithm === 'polynomial' || decisions.refused.length > 0 ? [] : decisions.left;
	const parts = searched.map((object) => partOf(history, object, model));
	return { history, options, started, limits, objects, parts, ...decisions };
}

function conclude(question: RemainingWork, solved: readonly SolvedPart[]): CheckerResult {
	const { history, options, started, limits, objects, parts, refused, left, because } = question;
	const { model } = options;
	const illegal = solved.filter(({ outcome }) => outcome === 'illegal');
	const undecided = solved.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'illegal');
	const violations = refused.length + illegal.length;
	const open = left.length - parts.length + undecided.length;
	const explanations = [
		...refused.map((one) => (own: SolveLimits) => explainEvidence(history, one, model, own)),
		...illegal.map((one) => (own: SolveLimits) => explainOne(history, one, model, own)),
	];
	const anomalies = explainAll(explanations.slice(0, explainedMax), limits, started);
	const omitted = () =>
		explainAll(explanations.slice(explainedMax), { ...limits, deadline: Infinity }, performance.now());
	return {
		valid: violations > 0 ? false : open > 0 ? 'unknown' : true,
		anomalies,
		...(violations > explainedMax && { omitted }),
		millis: performance.now() - started,
		...(violations === 0 &&
			open > 0 && { reason: undecided.length > 0 ? reasonOf(undecided, options) : `not decided: ${because}` }),
		statistics: {
			model: model.name,
			parts: objects.length,
			operations: objects.reduce((sum, { table }) => sum + table.length, 0),
			polynomialParts: objects.length - left.length,
			searchedParts: parts.length,
			...(because !== undefined && { handedOver: because }),
			undecidedParts: open,
			configurations: solved.reduce((sum, { steps }) => sum + steps, 0),
			memoryBytesMax: solved.reduce((most, { memoryBytes }) => Math.max(most, memoryBytes), 0),
		},
	};
}

function explainAll(
	explanations: readonly ((limits: SolveLimits) => Anomaly)[],
	limits: SolveLimits,
	started: number,
): Anomaly[] {
	const now = performance.now();
	// A violation that was hard to find is hard to explain. The verdict is already known, so the explanation may
	// exceed the time limit a little.
	const explanationMs = explanationLimitMs + 5 * (now - started);
	const end = Math.max(now + 200, Math.min(limits.deadline, now + explanationMs));
	return explanations.map((explanation, i) => {
		const left = Math.max(100, end - performance.now());
		return explanation({ ...limits, deadline: performance.now() + left / (explanations.length - i) });
	});
}

function explainOne(history: History, solved: SolvedPart, model: Model, limits: SolveLimits): Anomaly {
	const { part, overtaken } = solved;
	if (overtaken !== undefined) return explainOvertaken(history, part, overtaken);
	const search = { ...limits, steps: Math.max(witnessSteps, 2 * solved.steps) };
	const failing = solved.refutation?.problem.rowOf[solved.refutation.failing];
	const suspects = failing === undefined ? [] : [failing];
	return explainInWords(history, part, model, suspects, limits) ?? explainPart(part, windowOf(solved), search);
}

/** A polynomial checker names a few operations and the reason. The search completes the explanation. */
function explainEvidence(
	history: History,
	{ object, evidence }: RefusedObject,
	model: Model,
	limits: SolveLimits,
): Anomaly {
	const { rows, before, sentence, kind } = evidence();
	const sorted = [...new Set(rows)].sort((a, b) => a - b);
	const inWords = explainInWords(history, object, model, sorted, limits);
	if (inWords !== undefined) return inWords;
	const part = partOf(history, object, model, sorted);
	const anomaly = explainPart(part, wholeOf(part, before?.state), { ...limits, steps: witnessSteps });
	return { ...anomaly, ...(kind && { kind }), message: ofKey(object.key, sentence) };
}

/** Describes the violation in domain terms, if the model supports this. */
function explainInWords(
	history: History,
	object: ObjectTable,
	model: Model,
	suspects: readonly number[],
	limits: SolveLimits,
): Anomaly | undefined {
	const narrator = new OperationNarrator(history, object);
	const diagnosis = declaredOf(model).diagnose?.(object.table, model.initial, narrator, suspects);
	if (diagnosis === undefined) return undefined;
	const anomaly = anomalyOf(diagnosis, object, model, narrator);
	if (diagnosis.isComplete !== true) return anomaly;
	const part = partOf(
		history,
		object,
		model,
		[...new Set(diagnosis.rows)].sort((a, b) => a - b),
	);
	const drawn = explainPart(part, wholeOf(part), { ...limits, steps: witnessSteps });
	const { witness } = anomaly;
	if (witness === undefined || drawn.witness?.failing !== witness.failing) return anomaly;
	return { ...anomaly, witness: { ...drawn.witness, window: witness.window } };
}

function explainPart(part: HistoryPart, unexplained: SearchWitness, limits: SearchLimits): Anomaly {
	const search = { model: part.model, transitions: part.replay, limits, lookahead: true };
	const witness = findWitness(unexplained, search);
	if (witness === undefined) return explainWithoutWitness(part, unexplained.operations);
	const minimized = performance.now() < limits.deadline;
	const patient = { ...search, limits: { ...search.limits, deadline: limits.deadline + 1000 } };
	return (
		explain(part, witness, withoutLookahead(patient), minimized) ??
		explain(part, witness, patient, minimized) ??
		explainWithoutWitness(part, witness.operations)
	);
}

function reasonOf(undecided: readonly SolvedPart[], { timeoutMs, memoryMb = 1024 }: CheckHistoryOptions): string {
	const [{ part, outcome, steps }] = undecided as [SolvedPart];
	const key = part.key === undefined ? 'the history' : `key ${canonical(part.key)}`;
	const others = undecided.length > 1 ? ` (and ${undecided.length - 1} more keys)` : '';
	const crashed = part.table.completed.filter((position) => position === CRASHED).length;
	const limit = {
		'out-of-time': `time ran out after ${timeoutMs} ms`,
		'out-of-memory': `the search needs more than ${memoryMb} MB of memory`,
		'too-many-states': 'the model has more states than can be kept',
		ok: '',
		illegal: '',
	}[outcome];
	return (
		`${limit}, with ${steps} configurations tried: ${key}${others} has ${part.length} operations, ` +
		`${crashed} of them crashed, and too many orders`
	);
}
