import type { History, JsonValue, Operation } from '../../../harness/model/index.ts';
import { InternedModel } from '../encoding/interned-model.ts';
import type { Intervals } from '../encoding/problem.ts';
import type { Transitions } from '../encoding/transition-data.ts';
import type { Model, SequentialOperation } from '../model.ts';
import { NONE, type ObjectTable, type OperationTable, pickRows, splitByKey, tabulate } from '../table/operations.ts';
import { planReplay, planTransitions } from './transitions.ts';

/** An operation of a history as an object, for witnesses, which are small. */
export interface PlacedOperation {
	/** The operation's class in `InternedModel`. */
	readonly operationClass: number;
	readonly invoked: number;
	/** `Infinity` for a crashed operation. */
	readonly completed: number;
	readonly source: Operation;
}

/** The operations on one object. Each object can be checked separately (Herlihy and Wing 1990, locality). */
export interface HistoryPart extends Intervals {
	/** Undefined if the history is about one object. */
	readonly key: JsonValue | undefined;
	readonly model: InternedModel;
	readonly table: OperationTable;
	readonly transitions: Transitions;
	/** Transitions between states of `model`, for searches that explain a violation. */
	readonly replay: Transitions;
	/** The operation in this row of the table, as an object. */
	operation(row: number): PlacedOperation;
	/** All operations as objects, in invocation order. Created at each access. */
	readonly operations: readonly PlacedOperation[];
}

/**
 * Splits a history by key if the model allows it. Failed operations had no effect and are skipped. Throws a
 * `ModelError` if only some operations have a key.
 *
 * @param only the functions to check. Default: all
 */
export function splitIntoObjects(history: History, model: Model, only?: readonly string[]): ObjectTable[] {
	const table = tabulate(history, only);
	return model.partitionable === false ? [{ key: undefined, table }] : splitByKey(history, table);
}

/** All parts of a history, as split by `splitIntoObjects`. */
export function splitIntoParts(history: History, model: Model, only?: readonly string[]): HistoryPart[] {
	return splitIntoObjects(history, model, only).map((object) => partOf(history, object, model));
}

/** Prepares the operations in these sorted rows, or all of them, for the search. */
export function partOf(history: History, object: ObjectTable, model: Model, rows?: readonly number[]): HistoryPart {
	const table = rows === undefined ? object.table : pickRows(object.table, rows);
	const interned = new InternedModel(model);
	const operationClass = classify(table, interned, model.partitionable === false);
	let transitions: Transitions | undefined;
	let replay: Transitions | undefined;
	const place = (row: number): PlacedOperation => {
		const source = history.operation(table.invoked[row]!);
		return {
			source,
			operationClass: operationClass[row]!,
			invoked: source.invoked,
			completed: source.completed,
		};
	};
	return {
		key: object.key,
		model: interned,
		table,
		length: table.length,
		operationClass,
		invoked: table.invoked,
		completed: table.completed,
		get transitions() {
			transitions ??= planTransitions(interned, table.length);
			return transitions;
		},
		get replay() {
			replay ??= planReplay(interned);
			return replay;
		},
		operation: place,
		get operations() {
			return Array.from({ length: table.length }, (_, row) => place(row));
		},
	};
}

/** Indexed by row: the class of the operation. Compares ids and not values. */
function classify(table: OperationTable, model: InternedModel, withKey: boolean): Int32Array {
	model.stateId(model.model.initial);
	const known = new Map<number, Map<number, number>>();
	const classes = new Int32Array(table.length);
	/** A direct-mapped cache from the hash of the ids to the last row with that hash. With few classes, it avoids the map. */
	const recent = new Int32Array(recentMax).fill(NONE);
	for (let row = 0; row < table.length; row++) {
		const place = hashOf(table, row) & (recentMax - 1);
		const like = recent[place]!;
		if (like !== NONE && areAlike(table, like, row, withKey)) {
			classes[row] = classes[like]!;
			continue;
		}
		recent[place] = row;
		const key = withKey ? table.key[row]! : NONE;
		const kind = table.f[row]! * 2 ** 26 + key + 1;
		let byValues = known.get(kind);
		if (byValues === undefined) {
			byValues = new Map();
			known.set(kind, byValues);
		}
		// Ids are below 2^26, so two of them fit into one exact number.
		const name = table.input[row]! * 2 ** 26 + table.output[row]! + 1;
		let id = byValues.get(name);
		if (id === undefined) {
			id = model.classId(sequential(table, row, key));
			byValues.set(name, id);
		}
		classes[row] = id;
	}
	return classes;
}

const recentMax = 1 << 10;

function hashOf({ f, input, output }: OperationTable, row: number): number {
	return Math.imul(input[row]!, 37) + Math.imul(output[row]!, 5) + f[row]!;
}

function areAlike({ f, input, output, key }: OperationTable, one: number, other: number, withKey: boolean): boolean {
	return (
		f[one] === f[other] &&
		input[one] === input[other] &&
		output[one] === output[other] &&
		(!withKey || key[one] === key[other])
	);
}

function sequential({ f, functions, input, output, values }: OperationTable, row: number, key: number) {
	const named = {
		f: functions[f[row]!]!,
		...(key !== NONE && { key: values.value(key) }),
		input: values.value(input[row]!),
	};
	const returned = output[row]!;
	const operation: SequentialOperation =
		returned === NONE
			? { type: 'info', ...named, output: undefined }
			: { type: 'ok', ...named, output: values.value(returned) };
	return operation;
}
