import { canonical } from '../../../shared/canonical.ts';
import { inconsistent, type Model, type SequentialOperation } from '../../model.ts';
import type { HistoryPart } from '../parts.ts';
import { type RevisionRules, violatedRule } from './revision-guard.ts';

/** Field names that are tried in states and replies. */
const names = ['revision', 'version'];
/** The minimum number of replies with a revision, and of states. */
const answersMin = 10;
/** The number of states in which operations are tried, and of operations in each. */
const statesMax = 1000;
const triesInState = 20;
/** The stride between sampled operations. It is prime, so that every operation is eventually tried. */
const stride = 7919;

/**
 * Finds the revisions of a model that does not declare any: a number in its state and in its replies with the name
 * `revision` or `version`. Returns undefined if a trial with operations of the history violates the rules of
 * `Model.revisions`.
 */
export function findRevisions(part: HistoryPart): RevisionRules | undefined {
	const { model } = part.model;
	const name = names.find((one) => numberIn(model.initial, one) !== undefined);
	if (name === undefined) return undefined;
	const rules: RevisionRules = {
		of: (state) => numberIn(state, name) ?? Number.NaN,
		stated: ({ output }) => numberIn(output, name),
	};
	const stating = part.model.operations.filter((one) => one.type === 'ok' && rules.stated(one) !== undefined);
	if (stating.length < answersMin) return undefined;
	const { states, broken } = tryRevisions(part, rules, name);
	return states < answersMin || broken !== undefined ? undefined : rules;
}

/**
 * Tries a sample of all operations in the states of an execution of the history. Returns the number of states, and
 * the violated rule if there is one.
 *
 * @param name the field of replies that contains the revision, if it is known: replies that fit the state are then
 *   tried too
 */
export function tryRevisions(
	part: HistoryPart,
	rules: RevisionRules,
	name?: string,
): { states: number; broken?: string } {
	const { model, operations } = part.model;
	const states = executedStates(part, rules);
	for (const [i, state] of states.entries()) {
		for (let k = 0; k < triesInState; k++) {
			const recorded = operations[((i * triesInState + k) * stride) % operations.length]!;
			const broken = tryIn(state, recorded, { model, rules, name });
			if (broken !== undefined) return { states: states.length, broken };
		}
	}
	return { states: states.length };
}

/** The states of an execution of all operations in invocation order, whatever they returned. */
function executedStates({ model: interned, table, operationClass }: HistoryPart, rules: RevisionRules): unknown[] {
	const { model, operations } = interned;
	const states = [model.initial];
	let state = model.initial;
	for (let row = 0; row < table.length; row++) {
		const operation = operations[operationClass[row]!]!;
		const next = tryStep(model, state, crashed(operation));
		if (next === inconsistent || rules.of(next) === rules.of(state)) continue;
		state = next;
		states.push(state);
	}
	const every = Math.ceil(states.length / statesMax);
	return states.filter((_, i) => i % every === 0);
}

interface Trial {
	readonly model: Model;
	readonly rules: RevisionRules;
	readonly name: string | undefined;
}

/** Tries the operation as recorded, as crashed, and with the results that fit this state best. */
function tryIn(state: unknown, recorded: SequentialOperation, { model, rules, name }: Trial): string | undefined {
	const from = rules.of(state);
	const stating = [from, from + 1].map((revision) => answering(recorded, revision, name));
	for (const operation of [recorded, crashed(recorded), ...stating]) {
		const next = tryStep(model, state, operation);
		if (next === inconsistent) continue;
		const to = rules.of(next);
		const isChanged = to !== from || (next !== state && identityOf(next, model) !== identityOf(state, model));
		const broken = violatedRule(rules, { from, to, isChanged }, operation);
		if (broken !== undefined) return `Expected \`${operation.f}\` in the model ${model.name} ${broken}`;
	}
	return undefined;
}

function identityOf(state: unknown, model: Model): string {
	return model.identify?.(state) ?? canonical(state);
}

function answering(operation: SequentialOperation, revision: number, name: string | undefined): SequentialOperation {
	if (name === undefined || numberIn(operation.output, name) === undefined) return operation;
	return { ...operation, type: 'ok', output: { ...(operation.output as object), [name]: revision } };
}

function crashed({ output: _, ...operation }: SequentialOperation): SequentialOperation {
	return { ...operation, type: 'info', output: undefined };
}

/** A model may throw for an operation that is impossible in a real history. Such operations are skipped. */
function tryStep(model: Model, state: unknown, operation: SequentialOperation): unknown {
	try {
		return model.step(state, operation);
	} catch {
		return inconsistent;
	}
}

function numberIn(value: unknown, name: string): number | undefined {
	const found = (value as { readonly [field: string]: unknown } | null | undefined)?.[name];
	return typeof found === 'number' ? found : undefined;
}
