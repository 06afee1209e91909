import type { LoadedModule } from './code-map.ts';
import type { CodeModule } from './code-module.ts';
import type { MemorySnapshot } from './memory-snapshot.ts';
import { readSymbols } from './symbols.ts';

const entriesMax = 10_000;
const nameLengthMax = 128;
/** By `Type::field`: the offset of a field, or the address of a static one in the ELF file. By `Type`: its size. */
const layouts = new WeakMap<CodeModule, ReadonlyMap<string, number>>();

/** Reads the structures of a JVM with the tables that HotSpot exports for its Serviceability Agent. Source: `vmStructs.hpp`. */
export class HotSpot {
	readonly memory: MemorySnapshot;
	/** 17 for Java 17. */
	readonly version: number;
	readonly #layout: ReadonlyMap<string, number>;
	readonly #bias: number;

	constructor(memory: MemorySnapshot, java: LoadedModule) {
		this.memory = memory;
		this.#bias = java.bias;
		this.#layout = layouts.get(java.module) ?? readLayout(memory, java);
		layouts.set(java.module, this.#layout);
		this.version = memory.int(this.#bias + this.offset('Abstract_VM_Version::_vm_major_version'));
	}

	has(name: string): boolean {
		return this.#layout.has(name);
	}

	/** The offset of the first of these fields that this version has, or the size of a type. Throws if it has none. */
	offset(...names: readonly string[]): number {
		const name = names.find((one) => this.has(one));
		if (name === undefined) throw new RangeError(`This JVM has no ${names[0]}`);
		return this.#layout.get(name)!;
	}

	/** The pointer in a static field. */
	global(name: string): number {
		return this.memory.pointer(this.#bias + this.offset(name));
	}

	pointer(object: number, ...names: readonly string[]): number {
		return this.memory.pointer(object + this.offset(...names));
	}

	int(object: number, name: string): number {
		return this.memory.int(object + this.offset(name));
	}

	short(object: number, ...names: readonly string[]): number {
		return this.memory.bytes(object + this.offset(...names), 2).readUInt16LE(0);
	}

	text(symbol: number): string {
		return this.memory.bytes(symbol + this.offset('Symbol::_body'), this.short(symbol, 'Symbol::_length')).toString();
	}

	/** Reads a compressed stream from front to back. Source: `unsigned5.hpp`. */
	numbersAt(address: number): { byte(): number; number(): number } {
		let at = address;
		// Since Java 20, no byte of a number is 0.
		const excess = this.version >= 20 ? 1 : 0;
		const byte = (): number => this.memory.byte(at++);
		const number = (): number => {
			for (let sum = 0, i = 0; ; i++) {
				const next = byte();
				sum += (next - excess) * 64 ** i;
				if (next < 192 || i === 4) return sum;
			}
		};
		return { byte, number };
	}
}

function readLayout(memory: MemorySnapshot, { bias, path }: LoadedModule): ReadonlyMap<string, number> {
	const symbols = readSymbols(path, 'dynsym').startingWith('gHotSpotVM');
	const global = (name: string): number => memory.pointer(bias + symbols.get(`gHotSpotVM${name}`)!.address);
	const layout = new Map<string, number>();
	for (const kind of ['Struct', 'Type']) {
		const first = global(`${kind}s`);
		const stride = global(`${kind}EntryArrayStride`);
		for (let at = first; at < first + entriesMax * stride; at += stride) {
			const field = (name: string): number => memory.pointer(at + global(`${kind}Entry${name}Offset`));
			if (field('TypeName') === 0) break;
			const type = memory.text(field('TypeName'), nameLengthMax);
			if (kind === 'Type') layout.set(type, field('Size'));
			else {
				const value = field('Address') === 0 ? field('Offset') : field('Address') - bias;
				layout.set(`${type}::${memory.text(field('FieldName'), nameLengthMax)}`, value);
			}
		}
	}
	return layout;
}
