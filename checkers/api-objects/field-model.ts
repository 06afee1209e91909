import { isSameJson, type JsonValue } from '../../harness/model/index.ts';
import { inconsistent, type Model } from '../linearizability/model.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';

/** A field of an object: `[value]`, `[]` if the object exists and the value is unknown, or null if the object does not exist. */
export type FieldState = readonly [] | readonly [JsonValue] | null;

/** An operation of `fieldModel`. */
export interface FieldStep {
	readonly f: string;
	readonly input: JsonValue;
	readonly output: FieldState;
}

/** The field may have got any value, as in a restart. */
export const reset: FieldStep = { f: 'reset', input: null, output: null };

/** One field of one object. If no step has a value, the model checks only whether the object exists. */
export const fieldModel: Model<FieldState> = {
	name: 'field',
	description: 'a field of an object that is created, read, changed and deleted',
	initial: null,
	step(state, { f, input, output }) {
		const written = input as FieldState;
		const changed = written?.length === 1 ? written : (state ?? []);
		switch (f) {
			case 'create':
				return state === null ? written : inconsistent;
			case 'read':
				return (state?.length === 0 && output !== null) || isSameJson(state, output) ? state : inconsistent;
			case 'delete':
				return null;
			case 'reset':
				return state && [];
			case 'write':
				return state === null ? inconsistent : changed;
			case 'write-or-create':
				return changed;
			case 'write-or-ignore':
				return state && changed;
			default:
				return add(state, input as [number, boolean]);
		}
	},
	isReadOnly: ({ f }) => f === 'read',
};

function add(state: FieldState, [amount, bounded]: readonly [number, boolean]): FieldState | typeof inconsistent {
	if (state === null || state.length === 0) return state;
	const sum = Number(state[0]) + amount;
	return bounded && sum < 0 ? inconsistent : [sum];
}

const writes = { refuses: 'write', creates: 'write-or-create', ignores: 'write-or-ignore' } as const;

/**
 * The step of a request; undefined if it does not affect the field.
 *
 * @param field undefined to check only whether the object exists
 */
export function stepOf(request: ObjectRequest, field: string | undefined): FieldStep | undefined {
	const value = field === undefined ? undefined : writtenTo(request, field);
	const input = value === undefined ? [] : [value];
	switch (request.kind) {
		case 'create':
			return { f: 'create', input, output: null };
		case 'read': {
			const { fields } = request;
			// A response that omits a field says nothing about its value.
			if (field !== undefined && fields !== null && fields[field] === undefined) return undefined;
			return { f: 'read', input: null, output: fields && (field === undefined ? [] : [fields[field] ?? null]) };
		}
		case 'change':
			if (field !== undefined && value === undefined && request.whenAbsent !== 'creates') return undefined;
			return { f: writes[request.whenAbsent], input, output: null };
		case 'delete':
			return { f: 'delete', input: null, output: null };
		case 'add':
			return request.field === field ? { f: 'add', input: [request.amount, request.bounded], output: null } : undefined;
	}
}
