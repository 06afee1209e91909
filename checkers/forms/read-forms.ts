import type { History, JsonValue, UnknownFormError, Validity } from '../../harness/model/index.ts';
import { ownField } from '../shared/own-field.ts';
import { readAcknowledgements } from './acknowledgements.ts';
import { readArguments } from './arguments.ts';
import { Calls } from './calls.ts';
import { readHolders } from './holders.ts';
import type { AnswerForm, FunctionForm, ModelForms } from './model-forms.ts';
import { meaningOf, withKnownNames } from './names.ts';
import { isPlain } from './plain.ts';
import { readChanges, readNewVersions, readPermission, readPresence, readSuccess } from './read-outcomes.ts';
import {
	type HistoryValues,
	readCounts,
	readElements,
	readExpectedValues,
	readIds,
	readLists,
	readNumbers,
	readTexts,
	readTokens,
	readValues,
	readVersioned,
} from './read-values.ts';
import { Revision } from './revision.ts';
import { withRegisterNames } from './strings-or-registers.ts';
import { WrittenValues } from './written-values.ts';

const readers: {
	readonly [form in Exclude<AnswerForm, 'acknowledgement'>]: (calls: Calls, values: HistoryValues) => void;
} = {
	value: readValues,
	list: readLists,
	elements: readElements,
	text: readTexts,
	count: readCounts,
	number: readNumbers,
	id: readIds,
	token: readTokens,
	versioned: readVersioned,
	'new-version': readNewVersions,
	presence: readPresence,
	change: readChanges,
	success: readSuccess,
	permission: readPermission,
};

export interface FormOptions {
	/** The value of a register before the first write. Default: null. */
	readonly initial?: JsonValue;
	/** The functions to check, if the history has others. */
	readonly only?: readonly string[] | undefined;
}

/** A history that a model can read. */
export interface InForm {
	readonly history: History;
	/** `only` with the names that the functions have in `history`. */
	readonly only: readonly string[] | undefined;
	/** Returns the checker's result. Throws an `UnknownFormError` if it is invalid, and an unread answer may be why. */
	confirm<Result extends { readonly valid: Validity }>(result: Result): Result;
}

/**
 * Checks that a model can read every operation of a history, and returns the history in the model's terms. Values are
 * compared as written; `conversionTo` is the only exception. Throws an `UnknownFormError` for anything else, because a
 * checker never guesses what an answer means.
 */
export function inFormOf(forms: ModelForms, recorded: History, options: FormOptions = {}): InForm {
	const { initial = null } = options;
	const { history, only } = withModelNames(recorded, forms, options);
	const isInitialPlain = initial === null || typeof initial === 'number';
	if (isInitialPlain && isPlain(history, forms)) return { history, only, confirm: (result) => result };
	const revision = new Revision();
	const functions = callsOf(history, forms, only, () => new Calls(recorded, revision));
	if (forms.hasHolders)
		readHolders(
			history,
			functions.map(({ calls }) => calls),
		);
	const [doubt] = readAnswers(functions, valuesOf(functions, initial));
	return {
		history: revision.applyTo(history),
		only,
		confirm(result) {
			if (result.valid === false && doubt !== undefined) throw doubt;
			return result;
		},
	};
}

/** Runs a synchronous checker on `inFormOf(forms, history)`, and confirms its result. */
export function judgeInForm<Result extends { readonly valid: Validity }>(
	forms: ModelForms,
	recorded: History,
	judge: (history: History) => Result,
): Result {
	const { history, confirm } = inFormOf(forms, recorded);
	return confirm(judge(history));
}

function withModelNames(recorded: History, forms: ModelForms, { initial = null, only: given }: FormOptions) {
	const named = withKnownNames(recorded, forms, given);
	const only = given?.map((f) => meaningOf(forms, f)?.f ?? f);
	const history = forms.functions['get']?.answer === 'text' ? withRegisterNames(named, initial, only) : named;
	const renamed = history === named ? only : only?.map((f) => ownField({ get: 'read', put: 'write' }, f) ?? f);
	return { history, only: renamed && [...new Set(renamed)] };
}

/** The operations of a function, with its form. */
type Used = FunctionForm & { readonly calls: Calls };

function callsOf(history: History, forms: ModelForms, only: InForm['only'], create: () => Calls): readonly Used[] {
	const { columns } = history;
	const byId = columns.functions.map((f): Used | undefined =>
		Object.hasOwn(forms.functions, f) && only?.includes(f) !== false
			? { ...forms.functions[f], calls: create() }
			: undefined,
	);
	for (let invoked = 0; invoked < history.length; invoked++) {
		if (columns.types[invoked] !== 0) continue;
		const partner = columns.partners[invoked]!;
		const completed = columns.types[partner] === 1 ? partner : -1;
		const output = completed === -1 ? null : columns.value(completed);
		byId[columns.functionIds[invoked]!]?.calls.add({
			invoked,
			completed,
			input: columns.value(invoked),
			output,
		});
	}
	return byId.filter((used) => used !== undefined);
}

function valuesOf(functions: readonly Used[], initial: JsonValue): HistoryValues {
	const inputs = functions.flatMap(({ calls, argument }) => (argument ? readArguments(calls, argument) : []));
	const written = new WrittenValues(initial, inputs);
	function* answered(): Generator<JsonValue> {
		for (const { calls, answer } of functions) {
			if (answer === 'value') yield* calls.outputs;
			if (answer !== 'list' && answer !== 'elements') continue;
			for (const output of calls.outputs) if (Array.isArray(output)) yield* output;
		}
	}
	return { written, ...written.readerOf(answered) };
}

/** Returns the refusals that apply only to an invalid verdict. */
function readAnswers(functions: readonly Used[], values: HistoryValues): readonly UnknownFormError[] {
	return functions.flatMap(({ calls, argument, answer }) => {
		if (answer === 'acknowledgement') return readAcknowledgements(calls, values.written) ?? [];
		if (answer !== undefined) readers[answer](calls, values);
		if (argument === 'pair') readExpectedValues(calls, values);
		return [];
	});
}
