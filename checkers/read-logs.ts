import type { OperationReader } from '../harness/model/index.ts';
import type { AnswerForm, ArgumentForm, ModelForms } from './forms/model-forms.ts';
import { meaningOf } from './forms/names.ts';

/** Answers that a log may omit, because the `ok` says enough. */
const optional: readonly (AnswerForm | undefined)[] = [
	'change',
	'success',
	'permission',
	'acknowledgement',
	'new-version',
	undefined,
];

const optionalArguments: readonly (ArgumentForm | undefined)[] = ['amount', 'none', undefined];

/**
 * Returns what the missing values of a log mean to a model. A missing answer is unknown, not nil. A missing argument is
 * taken from the completion, where Jepsen's clients repeat it.
 */
export function readMissing(forms: ModelForms): OperationReader {
	return ({ f, type, input, output, isInputCopied }) => {
		const meant = meaningOf(forms, f);
		const { argument, answer } = (meant && forms.functions[meant.f]) ?? {};
		// The completion of an increment may state the amount or the new count.
		if (isInputCopied && argument === 'amount' && input === output && (input ?? 1) !== 1) {
			return { refused: `an invocation of ${f} that states the amount, or a \`--map\` to \`add\`` };
		}
		const needsArgument = !optionalArguments.includes(argument) && meant?.argument === undefined;
		if (input === undefined && type !== 'fail' && needsArgument) {
			if (output !== undefined && typeof output !== 'boolean') return { input: output };
			return { refused: `the value of the ${f}` };
		}
		return type === 'ok' && output === undefined && !optional.includes(answer) ? { type: 'info' } : undefined;
	};
}

/** Marks the reader of a model that checks versions, or that another model replaces if a log states them. */
export function keepVersions(read: OperationReader): OperationReader {
	return Object.assign<OperationReader, Pick<OperationReader, 'keepsVersions'>>((operation) => read(operation), {
		keepsVersions: true,
	});
}
