import { readFileSync } from 'node:fs';
import type { CodeFile } from '../../../captured-stack.ts';
import { realPathOf } from '../../../shared/host/paths-in-root.ts';
import type { Process } from '../process/process.ts';
import { CodeModule } from './code-module.ts';

/** A module in the memory of a process. */
export interface LoadedModule {
	readonly module: CodeModule;
	readonly file: CodeFile;
	/** Where the tracer finds the file. The machine may have it at another path than the host. */
	readonly path: string;
	/** What to add to an address of the ELF file. */
	readonly bias: number;
}

interface Mapping {
	readonly from: number;
	readonly to: number;
	readonly offset: number;
	/** In the machine. Undefined for generated code. */
	readonly path: string | undefined;
	loaded?: LoadedModule | undefined;
}

/** See proc_pid_maps(5). */
const codeLine = /^(\w+)-(\w+) ..x. (\w+) \S+ \d+ *(.*)$/gm;
const runtimeModules: Readonly<Record<'python' | 'node' | 'java', RegExp>> = {
	python: /python3\.[^/]*$/,
	node: /\/(node|nodejs|libnode\.so[.\d]*)$/,
	java: /\/libjvm\.so$/,
};
/** By `Process.sites`, which is replaced when the process executes another program. */
const maps = new WeakMap<object, CodeMap>();

/** Where a process has its code. */
export class CodeMap {
	readonly #machineRoot: string;
	#mappings: readonly Mapping[] = [];

	/** @param machineRoot the machine's root, as `/proc/PID/maps` shows it */
	static of(process: Process, machineRoot: string): CodeMap {
		const map = maps.get(process.sites) ?? new CodeMap(machineRoot);
		maps.set(process.sites, map);
		return map;
	}

	private constructor(machineRoot: string) {
		this.#machineRoot = machineRoot;
	}

	/** Returns undefined for generated code, and for an address without code. */
	moduleAt(process: Process, address: number): LoadedModule | undefined {
		const contains = ({ from, to }: Mapping): boolean => address >= from && address < to;
		if (!this.#mappings.some(contains)) this.#read(process);
		const mapping = this.#mappings.find(contains);
		return mapping && load(process, mapping);
	}

	/** The module that has the process's interpreter of a language. Call `moduleAt` first. */
	runtime(process: Process, language: keyof typeof runtimeModules): LoadedModule | undefined {
		const candidates = this.#mappings.filter(({ path }) => runtimeModules[language].test(path ?? ''));
		// V8 maps a part of its code a second time, and `node` may be only a launcher of `libnode`.
		const largestFirst = candidates.sort((a, b) => b.to - b.from - (a.to - a.from));
		const loaded = largestFirst.map((mapping) => load(process, mapping));
		return loaded.find((one) => language !== 'python' || one?.module.python);
	}

	#read({ pid }: Process): void {
		const root = this.#machineRoot;
		const lines = readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(codeLine);
		this.#mappings = [...lines].map(([, from, to, offset, path = '']) => ({
			from: Number(`0x${from}`),
			to: Number(`0x${to}`),
			offset: Number(`0x${offset}`),
			path: path.startsWith(root) && !path.endsWith(' (deleted)') ? path.slice(root.length) : undefined,
		}));
	}
}

function load(process: Process, mapping: Mapping): LoadedModule | undefined {
	const { root, startedAs } = process;
	if (mapping.loaded !== undefined || mapping.path === undefined) return mapping.loaded;
	const path = realPathOf(root, mapping.path);
	const module = CodeModule.at(root + path);
	const bias = module.biasOf(mapping.from, mapping.offset);
	const name = (path === process.executable && startedAs) || module.name;
	mapping.loaded =
		bias === undefined
			? undefined
			: { module, bias, path: root + path, file: { path: process.hostPathOf(path), name, ...module.version } };
	return mapping.loaded;
}
