import type { MemorySnapshot } from './memory-snapshot.ts';

const depthMax = 64;

/** The constants that V8 exports for debuggers, without the prefix `v8dbg_` and without the type at the end of a field's name. */
export type V8Constants = ReadonlyMap<string, number>;

/** Reads objects of V8 without pointer compression. Its methods throw if an object is not what the caller expects. */
export class V8Heap {
	readonly memory: MemorySnapshot;
	/** The major version of V8. */
	readonly version: number;
	readonly #constants: V8Constants;

	constructor(memory: MemorySnapshot, constants: V8Constants, version: number) {
		this.memory = memory;
		this.version = version;
		this.#constants = constants;
	}

	has(name: string): boolean {
		return this.#constants.has(name);
	}

	/** The value of the first name that this version has. */
	constant(...names: readonly string[]): number {
		const value = names.map((name) => this.#constants.get(name)).find((one) => one !== undefined);
		if (value === undefined) throw new RangeError(`V8 has no constant ${names[0]}`);
		return value;
	}

	/** The tagged pointer in a field. */
	field(object: number, offset: number | string): number {
		return this.memory.pointer(this.#addressOf(object, offset));
	}

	/** The small integer in a field. */
	integer(object: number, offset: number | string): number {
		return this.memory.int(this.#addressOf(object, offset) + 4);
	}

	is(object: number, type: string): boolean {
		return object % 2 === 1 && this.#typeOf(object) === this.#constants.get(`type_${type}`);
	}

	isString(object: number): boolean {
		return object % 2 === 1 && this.#typeOf(object) < this.constant('FirstNonstringType');
	}

	/** Classes and their constructors have further types of functions. */
	isFunction(object: number): boolean {
		const type = object % 2 === 1 ? this.#typeOf(object) - this.constant('type_JSFunction') : -1;
		return type >= 0 && type <= 16 && this.is(this.field(object, 'JSFunction__shared'), 'SharedFunctionInfo');
	}

	/** Returns undefined for any other object. */
	byteArray(object: number): Buffer | undefined {
		if (!this.is(object, 'ByteArray') && !this.is(object, 'TrustedByteArray')) return undefined;
		return this.memory.bytes(object - 1 + 16, this.integer(object, 8));
	}

	lengthOf(string: number): number {
		return this.memory.int(this.#addressOf(string, 'String__length'));
	}

	/** Returns undefined for any other object, and for a string whose characters are outside the heap. */
	text(object: number, depth = 0): string | undefined {
		if (!this.isString(object) || depth > depthMax) return undefined;
		const type = this.#typeOf(object);
		const length = this.lengthOf(object);
		const part = (field: string): string | undefined => this.text(this.field(object, field), depth + 1);
		const has = (tag: string): boolean => (type & this.constant('StringRepresentationMask')) === this.constant(tag);
		if (has('ThinStringTag')) return part('ThinString__actual');
		if (has('ConsStringTag')) {
			const first = part('ConsString__first');
			const second = part('ConsString__second');
			return first === undefined || second === undefined ? undefined : first + second;
		}
		if (has('SlicedStringTag')) {
			const from = this.integer(object, 'SlicedString__offset');
			return part('SlicedString__parent')?.slice(from, from + length);
		}
		if (!has('SeqStringTag')) return undefined;
		const isLatin1 = (type & this.constant('StringEncodingMask')) === this.constant('OneByteStringTag');
		const bytes = this.memory.bytes(this.#addressOf(object, 'SeqOneByteString__chars'), isLatin1 ? length : 2 * length);
		return bytes.toString(isLatin1 ? 'latin1' : 'utf16le');
	}

	#typeOf(object: number): number {
		return this.memory.int(this.#addressOf(this.field(object, 0), 'Map__instance_type')) & 0xffff;
	}

	#addressOf(object: number, offset: number | string): number {
		return object - 1 + (typeof offset === 'number' ? offset : this.constant(`class_${offset}`));
	}
}
