import type { JsonValue } from '../../../model/index.ts';

/** The parts of a `DataRecorder` that compiled code uses. */
interface Recorder {
	low: number;
	high: number;
	readonly keeps: boolean;
	kept: JsonValue;
	take(value: unknown, path: string): JsonValue;
}

/** `DataRecorder.take` for objects of one shape. Returns nothing, and does nothing, if a field is undefined. */
type Take = (recorder: Recorder, fields: object) => { readonly [field: string]: JsonValue } | undefined;

/** The first objects of a shape are copied by a loop. After this number, compiling code is worthwhile. */
const usesBeforeCompiling = 100;
/** An object with more fields, or with too many different shapes, is treated as a map whose keys are data. */
const fieldsMax = 24;
const shapesMax = 2_000;

/**
 * The names of an object's fields, in order. Compiled code reads each field at its known position, which is several
 * times as fast as a loop over names.
 */
export class ObjectShape {
	readonly names: readonly string[];
	take: Take | undefined;
	#uses = 0;

	constructor(names: readonly string[]) {
		this.names = names;
	}

	countUse(): void {
		if (++this.#uses === usesBeforeCompiling) this.take = compileTake(this.names);
	}
}

export class Shapes {
	/** The last shape seen at each path, which is most likely the next one too. */
	readonly #last = new Map<string, ObjectShape>();
	readonly #all = new Map<string, ObjectShape>();

	/**
	 * Returns the shape of an object; undefined for maps.
	 *
	 * @param path the name of the field that contains the object; for messages, their type
	 */
	of(fields: object, path: string): ObjectShape | undefined {
		const { type } = fields as { readonly type?: unknown };
		const place = typeof type === 'string' ? type : path;
		const last = this.#last.get(place);
		const shape = last !== undefined && hasNames(fields, last.names) ? last : this.#find(fields, place);
		if (shape !== undefined && shape.take === undefined) shape.countUse();
		return shape;
	}

	#find(fields: object, place: string): ObjectShape | undefined {
		const names = Object.keys(fields);
		if (names.length > fieldsMax) return undefined;
		const id = JSON.stringify(names);
		let shape = this.#all.get(id);
		if (shape === undefined) {
			if (this.#all.size === shapesMax) return undefined;
			shape = new ObjectShape(names);
			this.#all.set(id, shape);
		}
		this.#last.set(place, shape);
		return shape;
	}
}

function hasNames(fields: object, names: readonly string[]): boolean {
	let i = 0;
	for (const name in fields) {
		if (names[i] !== name) return false;
		i++;
	}
	return i === names.length;
}

/** Compiles `DataRecorder`'s field-by-field loop, with the hash in local variables. */
function compileTake(names: readonly string[]): Take {
	const fields = names.map((name, i) => ({
		name,
		key: JSON.stringify(name),
		from: `f${i}`,
		to: `c${i}`,
		kept: `k${i}`,
	}));
	const code = `return (recorder, fields) => {
		${fields.map(({ key, from }) => `const ${from} = fields[${key}]; if (${from} === undefined) return undefined;`).join('\n')}
		let { low, high } = recorder;
		let integer;
		${hashing(7)}
		${fields.map(takingField).join('\n')}
		${hashing(8)}
		recorder.low = low;
		recorder.high = high;
		if (recorder.keeps) recorder.kept = ${literal(fields.map(({ name, kept }) => [name, kept]))};
		return ${literal(fields.map(({ name, to }) => [name, to]))};
	};`;
	return new Function(code)() as Take;
}

function takingField({
	name,
	key,
	from,
	to,
	kept,
}: Readonly<Record<'name' | 'key' | 'from' | 'to' | 'kept', string>>): string {
	return `${hashing(nameWord(name))}
		let ${to}, ${kept};
		if (typeof ${from} === 'number' && (integer = ${from} | 0) === ${from}) {
			${to} = ${kept} = integer;
			integer = (Math.imul(integer, 0x9e3779b1) + 0x7f4a7c15) | 0;
			${hashing('integer')}
		} else {
			recorder.low = low;
			recorder.high = high;
			${to} = recorder.take(${from}, ${key});
			${kept} = recorder.kept;
			({ low, high } = recorder);
		}`;
}

function literal(fields: readonly (readonly [string, string])[]): string {
	// `{ "__proto__": … }` would set the prototype.
	const key = (name: string): string => (name === '__proto__' ? '["__proto__"]' : JSON.stringify(name));
	return `{ ${fields.map(([name, value]) => `${key(name)}: ${value}`).join(', ')} }`;
}

/** `TraceHash.word` */
function hashing(word: number | string): string {
	return `low = Math.imul(((low << 5) | (low >>> 27)) ^ ${word}, 0x9e3779b1);
		high = Math.imul(((high << 13) | (high >>> 19)) + ${word}, 0x85ebca77);`;
}

/**
 * A word for a field's name: its length and its first and last character. Values are hashed completely. Hashing
 * complete names would be too slow for every field of every message, and would only matter if all values were the
 * same.
 */
export function nameWord(name: string): number {
	const { length } = name;
	return length === 0 ? 0 : (length << 24) ^ (name.charCodeAt(0) << 12) ^ name.charCodeAt(length - 1);
}
