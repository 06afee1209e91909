import type { History, JsonValue, UnknownFormError } from '../../harness/model/index.ts';
import { type Expected, unknownValue } from './refusals.ts';
import type { Revision } from './revision.ts';

/** An operation, with the indices of its events. */
export interface FormCall {
	readonly invoked: number;
	/** -1 unless the operation ended in `ok`. */
	readonly completed: number;
	readonly input: JsonValue;
	readonly output: JsonValue;
}

/** The operations of one function, and the changes that bring them into the form of the model. */
export class Calls {
	readonly all: FormCall[] = [];
	/** The operations that ended in `ok`. */
	readonly answered: FormCall[] = [];
	readonly #recorded: History;
	readonly #revision: Revision;

	/** @param recorded the history with the user's names, for errors */
	constructor(recorded: History, revision: Revision) {
		this.#recorded = recorded;
		this.#revision = revision;
	}

	add(call: FormCall): void {
		this.all.push(call);
		if (call.completed !== -1) this.answered.push(call);
	}

	get outputs(): readonly JsonValue[] {
		return this.answered.map(({ output }) => output);
	}

	/** Whether an operation is a read whose `key` names its object. */
	isReadOfKey({ invoked }: FormCall): boolean {
		const { f, key } = this.#recorded.event(invoked);
		return f === 'read' && key !== undefined;
	}

	setInput({ invoked, input }: FormCall, value: JsonValue): void {
		if (value !== input) this.#revision.setValue(invoked, value);
	}

	setOutput({ completed, output }: FormCall, value: JsonValue): void {
		if (value !== output) this.#revision.setValue(completed, value);
	}

	/** Records that the operation did not take effect. */
	fail({ invoked }: FormCall): void {
		this.#revision.fail(invoked);
	}

	/** Records that the outcome of the operation is unknown. */
	forget({ invoked }: FormCall): void {
		this.#revision.forget(invoked);
	}

	unknownArgument({ invoked }: FormCall, expected: Expected): UnknownFormError {
		return unknownValue(this.#recorded, invoked, expected);
	}

	/** Returns the error for the first of these answers, with a map for all that have the same name in the log. */
	unknownAnswers(unknown: readonly FormCall[], expected: Expected): UnknownFormError {
		const { functionIds } = this.#recorded.columns;
		const { completed } = unknown[0]!;
		const alike = unknown.filter((call) => functionIds[call.completed] === functionIds[completed]);
		return unknownValue(this.#recorded, completed, { ...expected, others: alike.map(({ output }) => output) });
	}

	/** Throws an `UnknownFormError` unless the model can read every answer. */
	requireAnswers(canRead: (call: FormCall) => boolean, expected: Expected): void {
		const unknown = this.answered.filter((call) => !canRead(call));
		if (unknown.length > 0) throw this.unknownAnswers(unknown, expected);
	}
}
