import type { History, HistoryColumns, JsonValue } from '../../harness/model/index.ts';
import type { AnswerForm, ArgumentForm, ModelForms } from './model-forms.ts';

/**
 * A fast path for the typical long history, whose values are small integers in exactly the form of the model. If it
 * returns true, the full reading would change nothing and refuse nothing.
 */
export function isPlain({ columns, length }: History, { functions, hasHolders }: ModelForms): boolean {
	const forms = columns.functions.map((f) => functions[f]);
	/** By function: whether its successes are nil. */
	const areNil: (boolean | undefined)[] = [];
	for (let index = 0; index < length; index++) {
		const type = columns.types[index]!;
		const f = columns.functionIds[index]!;
		const form = forms[f];
		if (type > 1 || form === undefined) continue;
		if (type === 0) {
			if (hasHolders ? columns.ordinal(index) === 0 : !isPlainArgument(columns, index, form.argument)) return false;
		} else if (form.answer === 'success' || form.answer === 'permission') {
			const isNil = columns.ordinal(index) === 0;
			areNil[f] ??= isNil;
			if (areNil[f] !== isNil || !(isNil || isSuccess(columns, index))) return false;
		} else if (!isPlainAnswer(columns, index, form.answer)) return false;
	}
	return true;
}

function isPlainArgument(columns: HistoryColumns, index: number, argument: ArgumentForm | undefined): boolean {
	if (argument === undefined) return true;
	if (argument === 'none') return columns.ordinal(index) === 0;
	if (argument === 'value' || argument === 'amount') return columns.ordinal(index) >= 0;
	if (argument === 'number') return columns.ordinal(index) > 0;
	const pair = columns.value(index);
	return argument === 'pair' && Array.isArray(pair) && pair.length === 2 && pair.every(isNumberOrNil);
}

function isNumberOrNil(value: JsonValue): boolean {
	return value === null || typeof value === 'number';
}

function isPlainAnswer(columns: HistoryColumns, index: number, answer: AnswerForm | undefined): boolean {
	const ordinal = columns.ordinal(index);
	switch (answer) {
		case undefined:
			return true;
		case 'value':
			return ordinal >= 0;
		case 'acknowledgement':
			return ordinal >= 0 || columns.value(index) === true;
		case 'count':
		case 'number':
		case 'id':
			return ordinal > 0;
		case 'token':
			return ordinal > 1;
		case 'presence':
			return typeof columns.value(index) === 'boolean';
		case 'change':
			return ordinal === 0 || columns.value(index) === false || isSuccess(columns, index);
		default:
			return false;
	}
}

/** Whether an answer is true, or repeats an argument that is a scalar or a list of scalars. */
function isSuccess(columns: HistoryColumns, index: number): boolean {
	const answer = columns.value(index);
	const argument = columns.value(columns.partners[index]!);
	if (!Array.isArray(answer)) return answer === true || (answer === argument && answer !== false);
	return Array.isArray(argument) && answer.length === argument.length && answer.every((one, i) => one === argument[i]);
}
