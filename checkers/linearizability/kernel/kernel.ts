import { nowUnlessInterrupted } from '../../../harness/model/support/interruption.ts';
import { type LeadsTo, layOutLookahead } from '../encoding/lookahead.ts';
import type { KernelProblem } from '../encoding/problem.ts';
import { Kind } from '../encoding/step-kinds.ts';
import type { TransitionData } from '../encoding/transition-data.ts';
import { wasmBase64 } from './kernel.generated.ts';

/**
 * A callback of the kernel: returns the next state, or -1 if there is none. With a lookahead, a class plus the number
 * of classes asks whether an operation of the class may become possible: -1 if not.
 */
export type KernelStep = (state: number, operationClass: number) => number;

export interface SearchLimits {
	/** The maximum number of configurations to expand. */
	readonly steps: number;
	/** A `performance.now()` timestamp. */
	readonly deadline: number;
	readonly memoryBytes: number;
}

/** The input of a search. */
export interface KernelSearch {
	readonly problem: KernelProblem;
	readonly transitions: TransitionData;
	readonly initialState: number;
	readonly step: KernelStep;
	readonly limits: SearchLimits;
	/** For models with a lookahead; see `Model.lookAhead`. Native steps of strings and lists always have one. */
	readonly lookahead?: LeadsTo | undefined;
	/**
	 * The crashed classes whose operations are counted. Default: all. Any number of operations of other classes may
	 * be used. If there is no order even then, the history is not linearizable.
	 */
	readonly counted?: ReadonlySet<number>;
}

export type SearchOutcome = 'ok' | 'illegal' | 'out-of-steps' | 'out-of-time' | 'out-of-memory' | 'too-many-states';

export interface SearchResult {
	readonly outcome: SearchOutcome;
	/** The number of expanded configurations. */
	readonly steps: number;
	/** The number of calls to the model. */
	readonly transitions: number;
	/**
	 * The rank of the operation that the search reached. For an invalid history: an operation whose return no order
	 * can explain. It is the first one, unless the search used a lookahead or started later.
	 */
	readonly frontMax: number;
	readonly memoryBytes: number;
}

/** A configuration that a search visited; see `kernel/assembly/configurations.ts`. */
export interface Configuration {
	readonly front: number;
	readonly state: number;
	/** Slots of the pending operations that are linearized. */
	readonly slots: readonly number[];
	/** Slots of the absorbed operations, which count as both linearized and not linearized. */
	readonly absorbed: readonly number[];
	/** Used crashed operations: the crashed class and the number of its operations, starting with the earliest. */
	readonly crashed: readonly (readonly [crashedClass: number, count: number])[];
	/** The previous configuration; 0 for the first. */
	readonly parent: number;
	/**
	 * The rank of the linearized operation, -1 - d for the crashed class d, or `PASS`. Undefined for the first
	 * configuration.
	 */
	readonly move: number;
}

/** The move that passes the front operation, which has been absorbed. */
export const PASS = 0x7fffffff;

/** All configurations that a search visited, and all edges between them. */
export interface Explored {
	/** Indexed by configuration: its front; 0 is the start. Numbers increase with the fronts. */
	readonly fronts: Int32Array;
	/** Indexed by edge, three numbers: the source, the move, and the target (0: the end). */
	readonly edges: Int32Array;
}

/** All configurations that enter a layer of a breadth-first search. */
export interface Checkpoint {
	readonly front: number;
	readonly configurations: readonly Configuration[];
}

interface Exports {
	readonly memory: WebAssembly.Memory;
	readonly outOfMemory: WebAssembly.Global;
	readonly frontMax: WebAssembly.Global;
	readonly layer: WebAssembly.Global;
	readonly lastConfiguration: WebAssembly.Global;
	readonly lastMove: WebAssembly.Global;
	readonly steps: WebAssembly.Global;
	readonly transitionsAsked: WebAssembly.Global;
	readonly configurationEnd: WebAssembly.Global;
	readonly layerBegin: WebAssembly.Global;
	readonly edges: WebAssembly.Global;
	readonly edgeCount: WebAssembly.Global;
	reset(limitBytes: number): void;
	allocate(bytes: number): number;
	used(): number;
	setOperations(
		count: number,
		classes: number,
		slots: number,
		slotCount: number,
		invocations: number,
		invoked: number,
		flags: number,
	): void;
	setTransitions(classCount: number, table: number, native: number): void;
	setAppended(states: number, ends: number, pairs: number): void;
	setLookahead(nextRead: number, helperStart: number, helpers: number): void;
	setCrashed(count: number, classes: number, start: number, from: number, groups: number, flags: number): void;
	searchDepthFirst(initialState: number, stepLimit: number, stallLimit: number, deadline: number): number;
	searchBreadthFirst(initialState: number, stepLimit: number, deadline: number): number;
	exploreBreadthFirst(initialState: number, stepLimit: number, deadline: number): number;
	searchFromAnywhere(rank: number, end: number, stateCount: number, stepLimit: number, deadline: number): number;
	configuration(id: number): number;
	crashedList(list: number): number;
	queueItems(queue: number): number;
	checkpoints(): number;
}

const outcomes: readonly SearchOutcome[] = ['illegal', 'ok', 'out-of-steps', 'out-of-time'];

/**
 * An instance whose memory has grown beyond this size is discarded after use, because WebAssembly memory never
 * shrinks.
 */
const keptBytes = 64 * 2 ** 20;

let shared: Kernel | undefined;
let compiled: WebAssembly.Module | undefined;

/** The WebAssembly kernel. Each thread has one instance and uses it for one search at a time. */
export class Kernel {
	readonly #exports: Exports;
	#step: KernelStep = () => -1;
	#words = 1;
	#hasQueues = false;

	constructor() {
		compiled ??= new WebAssembly.Module(Buffer.from(wasmBase64, 'base64'));
		const host = {
			step: (state: number, operationClass: number) => this.#step(state, operationClass),
			now: nowUnlessInterrupted,
		};
		this.#exports = new WebAssembly.Instance(compiled, { host }).exports as unknown as Exports;
	}

	/** This thread's instance. */
	static shared(): Kernel {
		if (shared !== undefined && shared.#exports.memory.buffer.byteLength > keptBytes) shared = undefined;
		shared ??= new Kernel();
		return shared;
	}

	/**
	 * Searches depth first, which finds a linearization fastest if there is one. Gives up after `stallLimit` configurations
	 * without progress in the history. Exceptions from `step` propagate.
	 */
	searchDepthFirst(search: KernelSearch, stallLimit: number = Number.POSITIVE_INFINITY): SearchResult {
		const { initialState, limits } = search;
		const run = () => this.#exports.searchDepthFirst(initialState, limits.steps, stallLimit, limits.deadline);
		return this.#run(search, run, this.#exports.frontMax);
	}

	/** Searches return by return, with little memory. */
	searchBreadthFirst(search: KernelSearch): SearchResult {
		const { initialState, limits } = search;
		const run = () => this.#exports.searchBreadthFirst(initialState, limits.steps, limits.deadline);
		return this.#run(search, run, this.#exports.layer);
	}

	/** Like `searchBreadthFirst`, but stores all configurations and all edges: see `explored`. */
	exploreBreadthFirst(search: KernelSearch): SearchResult {
		const { initialState, limits } = search;
		const run = () => this.#exports.exploreBreadthFirst(initialState, limits.steps, limits.deadline);
		return this.#run(search, run, this.#exports.layer);
	}

	/**
	 * Searches return by return from the operation `rank` to the operation `end`, as if every state had been possible
	 * before. `illegal` is a proof; `ok` proves nothing. Only for models with a table of transitions.
	 */
	searchFromAnywhere(search: KernelSearch, rank: number, end: number): SearchResult {
		const { transitions, limits } = search;
		const run = () =>
			this.#exports.searchFromAnywhere(rank, end, transitions.stateCount, limits.steps, limits.deadline);
		return this.#run(search, run, this.#exports.layer);
	}

	/**
	 * The configurations that the last search visited, starting with number 1. For an invalid history the list is
	 * complete: for the whole history after a depth-first search, for the last layer after a breadth-first search.
	 */
	*configurations(): Generator<Configuration> {
		const end = this.#exports.configurationEnd.value;
		for (let id = this.#exports.layerBegin.value; id < end; id++) yield this.configuration(id);
	}

	configuration(id: number): Configuration {
		return this.#readConfiguration(this.#exports.configuration(id));
	}

	/** The moves of the order that a depth-first search found, from the last one backwards, each with its front. */
	*movesBackwards(): Generator<{ readonly move: number; readonly front: number }> {
		let move = this.#exports.lastMove.value as number;
		for (let id = this.#exports.lastConfiguration.value as number; id !== 0;) {
			const fields = new Int32Array(this.#exports.memory.buffer, this.#exports.configuration(id), 8);
			yield { move, front: fields[0]! };
			id = fields[5]!;
			move = fields[6]!;
		}
	}

	/** After `exploreBreadthFirst`. */
	explored(): Explored {
		const { edges, edgeCount, configurationEnd } = this.#exports;
		const { buffer } = this.#exports.memory;
		const fronts = new Int32Array(configurationEnd.value);
		const view = new DataView(buffer);
		for (let id = 1; id < fronts.length; id++) fronts[id] = view.getInt32(this.#exports.configuration(id), true);
		return { fronts, edges: new Int32Array(buffer, edges.value, 3 * edgeCount.value).slice() };
	}

	/** Some of the last layers of a breadth-first search, the latest first. */
	checkpoints(): Checkpoint[] {
		const blocks = new Int32Array(this.#exports.memory.buffer, this.#exports.checkpoints(), 4 * 8).slice();
		const size = 32 + 16 * this.#words;
		const found = Array.from({ length: 8 }, (_, i) => {
			const [front = -1, count = 0, , address = 0] = blocks.subarray(4 * i, 4 * i + 4);
			const configurations = () =>
				Array.from({ length: count }, (_, k) => ({ ...this.#readConfiguration(address + k * size), front }));
			return { front, configurations };
		});
		return found
			.filter(({ front }) => front >= 0)
			.sort((a, b) => b.front - a.front)
			.map(({ front, configurations }) => ({ front, configurations: configurations() }));
	}

	#readConfiguration(address: number): Configuration {
		const buffer = this.#exports.memory.buffer;
		const fields = new Int32Array(buffer, address, 8);
		const bits = new Uint32Array(buffer, address + 32, 4 * this.#words);
		return {
			front: fields[0]!,
			state: fields[1]!,
			slots: positions(bits.subarray(0, 2 * this.#words)),
			absorbed: positions(bits.subarray(2 * this.#words)),
			crashed: this.#crashedCounts(fields[2]!),
			parent: fields[5]!,
			move: fields[6]!,
		};
	}

	/** The items of queue states of the last search, as native steps number them. */
	queues(states: readonly number[]): ReadonlyMap<number, readonly number[]> {
		return new Map(this.#hasQueues ? states.map((state) => [state, this.#queue(state)]) : []);
	}

	#queue(state: number): readonly number[] {
		const address = this.#exports.queueItems(state);
		const [length = 0] = new Int32Array(this.#exports.memory.buffer, address, 1);
		return [...new Int32Array(this.#exports.memory.buffer, address + 4, length)];
	}

	#crashedCounts(list: number): [number, number][] {
		const address = this.#exports.crashedList(list);
		const buffer = this.#exports.memory.buffer;
		const length = new Int32Array(buffer, address, 1)[0]!;
		const pairs = new Int32Array(buffer, address + 4, 2 * length);
		return Array.from({ length }, (_, i) => [pairs[2 * i]!, pairs[2 * i + 1]!]);
	}

	#run(search: KernelSearch, run: () => number, reached: WebAssembly.Global): SearchResult {
		const kernel = this.#exports;
		this.#step = search.step;
		kernel.reset(search.limits.memoryBytes);
		const outcome = this.#guarded(() => {
			this.#write(search);
			return outcomes[run()]!;
		});
		return {
			outcome,
			steps: kernel.steps.value,
			transitions: kernel.transitionsAsked.value,
			frontMax: reached.value,
			memoryBytes: kernel.used(),
		};
	}

	/** Converts a trap caused by the memory limit to an outcome. Every other exception is a bug. */
	#guarded(search: () => SearchOutcome): SearchOutcome {
		try {
			return search();
		} catch (error) {
			if (error instanceof WebAssembly.RuntimeError && this.#exports.outOfMemory.value !== 0) return 'out-of-memory';
			throw error;
		}
	}

	#write({ problem, transitions, lookahead, counted }: KernelSearch): void {
		this.#words = Math.max(1, Math.ceil(problem.slotCount / 64));
		this.#hasQueues = transitions.rows?.some((kind, i) => i % 3 === 0 && kind === Kind.ENQUEUE) === true;
		const put = (numbers: Int32Array): number => {
			const address = this.#exports.allocate(4 * numbers.length);
			new Int32Array(this.#exports.memory.buffer, address, numbers.length).set(numbers);
			return address;
		};
		const { classCount, flags, table, rows, appended } = transitions;
		this.#exports.setOperations(
			problem.length,
			put(problem.classOf),
			put(problem.slotOf),
			problem.slotCount,
			put(problem.invocationOrder),
			put(problem.invokedBefore),
			put(flags),
		);
		this.#exports.setTransitions(classCount, table ? put(table) : 0, rows ? put(rows) : 0);
		const { ends, pairs } = appended ?? { ends: nothing, pairs: nothing };
		this.#exports.setAppended(ends.length, ends.length > 0 ? put(ends) : 0, put(pairs));
		this.#exports.setCrashed(
			problem.crashedClass.length,
			put(problem.crashedClass),
			put(problem.crashedStart),
			put(problem.crashedFrom),
			put(problem.crashedGroup),
			put(counted === undefined ? problem.crashedFlags : countOnly(problem.crashedFlags, counted)),
		);
		const leadsTo = rows && appended ? leadsToBy(rows, appended.ends) : lookahead;
		if (leadsTo) {
			const { nextRead, helperStart, helpers } = layOutLookahead(problem, flags, leadsTo);
			this.#exports.setLookahead(put(nextRead), put(helperStart), put(helpers));
		} else this.#exports.setLookahead(0, 0, 0);
	}
}

const nothing = new Int32Array(0);

/** Decides by state number: the states up to `ends` continue the text that was put. */
function leadsToBy(rows: Int32Array, ends: Int32Array): LeadsTo {
	return (blindClass, readClass) => {
		const put = rows[3 * blindClass + 1]!;
		const read = rows[3 * readClass + 1]!;
		return put <= read && read < (ends[put] ?? 0);
	};
}

/** Removes the flag `COUNTED` from all crashed classes except these. */
function countOnly(flags: Int32Array, counted: ReadonlySet<number>): Int32Array {
	return flags.map((flag, crashedClass) => (counted.has(crashedClass) ? flag : flag & 1));
}

function positions(bits: Uint32Array): number[] {
	const found: number[] = [];
	for (const [word, value] of bits.entries()) {
		for (let bit = 0; bit < 32; bit++) if (((value >>> bit) & 1) === 1) found.push(32 * word + bit);
	}
	return found;
}
