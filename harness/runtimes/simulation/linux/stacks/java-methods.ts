import type { SourceFrame } from '../../../../model/index.ts';
import { fromZigzag } from './byte-reader.ts';
import type { HotSpot } from './hotspot.ts';
import { originInJava } from './origins.ts';

const hasLineTable = 1;

/** The address of a method's first bytecode, and their number of bytes. */
export function bytecodeOf(jvm: HotSpot, method: number): { readonly start: number; readonly size: number } {
	const constant = jvm.pointer(method, 'Method::_constMethod');
	return { start: constant + jvm.offset('ConstMethod'), size: jvm.short(constant, 'ConstMethod::_code_size') };
}

/**
 * `Store.save` in `com/shop/Store.java`. The classes that the JVM generates for lambdas have no file.
 *
 * @param index of the bytecode that the method executes, if it is known
 */
export function frameOfMethod(jvm: HotSpot, method: number, index: number | undefined): SourceFrame {
	const constant = jvm.pointer(method, 'Method::_constMethod');
	const pool = jvm.pointer(constant, 'ConstMethod::_constants');
	const entry = (at: number): string => jvm.text(jvm.memory.pointer(pool + jvm.offset('ConstantPool') + 8 * at));
	const className = jvm.text(jvm.pointer(jvm.pointer(pool, 'ConstantPool::_pool_holder'), 'Klass::_name'));
	const folder = className.slice(0, className.lastIndexOf('/') + 1);
	const fileIndex = jvm.short(pool, 'ConstantPool::_source_file_name_index');
	const hasLines = (jvm.short(constant, 'ConstMethod::_flags', 'ConstMethod::_flags._flags') & hasLineTable) !== 0;
	const line = hasLines && index !== undefined ? lineOf(jvm, method, index) : undefined;
	const origin = className.includes('$$Lambda') ? 'runtime' : originInJava(className);
	return {
		function: `${className.slice(folder.length)}.${entry(jvm.short(constant, 'ConstMethod::_name_index'))}`,
		...(fileIndex !== 0 && { file: folder + entry(fileIndex), ...(line !== undefined && { line }) }),
		...(origin && { origin }),
	};
}

/** The table follows the bytecodes, and need not be sorted. Source: `CompressedLineNumberReadStream` in `method.cpp`. */
function lineOf(jvm: HotSpot, method: number, index: number): number | undefined {
	const { start, size } = bytecodeOf(jvm, method);
	if (index < 0 || index >= size) return undefined;
	const table = jvm.numbersAt(start + size);
	const signed = (): number => fromZigzag(table.number());
	let best: { from: number; line: number } | undefined;
	for (let [from, line, head] = [0, 0, table.byte()]; head !== 0; head = table.byte()) {
		from += head === 0xff ? signed() : head >> 3;
		line += head === 0xff ? signed() : head & 7;
		if (from <= index && from > (best?.from ?? -1)) best = { from, line };
	}
	return best?.line;
}
