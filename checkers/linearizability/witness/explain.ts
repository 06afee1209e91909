import type { Anomaly, FinalPath, JsonValue, Operation } from '../../../harness/model/index.ts';
import { countOf } from '../../../harness/model/support/words.ts';
import { describeOperation, shorten } from '../../shared/describe-operation.ts';
import { plain } from '../../shared/plain.ts';
import type { HistoryPart, PlacedOperation } from '../search/parts.ts';
import { finalPathsFrom } from './final-paths.ts';
import { judge, type ReplaySearch, type SearchWitness, searchFrom } from './witness-judge.ts';

/** The maximum number of paths to show. */
const shownMax = 8;
/** The maximum number of states in a message. */
const statesInMessage = 3;

/** Describes a witness in words and as data. Returns undefined if there is no time for another search. */
export function explain(
	part: HistoryPart,
	witness: SearchWitness,
	search: ReplaySearch,
	minimized: boolean,
): Anomaly | undefined {
	const judgement = judge(witness, search);
	if (judgement === undefined) return undefined;
	const failing = judgement.failing.source;
	// A lookahead ends paths early, so the configurations that it visited are correct but not complete.
	const isExact = !(search.lookahead && part.model.prepareLookahead() !== undefined);
	const states = new Set<string>();
	const finalPaths: FinalPath[] = [];
	for (const start of witness.starts) {
		const dead = searchFrom(witness.operations, start, search);
		if (!isExact || dead === undefined || dead.failing.source !== failing) continue;
		for (const { front, state } of dead.configurations()) {
			if (front === dead.frontMax) states.add(part.model.describe(state));
		}
		finalPaths.push(...finalPathsFrom(start, dead, part.model, shownMax - finalPaths.length));
	}
	const evidence = {
		key: part.key ?? null,
		model: part.model.model.name,
		window: [Math.min(...witness.operations.map(({ invoked }) => invoked)), failing.completed] as const,
		failing: failing.invoked,
		failingText: describeOperation(failing),
		before: witness.starts.map(({ state, applied }) => ({
			state: part.model.describe(state),
			applied: [...applied].map(({ invoked }) => invoked).sort((a, b) => a - b),
		})),
		states: [...states].slice(0, 100),
		finalPaths,
		minimized,
	};
	return {
		type: 'nonlinearizable',
		message: isExact ? messageOf(part, failing, [...states]) : messageWithoutStates(part, failing, witness),
		operations: witness.operations.map(({ invoked }) => invoked),
		witness: evidence,
	};
}

/** The anomaly for a violation without time for a smaller witness. */
export function explainWithoutWitness(part: HistoryPart, involved: readonly PlacedOperation[]): Anomaly {
	const operations = involved.map(({ invoked }) => invoked);
	const sentence = `no order explains these ${operations.length} operations. Time ran out before a smaller set was found.`;
	return {
		type: 'nonlinearizable',
		message: ofKey(part.key, sentence),
		operations,
	};
}

/** Returns `Key k11: …`, or a full sentence if there is no key. */
export function ofKey(key: JsonValue | undefined, sentence: string): string {
	return key === undefined
		? `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}`
		: `Key ${plain(key)}: ${sentence}`;
}

/** With a lookahead, no path reaches the operation that it rules out. */
function messageWithoutStates(part: HistoryPart, failing: Operation, { operations }: SearchWitness): string {
	const action = `${describeOperation(failing)} by client ${failing.process}`;
	const others = operations.length - 1;
	const together = others === 0 ? '' : ` together with the ${countOf(others, 'other operation')} shown`;
	return ofKey(part.key, `no order explains ${action}${together}.`);
}

function messageOf(part: HistoryPart, failing: Operation, states: readonly string[]): string {
	const shown = states.slice(0, statesInMessage).map(shorten).join(' or ');
	const more = states.length > statesInMessage ? ` (and ${states.length - statesInMessage} more)` : '';
	const action = `${describeOperation(failing)} by client ${failing.process}`;
	return ofKey(
		part.key,
		`no order explains ${action}: the other operations shown allow only the state ${shown}${more}.`,
	);
}
