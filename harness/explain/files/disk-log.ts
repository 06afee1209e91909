import type { FaultPointCall, JsonValue, NodeId, SyncOptions, TracedCall } from '../../model/index.ts';
import type { DiskObserver, ObservedCrash } from '../../runtimes/disk-observer.ts';
import type { FaultPointVisit, ProgramContext, ProgramEvent } from '../../runtimes/fault-point-observer.ts';
import type { ContentChange, NameChange } from '../../runtimes/simulation/os/files/changes.ts';

/** Something that a node did, or that happened to it. */
export interface DiskEvent {
	readonly node: NodeId;
	/** Nanoseconds since the start of the run. Many events have the same time. */
	readonly time: number;
	/** Its position among all events of the run. */
	readonly order: number;
}

export type DiskCall = TracedCall & DiskEvent;

/** A write to one page, a new size, or a change of a name. */
export interface FileChange extends DiskEvent {
	/** The stored file: see `FileStore`. */
	readonly file: string;
	readonly record: ContentChange | NameChange;
	/** Absent for a store to mapped memory. */
	readonly call?: DiskCall | undefined;
}

export interface FileSync extends DiskEvent {
	/** The stored file; undefined for a sync of all files. */
	readonly file: string | undefined;
	/** The file or folder that the program has synced. All folders share one stored file. */
	readonly inode?: number;
	/** The first and the last byte. Absent for a sync of the whole file. */
	readonly range?: readonly [number, number];
	/** Absent if a crash came first. */
	end?: { readonly order: number; readonly hasFailed: boolean };
	readonly call?: DiskCall | undefined;
}

export interface DiskCrash extends ObservedCrash, DiskEvent {
	/** Its position among the crashes of all nodes. */
	readonly index: number;
	/** Whether SIGTERM has ended a program that had no handler for it. */
	readonly isUnhandledSigterm: boolean;
}

/** What happened to the disks in a run. Each list is in order. */
export interface DiskHistory {
	readonly calls: readonly DiskCall[];
	readonly changes: readonly FileChange[];
	readonly syncs: readonly FileSync[];
	readonly crashes: readonly DiskCrash[];
	/** The last content of a stored file that the disk has dropped. */
	droppedRecordsOf(node: NodeId, file: string): readonly JsonValue[] | undefined;
}

/** `next` is the index of the first call that was visited after the event. */
type Pending<Event> = Event & { readonly next: number };

/** Records the disks during `traceCalls`. It must be both the `diskObserver` and the observer of the calls. */
export class DiskLog implements DiskObserver {
	readonly #visits: Pick<DiskEvent, 'time' | 'order'>[] = [];
	readonly #changes: Pending<FileChange>[] = [];
	readonly #syncs: Pending<FileSync>[] = [];
	readonly #crashes: DiskCrash[] = [];
	readonly #dropped = new Map<string, readonly JsonValue[]>();
	readonly #terminated = new Set<NodeId>();
	#order = 0;

	visit({ time }: Pick<FaultPointVisit, 'time'>): void {
		this.#visits.push({ time, order: this.#order++ });
	}

	program({ kind }: ProgramEvent, { node }: ProgramContext): void {
		if (kind === 'unhandled-sigterm') this.#terminated.add(node);
		if (kind === 'start') this.#terminated.delete(node);
	}

	appended(node: NodeId, time: number, file: string, record: JsonValue): void {
		this.#changes.push({ ...this.#event(node, time), file, record: record as FileChange['record'] });
	}

	dropped(node: NodeId, file: string, records: readonly JsonValue[]): void {
		this.#dropped.set(`${node} ${file}`, records);
	}

	syncs(
		node: NodeId,
		time: number,
		file: string | undefined,
		scope: SyncOptions['scope'],
	): (hasFailed: boolean) => void {
		const sync: Pending<FileSync> = { ...this.#event(node, time), ...scope, file };
		this.#syncs.push(sync);
		return (hasFailed) => {
			sync.end = { order: this.#order++, hasFailed };
		};
	}

	crashed(crash: ObservedCrash): undefined {
		const isUnhandledSigterm = this.#terminated.delete(crash.node);
		this.#crashes.push({ ...crash, isUnhandledSigterm, order: this.#order++, index: this.#crashes.length });
	}

	/** Joins the events with the calls that made them. @param traced the result of `traceCalls` */
	historyWith(traced: readonly TracedCall[]): DiskHistory {
		const calls = traced.map((call, i) => ({ ...call, order: this.#visits[i]!.order }));
		// The start of the run is not known before it. `traceCalls` corrects the times of its calls afterwards.
		const shift = (calls[0]?.time ?? 0) - (this.#visits[0]?.time ?? 0);
		const timed = <Event extends DiskEvent>(event: Event): Event =>
			event.time < 0 ? { ...event, time: event.time + shift } : event;
		const joined = <Event extends DiskEvent>(event: Pending<Event>, fits: (call: DiskCall) => boolean) => {
			const call = calls[event.next];
			return { ...timed(event), call: call?.node === event.node && fits(call) ? call : undefined };
		};
		return {
			calls,
			changes: this.#changes.map((change) => joined(change, (call) => canMake(call, change.record))),
			syncs: this.#syncs.map((sync) => joined(sync, (call) => call.syncs === true)),
			crashes: this.#crashes.map(timed),
			droppedRecordsOf: (node, file) => this.#dropped.get(`${node} ${file}`),
		};
	}

	#event(node: NodeId, time: number): Pending<DiskEvent> {
		return { node, time, order: this.#order++, next: this.#visits.length };
	}
}

/** Stores to mapped memory are noticed right before an unrelated call. */
function canMake(
	{ call, offset = 0, length = Number.POSITIVE_INFINITY }: DiskCall,
	record: FileChange['record'],
): boolean {
	const isAmong = (...calls: readonly FaultPointCall[]): boolean => calls.includes(call);
	if ('at' in record) return call === 'write' && record.at >= offset && record.at < offset + length;
	if ('rename' in record) return call === 'rename';
	if ('unlink' in record) return call === 'unlink';
	if ('size' in record || 'hole' in record) return isAmong('create', 'truncate', 'allocate');
	return isAmong('create', 'mkdir', 'link');
}
