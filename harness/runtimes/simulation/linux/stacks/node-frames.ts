import { fileURLToPath } from 'node:url';
import type { CapturedFrame } from '../../../captured-stack.ts';
import type { LoadedModule } from './code-map.ts';
import type { CodeModule } from './code-module.ts';
import type { MemorySnapshot } from './memory-snapshot.ts';
import { callerOf, type NativeFrame } from './native-frames.ts';
import { originInNode } from './origins.ts';
import { readSource } from './source-lines.ts';
import { readSymbols } from './symbols.ts';
import { framePointerRule } from './unwind-table.ts';
import { type V8Constants, V8Heap } from './v8-heap.ts';
import { positionOf, type V8Frame } from './v8-positions.ts';

export interface NodeWalk {
	readonly memory: MemorySnapshot;
	readonly node: LoadedModule;
	/** Where the tracer finds the files of the process. */
	readonly root: string;
	readonly gaps: Set<string>;
	/** Otherwise the innermost function has not stored its position. */
	readonly isInCall: boolean;
}

interface V8Build {
	/** The major version, or 0 if it has no symbol. */
	readonly version: number;
	readonly constants: V8Constants;
	readonly bytecodeSizes: Buffer | undefined;
}

/** The major versions of V8 in Node.js 20 to 26. Its metadata does not describe all that changes between versions. */
const knownVersions = [11, 12, 13, 14];
const versionSymbol = '_ZN2v88internal7Version6major_E';
const framesMax = 128;
/** From this number on, the names of a scope's variables are in one hash table. */
const inlinedNamesMax = 75;
const sizesSymbol = '_ZN2v88internal11interpreter9Bytecodes14kBytecodeSizesE';
const builds = new WeakMap<CodeModule, V8Build>();
/** The source of each script of a process, or undefined if it is not the text of its file. */
const sources = new WeakMap<LoadedModule, Map<string, string | undefined>>();

/**
 * The JavaScript frames of a thread of Node.js, the innermost first. It reads V8's heap with the metadata that V8 exports
 * for post-mortem debuggers.
 *
 * @param first the innermost frame that is not C++, if there is one
 */
export function* nodeFrames(walk: NodeWalk, first: NativeFrame | undefined): Iterable<CapturedFrame> {
	const { memory, gaps } = walk;
	const { version, constants, bytecodeSizes } = buildOf(walk);
	if (constants.get('TaggedSize') !== 8 || !knownVersions.includes(version)) {
		gaps.add('Faultline cannot read the stacks of this Node.js, only those of versions 20 to 26.');
		return;
	}
	const heap = new V8Heap(memory, constants, version);
	let count = 0;
	for (const frame of first === undefined ? [] : functionFrames(heap, first)) {
		const script = heap.field(
			frame.shared,
			heap.constant('class_SharedFunctionInfo__script', 'class_SharedFunctionInfo__script_or_debug_info'),
		);
		const url = heap.is(script, 'Script') ? heap.text(heap.field(script, 'Script__name')) : undefined;
		const hasPosition = count++ > 0 || walk.isInCall;
		if (!url) continue;
		const file = url.startsWith('file:') ? fileURLToPath(url) : url;
		const name = nameOf(heap, frame.shared);
		const origin = originInNode(file);
		const source = origin !== 'runtime' && hasPosition ? sourceOf(walk, heap, script, file) : undefined;
		const position = source === undefined ? undefined : positionOf(heap, frame, bytecodeSizes);
		if (source !== undefined && position === undefined) gaps.add('Functions that Node.js has optimized have no line.');
		const line = position === undefined ? undefined : lineAt(source!, position);
		yield { ...(name && { function: name }), file, ...(line && { line }), ...(origin && { origin }) };
	}
	if (count === 0) gaps.add('Node.js makes asynchronous calls outside JavaScript, so they have no line.');
}

/** V8 keeps frame pointers. Other frames than those of functions have a marker in the place of the context. */
function* functionFrames(heap: V8Heap, first: NativeFrame): Iterable<V8Frame> {
	const { memory } = heap;
	const entries = ['EntryFrame', 'ConstructEntryFrame'].map((type) => 2 * heap.constant(`frametype_${type}`));
	let frame: NativeFrame | undefined = first;
	for (let depth = 0; frame !== undefined && frame.rbp >= frame.rsp && depth < framesMax; depth++) {
		const { rbp, pc } = frame;
		const marker = memory.pointer(rbp + heap.constant('off_fp_context'));
		if (entries.includes(marker)) return;
		const object = marker % 2 === 1 ? memory.pointer(rbp + heap.constant('off_fp_function')) : 0;
		if (heap.isFunction(object)) yield { rbp, pc, shared: heap.field(object, 'JSFunction__shared') };
		frame = callerOf(frame, framePointerRule, memory);
	}
}

/** A `ScopeInfo` has the name after its variables. Source: `scope-info.tq`. */
function nameOf(heap: V8Heap, shared: number): string | undefined {
	const scope = heap.field(shared, 'SharedFunctionInfo__name_or_scope_info');
	if (!heap.is(scope, 'ScopeInfo')) return heap.text(scope);
	const count = heap.integer(scope, 8 + 8 * heap.constant('scopeinfo_idx_ncontextlocals'));
	const at = 8 + 8 * (heap.constant('scopeinfo_idx_first_vars') + count + (count < inlinedNamesMax ? count : 1));
	return heap.text(heap.field(scope, at));
}

/** A loader such as `tsx` compiles another text under the file's name. Its lines would be wrong. */
function sourceOf({ node, root, gaps }: NodeWalk, heap: V8Heap, script: number, file: string): string | undefined {
	const known = sources.get(node) ?? new Map<string, string | undefined>();
	sources.set(node, known);
	const string = heap.field(script, 'Script__source');
	const key = `${file} ${heap.lengthOf(string)}`;
	if (!known.has(key)) {
		const compiled = heap.text(string);
		const stored = readSource(root, file);
		known.set(
			key,
			stored !== undefined &&
				(compiled === undefined ? stored.length === heap.lengthOf(string) : hasSameLines(compiled, stored))
				? (compiled ?? stored)
				: undefined,
		);
	}
	if (known.get(key) === undefined)
		gaps.add('Scripts that Node.js did not run as they are in their files have no lines.');
	return known.get(key);
}

/** Node.js replaces the types of TypeScript by spaces, and appends a comment. */
function hasSameLines(compiled: string, stored: string): boolean {
	const lengthsOf = (text: string): readonly number[] =>
		text
			.replace(/^\uFEFF/, '')
			.trimEnd()
			.split('\n')
			.map(({ length }) => length);
	const lengths = lengthsOf(compiled);
	return lengthsOf(stored).every((length, i) => length === lengths[i]);
}

function lineAt(source: string, position: number): number {
	let line = 1;
	for (let at = source.indexOf('\n'); at !== -1 && at < position; at = source.indexOf('\n', at + 1)) line++;
	return line;
}

function buildOf({ memory, node: { module, bias, path } }: NodeWalk): V8Build {
	let build = builds.get(module);
	if (build === undefined) {
		const exported = readSymbols(path, 'dynsym');
		const constants = [...exported.startingWith('v8dbg_')].map(
			([name, { address }]) => [shortNameOf(name), memory.int(address + bias)] as const,
		);
		const symbol = (name: string) =>
			exported.startingWith(name).get(name) ?? readSymbols(path, 'symtab').startingWith(name).get(name);
		const version = symbol(versionSymbol);
		const sizes = symbol(sizesSymbol);
		build = {
			version: version === undefined ? 0 : memory.int(version.address + bias),
			constants: new Map(constants),
			bytecodeSizes: sizes && memory.bytes(sizes.address + bias, sizes.size),
		};
		builds.set(module, build);
	}
	return build;
}

/** `class_Script__name` for `v8dbg_class_Script__name__Object`, and `type_Script` for `v8dbg_type_Script__SCRIPT_TYPE`. */
function shortNameOf(symbol: string): string {
	const name = symbol.slice('v8dbg_'.length);
	return name.split('__', name.startsWith('class_') ? 2 : 1).join('__');
}
