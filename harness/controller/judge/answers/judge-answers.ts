import {
	eventTypes,
	type History,
	type HistoryEvent,
	homeOf,
	type NodeId,
	outcomeOf,
	type Workload,
} from '../../../model/index.ts';
import { countOf, listOf } from '../../../model/support/words.ts';
import { type AttemptOutcome, type AttemptsOfKind, attemptsOf } from './attempts.ts';
import { errorOf, frequentErrors } from './frequent-errors.ts';
import { type Disturbances, isHealthy } from './healthy-time.ts';
import { defaultSuccessMin, findShortfall } from './success-share.ts';

/** After this many refusals of one kind of operation without a success, chance is ruled out. */
const refusalsMax = 100;
/** If there are fewer operations, faults may have affected all of them. */
const affectedMax = 10;
/** The maximum number of kinds of operations in a reason. */
const kindsMax = 3;

export interface AnswersInput extends Disturbances {
	readonly workload?: Pick<Workload, 'mayAlwaysFail'>;
	/** For a completion that has no outcome. */
	readonly guessOutcome?: ((completion: HistoryEvent) => AttemptOutcome) | undefined;
	/** The share of operations of each kind that must succeed, from 0 to 1. */
	readonly successMin?: number | undefined;
	/** The functions that failed at the end of the history, and have then answered a probe. */
	readonly probed?: readonly string[] | undefined;
	/** The nodes that clients contacted, if known. */
	readonly contacted?: { readonly nodes: readonly NodeId[]; readonly concurrency: number };
	/**
	 * A scenario has few operations, and often exactly those that faults affect. So it only needs one successful
	 * operation.
	 */
	readonly isScenario?: boolean;
}

/**
 * A rule for every history, whatever its checkers: the verdict is `unknown` if some kind of operation never succeeded,
 * succeeded too rarely, or stopped succeeding permanently, because that part of the system was not tested. The rule
 * appears as the checker `answers`, and only if it is violated. The reason contains the most frequent errors.
 *
 * - A refusal counts as an answer, unless 100 operations of a kind got nothing else.
 * - Faults may make the system unavailable most of the time, but not permanently.
 * - With faults, fewer than 10 operations without an answer are not enough evidence.
 * - A healed node that answers none of its clients has not been tested.
 */
export function whyTooLittleWasTested(input: AnswersInput): string | undefined {
	const { history, isScenario = false, workload = {} } = input;
	if (history.length === 0) return isScenario ? undefined : 'nothing was tested: the history has no operations';
	const kinds = attemptsOf(history, (event) => outcomeOf(event, workload) ?? input.guessOutcome?.(event));
	const someSucceeded = kinds.some(hasSucceeded);
	if (isScenario && someSucceeded) return undefined;
	const problems = kinds.flatMap((kind) => problemOf(kind, someSucceeded, input) ?? []);
	if (problems.length === 0) return input.contacted && silentNodes({ ...input, ...input.contacted });
	const others = problems.length - kindsMax;
	const rest = others > 0 ? `; and ${countOf(others, 'other kind')} of operations` : '';
	return `${problems.slice(0, kindsMax).join('; ')}${rest}`;
}

function hasSucceeded({ outcomes }: AttemptsOfKind): boolean {
	return outcomes.includes('served');
}

/** Describes what is wrong with one kind of operation. */
function problemOf(kind: AttemptsOfKind, someSucceeded: boolean, input: AnswersInput): string | undefined {
	const { history, successMin = defaultSuccessMin } = input;
	if (!hasSucceeded(kind)) {
		if (someSucceeded && isExcused(kind, input)) return undefined;
		return `no \`${kind.f}\` succeeded: ${frequentErrors(history, kind.invoked)}`;
	}
	const shortfall = findShortfall(kind, input, successMin);
	if (shortfall === undefined) return undefined;
	const { type, outcome } = history.operation(shortfall.failed.at(-1)!);
	const isUnexplained = type === 'fail' && outcome === undefined && input.guessOutcome === undefined;
	const advice = isUnexplained
		? ". If these are ordinary answers, return `outcome: 'refused'` or `'redirected'` from the client"
		: '';
	return `${shortfall.summary}: ${frequentErrors(history, shortfall.failed)}${advice}`;
}

/** Whether a kind of operation may have had no success by chance, or because of faults. */
function isExcused({ f, invoked, outcomes }: AttemptsOfKind, input: AnswersInput): boolean {
	const { history, workload, probed = [] } = input;
	const refused = invoked.filter((_, position) => outcomes[position] === 'refused');
	if (refused.length > 0) {
		const isExplained = errorOf(history, refused[0]!) !== undefined;
		return refused.length < refusalsMax || !isExplained || (workload?.mayAlwaysFail?.includes(f) ?? false);
	}
	// An HTTP server passes the failures of its dependencies on as errors.
	const isSilence = invoked.every(
		(index, position) => outcomes[position] !== 'error' || history.operation(index).status !== undefined,
	);
	return isSilence && invoked.length < affectedMax && (probed.includes(f) || !invoked.some(isHealthy(input)));
}

/** Each request to a silent node blocks its client until the timeout, so such a node gets only a few. */
const silencesMin = 3;

interface Contacts extends Disturbances {
	readonly history: History;
	readonly nodes: readonly NodeId[];
	readonly concurrency: number;
}

/** Names the nodes that never answered their clients, although no fault was active. */
function silentNodes(contacts: Contacts): string | undefined {
	const { history, nodes, concurrency } = contacts;
	const { types, processes } = history.columns;
	const typeOf = (index: number) => eventTypes[types[index]!];
	const nodeOf = (index: number) => homeOf(processes[index]!, concurrency, nodes);
	const answered = new Set<NodeId>();
	for (let index = 0; index < history.length && answered.size < nodes.length; index++) {
		if (typeOf(index) === 'ok' || typeOf(index) === 'fail') answered.add(nodeOf(index));
	}
	if (answered.size === nodes.length) return undefined;
	const isCounted = isHealthy(contacts);
	const invoked = Array.from({ length: history.length }, (_, index) => index).filter(
		(index) => typeOf(index) === 'invoke' && isCounted(index),
	);
	const silent = nodes.filter(
		(node) => !answered.has(node) && invoked.filter((index) => nodeOf(index) === node).length >= silencesMin,
	);
	if (silent.length === 0) return undefined;
	const unanswered = invoked.filter((index) => silent.includes(nodeOf(index)));
	return `no operation succeeded that clients sent to ${listOf(silent)}: ${frequentErrors(history, unanswered)}`;
}
