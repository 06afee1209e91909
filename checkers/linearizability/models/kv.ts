import type { JsonValue } from '../../../harness/model/index.ts';
import { kvForms } from '../../forms/built-in-forms.ts';
import { canonical } from '../../shared/canonical.ts';
import { ModelError } from '../../shared/model-error.ts';
import { declare } from '../declared.ts';
import type { Diagnosis, OperationNarrator } from '../diagnosis/diagnosis.ts';
import { diagnoseString } from '../diagnosis/growth-diagnosis.ts';
import { diagnoseRegister } from '../diagnosis/register-diagnosis.ts';
import { inconsistent, type Model, type SequentialOperation, unknownOperation } from '../model.ts';
import { stringSteps } from '../native/appended.ts';
import { returned } from '../operation-values.ts';
import { kvMonitor } from '../polynomial/registers/kv.ts';
import type { OperationTable } from '../table/operations.ts';
import { registerValues, stepRegister } from './register.ts';

const known = ['read', 'write', 'cas', 'get', 'put', 'append'];

/**
 * A key-value store. Each key is a register with `read`, `write` and `cas [old, new]`, initially nil. Or, as in
 * Porcupine's logs, it is a string with `get`, `put` and `append`, initially empty.
 */
export const kv: Model<JsonValue> = kvModel(null);

function kvModel(initial: JsonValue): Model<JsonValue> {
	const model: Model<JsonValue> = {
		name: 'kv',
		description: 'a register per key with read, write and cas [old, new]; or strings with get, put and append',
		initial,
		step,
		isReadOnly: ({ f }) => f === 'read' || f === 'get',
		isBlind: ({ f }) => f === 'write' || f === 'put',
		// An append depends on the previous value, so the values of strings are not independent.
		lookAhead: (operations) => (operations.some(({ f }) => f === 'cas') ? undefined : { mayHappen }),
		values: (operation) => (['read', 'write', 'cas'].includes(operation.f) ? registerValues(operation) : undefined),
		withInitial: kvModel,
	};
	return declare(model, { forms: kvForms, monitor: kvMonitor, steps: stringSteps, isRegister: true, diagnose });
}

type Rest = [initial: unknown, narrator: OperationNarrator, suspects: readonly number[]];

/**
 * Each key has one kind of operations. If both are mixed, the diagnosis of one kind does not see the writes of the
 * other.
 */
function diagnose(table: OperationTable, ...rest: Rest): Diagnosis | undefined {
	const used = new Set(table.f);
	const has = (names: readonly string[]) => table.functions.some((name, id) => used.has(id) && names.includes(name));
	const isString = has(['get', 'put', 'append']);
	const isRegister = has(['read', 'write', 'cas']);
	if (isString === isRegister) return undefined;
	return (isString ? diagnoseString : diagnoseRegister)(table, ...rest);
}

function step(state: JsonValue, operation: SequentialOperation): JsonValue | typeof inconsistent {
	switch (operation.f) {
		case 'read':
		case 'write':
		case 'cas':
			return stepRegister(state, operation);
		case 'get':
			return returned(operation, state ?? '') ? state : inconsistent;
		case 'put':
			return operation.input;
		case 'append':
			return `${text(state, operation)}${text(operation.input, operation)}`;
		default:
			throw unknownOperation('kv', known, operation);
	}
}

/** Appended tokens remain until a write or a put. Only the result of a get restricts the state. */
function mayHappen(state: JsonValue, { f, output }: SequentialOperation): boolean {
	return f !== 'get' || typeof output !== 'string' || output.startsWith(typeof state === 'string' ? state : '');
}

function text(value: JsonValue, operation: SequentialOperation): string {
	if (value === null) return '';
	if (typeof value === 'string') return value;
	throw new ModelError(`Expected ${operation.f} to work on strings, got ${canonical(value)}`);
}
