import { readFileSync } from 'node:fs';
import { realPathOf } from '../../../shared/host/paths-in-root.ts';
import type { Process } from '../process/process.ts';
import { CodeModule } from './code-module.ts';

/** A module in the memory of a process. */
export interface LoadedModule {
	readonly module: CodeModule;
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

	/** The CPython of the process, if it has one. */
	python(process: Process): LoadedModule | undefined {
		const candidates = this.#mappings.filter(({ path }) => path?.includes('python3.', path.lastIndexOf('/')));
		return candidates.map((mapping) => load(process, mapping)).find((loaded) => loaded?.module.python);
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

function load({ root }: Process, mapping: Mapping): LoadedModule | undefined {
	if (mapping.loaded !== undefined || mapping.path === undefined) return mapping.loaded;
	const module = CodeModule.at(root + realPathOf(root, mapping.path));
	const bias = module.biasOf(mapping.from, mapping.offset);
	mapping.loaded = bias === undefined ? undefined : { module, bias };
	return mapping.loaded;
}
