/** The form of an operation's argument. Without one, the argument is not checked. */
export type ArgumentForm =
	/** Any value. Answers may contain it later. */
	| 'value'
	/** `[old, new]`. */
	| 'pair'
	| 'number'
	/** A whole number that is not negative, or nil for 1. */
	| 'amount'
	/** Nil, a copy of the answer, or the same placeholder in all operations. */
	| 'none'
	| 'text'
	/** `{value, version}`, where `version` is optional. */
	| 'versioned'
	/** `[old, new]` or `{value: [old, new]}`. */
	| 'versioned-pair';

/** The form of an operation's answer. Without one, the answer is ignored. */
export type AnswerForm =
	/** A written value, or nil. */
	| 'value'
	/** A list of written values in their order. Nil is the empty list. */
	| 'list'
	/** A list of written values in any order. Nil is the empty list, and is no element unless it was written. */
	| 'elements'
	/** Text. Nil is the empty text. */
	| 'text'
	/** A number. Nil is 0. */
	| 'count'
	/** A number. Nil means that the outcome is unknown, and is refused if over 90% of the answers are nil. */
	| 'number'
	/** Any value. Nil is read as for `number`. */
	| 'id'
	/** A number above 0. False means that the lock was not granted. Nil is read as for `number`. */
	| 'token'
	/** `{value, version}`, or nil. */
	| 'versioned'
	/** Like `permission`, or `{version}`. */
	| 'new-version'
	/** True or false. */
	| 'presence'
	/** Whether the operation changed the object: true or false. Nil and the argument say neither. */
	| 'change'
	/** True, nil or the argument for an operation that took effect. False means that it failed. */
	| 'success'
	/** Like `success`, but the model also checks the operations that returned false. */
	| 'permission'
	/** The answer of an unconditional change, which the model does not read. False means that the outcome is unknown. */
	| 'acknowledgement';

export interface FunctionForm {
	readonly argument?: ArgumentForm;
	readonly answer?: AnswerForm;
	/** Other names of this operation in the model. */
	readonly names?: readonly string[];
}

/** The functions of a model, with the forms of their arguments and answers. */
export interface ModelForms {
	/** The name of the model, for messages. */
	readonly model: string;
	readonly functions: { readonly [f: string]: FunctionForm };
	/** Whether the model has `delete`, which is a `write` of nil. */
	readonly hasDelete?: true;
	/** Whether the argument of each operation is the holder of a permit. */
	readonly hasHolders?: true;
	/** Whether a history may contain other functions, which the checker ignores. */
	readonly ignoresOthers?: true;
}
