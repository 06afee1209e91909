import { shareAcrossCopies } from '../support/copies.ts';
import { isSameJson, type JsonValue } from '../support/json.ts';
import { EventColumns, type ExtraFacts, eventTypes } from './event-columns.ts';
import type { HistoryEvent, Operation } from './operation.ts';

/** Positions in `eventTypes`. */
const INVOKE = 0;
const INFO = 3;

/** A process without an open operation. */
const IDLE = -1;
/** A process whose operation ended in `info`. */
const RETIRED = -2;

/** The columns of a history, indexed by event. They are views of the current state: do not append to them. */
export interface HistoryColumns {
	/** Nanoseconds since the start of the run. */
	readonly times: ArrayLike<number>;
	/** Positions in `eventTypes`. */
	readonly types: ArrayLike<number>;
	readonly processes: ArrayLike<number>;
	/**
	 * For an invocation, the index of its completion, or -1 while it is open; for a completion, the index of its
	 * invocation.
	 */
	readonly partners: ArrayLike<number>;
	/** Positions in `functions`. */
	readonly functionIds: ArrayLike<number>;
	readonly functions: readonly string[];
	/** Null for an event without a key. */
	key(index: number): JsonValue;
	value(index: number): JsonValue;
	/** A fast form of `value`: 0 for null, n + 1 for a whole number n below 2^30, -1 for every other value. */
	ordinal(index: number): number;
}

/**
 * The operations of clients in the order in which the controller recorded them. Append-only and columnar: an event
 * takes some tens of bytes, so histories of a million events fit in memory.
 *
 * Appending checks the rules that every checker relies on. A process has at most one open operation. A completion
 * closes that operation, and has its key or none.
 * A process that ended in `info` never appears again. A violation throws a `HistoryError`.
 */
export class History {
	#columns = new EventColumns();
	/** For each process: the index of its open invocation, `IDLE` or `RETIRED`. */
	readonly #open = new Map<number, number>();

	static of(events: Iterable<Omit<HistoryEvent, 'index'>>): History {
		const history = new History();
		for (const event of events) history.append(event);
		return history;
	}

	/**
	 * Creates a history from columns and takes ownership of them: the caller must not change them afterwards. Throws
	 * a `HistoryError` for the first event that violates a rule.
	 */
	static adopt(columns: EventColumns): History {
		const history = new History();
		history.#columns = columns;
		const { length, processes, types, functionIds } = columns;
		for (let index = 0; index < length; index++) {
			const process = processes[index]!;
			const key = columns.key(index);
			history.#link(index, history.#pair(index, process, types[index]!, functionIds[index]!, key));
		}
		return history;
	}

	/**
	 * Returns a history whose events `revise` has changed, for example to give a value another form. This history stays as
	 * it is. Throws a `HistoryError` if the changed events break a rule.
	 */
	revised(revise: (columns: EventColumns) => void): History {
		const columns = this.#columns.copy();
		revise(columns);
		return History.adopt(columns);
	}

	get length(): number {
		return this.#columns.length;
	}

	/** Data that the history's file contains in addition to its operations. Undefined if there is none. */
	get extra(): ExtraFacts | undefined {
		return this.#columns.extra;
	}

	/** Adds an event at the end and returns its index. Throws a `HistoryError` when it breaks a rule. */
	append(event: Omit<HistoryEvent, 'index'>): number {
		const columns = this.#columns;
		const { time, process, f, key, value, error, version } = event;
		const type = eventTypes.indexOf(event.type);
		const functionId = columns.functionId(f);
		const partner = this.#pair(columns.length, process, type, functionId, key ?? null);
		const index = columns.add(time, process, type, functionId, key, value, error, version);
		columns.setOutcome(index, event);
		this.#link(index, partner);
		return index;
	}

	event(index: number): HistoryEvent {
		this.#assertIndex(index);
		return this.#columns.event(index);
	}

	*events(): Generator<HistoryEvent> {
		for (let index = 0; index < this.length; index++) yield this.event(index);
	}

	/** Invocations with their completions, in the order of the invocations. */
	*operations(): Generator<Operation> {
		for (let index = 0; index < this.length; index++) {
			if (this.#columns.types[index] === INVOKE) yield this.operation(index);
		}
	}

	/** The operation whose `invoke` event has this index. */
	operation(invoked: number): Operation {
		const invocation = this.event(invoked);
		if (invocation.type !== 'invoke')
			throw new HistoryError(`Expected an invoke at index ${invoked}, got ${invocation.type}`, invoked);
		const partner = this.#columns.partners[invoked]!;
		const completion = partner === -1 ? undefined : this.event(partner);
		const open = completion === undefined || completion.type === 'info';
		const { error, outcome, status } = completion ?? {};
		return {
			process: invocation.process,
			f: invocation.f,
			...(invocation.key !== undefined && { key: invocation.key }),
			input: invocation.value,
			output: completion?.type === 'ok' ? completion.value : null,
			type: completion === undefined ? 'info' : (completion.type as Operation['type']),
			invoked,
			completed: open ? Number.POSITIVE_INFINITY : partner,
			invokedAt: invocation.time,
			completedAt: open ? Number.POSITIVE_INFINITY : (completion as HistoryEvent).time,
			...(error !== undefined && { error }),
			...(outcome !== undefined && { outcome }),
			...(status !== undefined && { status }),
		};
	}

	/** Counts operations by outcome. An open operation counts as `info`. @param except a function that does not count */
	count(except?: string): { ok: number; fail: number; info: number } {
		const counts = { ok: 0, fail: 0, info: 0 };
		const { length, types, partners, functions, functionIds } = this.#columns;
		for (let index = 0; index < length; index++) {
			if (types[index] !== INVOKE || functions[functionIds[index]!] === except) continue;
			const partner = partners[index]!;
			const type = partner === -1 ? 'info' : eventTypes[types[partner]!];
			counts[type as keyof typeof counts]++;
		}
		return counts;
	}

	/** The columns, for readers that cannot afford an object for each of a million events. */
	get columns(): HistoryColumns {
		return new ColumnsView(this.#columns);
	}

	/** Whether any operation has a key. */
	get hasKeys(): boolean {
		return this.#columns.hasKeys;
	}

	/**
	 * Returns the index of the invocation that this event completes, or -1 for an invocation. If it throws, the
	 * history is unchanged.
	 */
	#pair(index: number, process: number, type: number, functionId: number, key: JsonValue): number {
		const open = this.#open.get(process) ?? IDLE;
		if (type === INVOKE) {
			if (open !== IDLE) throw this.#cannotInvoke(index, process, functionId, open);
			this.#open.set(process, index);
			return -1;
		}
		if (open < 0 || this.#columns.functionIds[open] !== functionId) {
			throw this.#cannotComplete(index, process, type, functionId, open);
		}
		if (key !== null) this.#assertKey(index, process, key, open);
		this.#open.set(process, type === INFO ? RETIRED : IDLE);
		return open;
	}

	#assertKey(index: number, process: number, key: JsonValue, open: number): void {
		const invoked = this.#columns.key(open);
		if (key === invoked || isSameJson(key, invoked)) return;
		const expected = invoked === null ? 'no key' : `the key ${JSON.stringify(invoked)}`;
		throw new HistoryError(
			`Process ${process} completes an operation with the key ${JSON.stringify(key)}, but its invocation at index ${open} has ${expected}`,
			index,
		);
	}

	#link(index: number, partner: number): void {
		if (partner === -1) return;
		this.#columns.partners[index] = partner;
		this.#columns.partners[partner] = index;
	}

	#cannotInvoke(index: number, process: number, functionId: number, open: number): HistoryError {
		const f = this.#columns.functions[functionId];
		const reason =
			open === RETIRED
				? `Process ${process} ended in info and cannot invoke ${f} again`
				: `Process ${process} invokes ${f} while its operation at index ${open} is open`;
		return new HistoryError(reason, index);
	}

	#cannotComplete(index: number, process: number, type: number, functionId: number, open: number): HistoryError {
		const { functions, functionIds } = this.#columns;
		const f = functions[functionId];
		if (open < 0) {
			const reason = `Process ${process} completes ${f} (${eventTypes[type]}), but has no open operation`;
			return new HistoryError(reason, index);
		}
		const invoked = functions[functionIds[open]!];
		return new HistoryError(
			`Process ${process} completes ${f}, but its open operation at index ${open} is ${invoked}`,
			index,
		);
	}

	#assertIndex(index: number): void {
		if (!(index >= 0 && index < this.length)) {
			throw new HistoryError(`Expected an index below ${this.length}, got ${index}`, index);
		}
	}
}

shareAcrossCopies(History, 'History');

/** A class instead of closures: V8 discards optimized code together with a closure that it contains. */
class ColumnsView implements HistoryColumns {
	readonly times: Float64Array;
	readonly types: Uint8Array;
	readonly processes: Float64Array;
	readonly partners: Int32Array;
	readonly functionIds: Uint16Array;
	readonly functions: readonly string[];
	readonly #columns: EventColumns;

	constructor(columns: EventColumns) {
		const { length } = columns;
		this.times = columns.times.subarray(0, length);
		this.types = columns.types.subarray(0, length);
		this.processes = columns.processes.subarray(0, length);
		this.partners = columns.partners.subarray(0, length);
		this.functionIds = columns.functionIds.subarray(0, length);
		this.functions = columns.functions;
		this.#columns = columns;
	}

	key(index: number): JsonValue {
		return this.#columns.key(index);
	}

	value(index: number): JsonValue {
		return this.#columns.value(index);
	}

	ordinal(index: number): number {
		return this.#columns.ordinal(index);
	}
}

/** A malformed history. Whatever recorded it has a bug, so no verdict on it is reliable. */
export class HistoryError extends Error {
	override readonly name = 'HistoryError';
	/** The index of the invalid or missing event. */
	readonly index: number;

	constructor(message: string, index: number) {
		super(message);
		this.index = index;
	}
}
shareAcrossCopies(HistoryError, 'HistoryError');
