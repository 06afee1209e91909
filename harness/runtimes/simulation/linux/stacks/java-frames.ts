import type { SourceFrame } from '../../../../model/index.ts';
import { fromZigzag } from './byte-reader.ts';
import type { LoadedModule } from './code-map.ts';
import { HotSpot } from './hotspot.ts';
import type { MemorySnapshot } from './memory-snapshot.ts';
import { callerOf, type NativeFrame } from './native-frames.ts';
import { originInJava } from './origins.ts';
import { framePointerRule } from './unwind-table.ts';

export interface JavaWalk {
	readonly memory: MemorySnapshot;
	readonly java: LoadedModule;
	readonly gaps: Set<string>;
	/** Otherwise the innermost method has not stored its position. */
	readonly isInCall: boolean;
	/** If the thread is stopped in generated code: the register in which the interpreter has its position. */
	readonly bytecode: number | undefined;
}

/** The structures of compiled code change between versions. These have long-term support. */
const knownVersions = [17, 21, 25];
/** Offsets from the frame pointer of an interpreted method. Source: `frame_x86.hpp`. */
const interpreted = { callerStack: -8, method: -24, bytecode: -64 } as const;
const framesMax = 128;
const inliningMax = 32;

/**
 * The Java frames of a thread of HotSpot, the innermost first.
 *
 * @param first the innermost frame in generated code
 */
export function* javaFrames(walk: JavaWalk, first: NativeFrame): Iterable<SourceFrame> {
	const { memory, java, gaps, isInCall, bytecode } = walk;
	const jvm = new HotSpot(memory, java);
	if (!knownVersions.includes(jvm.version)) {
		gaps.add('Faultline cannot read the stacks of this Java, only those of versions 17, 21 and 25.');
		return;
	}
	let frame: NativeFrame | undefined = first;
	for (let depth = 0; frame !== undefined && depth < framesMax; depth++) {
		const isStopped = depth === 0 && bytecode !== undefined;
		if (isInInterpreter(jvm, frame.pc)) {
			const method = memory.pointer(frame.rbp + interpreted.method);
			const { start, size } = bytecodeOf(jvm, method);
			const index = (isStopped ? bytecode : memory.pointer(frame.rbp + interpreted.bytecode)) - start;
			// The interpreter is building or removing a frame.
			if (isStopped && (index < 0 || index >= size)) return;
			yield frameOfMethod(jvm, method, depth > 0 || isStopped || isInCall ? index : undefined);
			const caller = callerOf(frame, framePointerRule, memory);
			frame = caller && { ...caller, rsp: memory.pointer(frame.rbp + interpreted.callerStack) };
			continue;
		}
		const blob = blobAt(jvm, frame.pc);
		if (blob === undefined) return;
		yield* compiledFrames(jvm, blob, isStopped ? undefined : frame.pc + 1);
		// Between two calls, compiled code has no positions, and its frame may be incomplete.
		if (isStopped) gaps.add('A thread that stalls in code that the JVM has compiled has a method, but no line.');
		const offset = 8 * jvm.int(blob, 'CodeBlob::_frame_size');
		if (isStopped || offset <= 0) return;
		frame = callerOf(frame, { register: 'rsp', offset, savedRbp: -16 }, memory);
	}
}

function isInInterpreter(jvm: HotSpot, pc: number): boolean {
	const queue = jvm.global('AbstractInterpreter::_code');
	const offset = pc - jvm.pointer(queue, 'StubQueue::_stub_buffer');
	return offset >= 0 && offset < jvm.int(queue, 'StubQueue::_buffer_limit');
}

/** A code heap has a byte for each segment, which says how many segments to go back. Source: `heap.cpp`. */
function blobAt(jvm: HotSpot, pc: number): number | undefined {
	const { memory } = jvm;
	const free = 0xff;
	const heaps = jvm.global('CodeCache::_heaps');
	for (let i = 0; i < jvm.int(heaps, 'GrowableArrayBase::_len'); i++) {
		const heap = memory.pointer(jvm.pointer(heaps, 'GrowableArray<int>::_data') + 8 * i);
		const bound = (space: string, end: string): number =>
			jvm.pointer(heap + jvm.offset(`CodeHeap::${space}`), `VirtualSpace::${end}`);
		const low = bound('_memory', '_low');
		const map = bound('_segmap', '_low');
		if (pc < low || pc >= bound('_memory', '_high')) continue;
		const size = 2 ** jvm.int(heap, 'CodeHeap::_log2_segment_size');
		let segment = Math.floor((pc - low) / size);
		if (memory.byte(map + segment) === free) return undefined;
		while (memory.byte(map + segment) > 0) segment -= memory.byte(map + segment);
		return low + segment * size + jvm.offset('HeapBlock');
	}
	return undefined;
}

/** The inlined methods at a call, and then the method itself. A stub has none. Source: `scopeDesc.cpp`. */
function* compiledFrames(jvm: HotSpot, blob: number, returnAddress: number | undefined): Iterable<SourceFrame> {
	if (!jvm.memory.text(jvm.pointer(blob, 'CodeBlob::_name'), 16).endsWith('nmethod')) return;
	const { code, calls, callsEnd, scopes, methods } = partsOf(jvm, blob);
	let scope = 0;
	for (let at = calls; at < callsEnd && scope === 0; at += jvm.offset('PcDesc')) {
		if (code + jvm.int(at, 'PcDesc::_pc_offset') === returnAddress) scope = jvm.int(at, 'PcDesc::_scope_decode_offset');
	}
	if (scope === 0)
		yield frameOfMethod(jvm, jvm.pointer(blob, 'nmethod::_method', 'CompiledMethod::_method'), undefined);
	for (let depth = 0; scope !== 0 && depth < inliningMax; depth++) {
		const { number } = jvm.numbersAt(scopes + scope);
		const caller = number();
		const method = number();
		const index = number();
		yield frameOfMethod(jvm, jvm.memory.pointer(methods + 8 * (method - 1)), index - 1);
		scope = caller;
	}
}

/** The addresses of the parts of a compiled method. Source: `nmethod.hpp`. */
function partsOf(jvm: HotSpot, blob: number): Record<'code' | 'calls' | 'callsEnd' | 'scopes' | 'methods', number> {
	const offset = (name: string): number => jvm.int(blob, `nmethod::_${name}_offset`);
	if (!jvm.has('nmethod::_immutable_data')) {
		const code = jvm.pointer(blob, 'CodeBlob::_code_begin');
		const scopes = jvm.pointer(blob, 'CompiledMethod::_scopes_data_begin');
		const calls = blob + offset('scopes_pcs');
		const callsEnd = blob + offset('dependencies');
		return { code, calls, callsEnd, scopes, methods: blob + offset('metadata') };
	}
	const data = jvm.pointer(blob, 'nmethod::_immutable_data');
	const scopes = data + offset('scopes_data');
	const methods = jvm.pointer(blob, 'CodeBlob::_mutable_data') + jvm.int(blob, 'CodeBlob::_relocation_size');
	const code = blob + jvm.int(blob, 'CodeBlob::_code_offset');
	return { code, calls: data + offset('scopes_pcs'), callsEnd: scopes, scopes, methods };
}

const hasLineTable = 1;

/** The address of a method's first bytecode, and their number of bytes. */
function bytecodeOf(jvm: HotSpot, method: number): { readonly start: number; readonly size: number } {
	const constant = jvm.pointer(method, 'Method::_constMethod');
	return { start: constant + jvm.offset('ConstMethod'), size: jvm.short(constant, 'ConstMethod::_code_size') };
}

/**
 * `Store.save` in `com/shop/Store.java`. The classes that the JVM generates for lambdas have no file.
 *
 * @param index of the bytecode that the method executes, if it is known
 */
function frameOfMethod(jvm: HotSpot, method: number, index: number | undefined): SourceFrame {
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
	for (let from = 0, line = 0, head = table.byte(); head !== 0; head = table.byte()) {
		from += head === 0xff ? signed() : head >> 3;
		line += head === 0xff ? signed() : head & 7;
		if (from <= index && from > (best?.from ?? -1)) best = { from, line };
	}
	return best?.line;
}
