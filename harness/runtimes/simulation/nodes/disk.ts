import type {
	FileSystemName,
	FlushReason,
	JsonValue,
	PowerOutcome,
	Random,
	Storage,
	SyncOptions,
} from '../../../model/index.ts';
import { type DiskCondition, type DiskDamage, healthyDisk, type Unsynced } from '../../conditions.ts';
import type { CrashState } from '../../fault-point-observer.ts';
import { DiskError } from '../../shared/disk-error.ts';
import { drawNanos } from '../../shared/distribution.ts';
import { MemoryStorage } from '../../shared/traitor/memory-storage.ts';
import type { SimulationOptions } from '../engine/options.ts';
import { damageFiles } from '../os/files/damage.ts';
import { copyOf } from '../trace/data-recorder.ts';
import { crashStateOf } from './states/crash-state.ts';
import type { Pending } from './unsynced/bounds.ts';
import { fileSystems as allFileSystems } from './unsynced/file-systems.ts';
import { PageCache, type PageCacheOptions } from './unsynced/page-cache.ts';
import { RecordPrefixes } from './unsynced/record-prefixes.ts';
import { StalePages } from './unsynced/stale-pages.ts';
import type { DiskWrite, PowerFailure, Sync, UnsyncedWrites } from './unsynced/unsynced-writes.ts';
import { WritesDuringSync } from './unsynced/writes-during-sync.ts';

/** The parts of the simulation that the disk uses. */
export interface DiskEnvironment {
	readonly options: SimulationOptions;
	readonly random: Random;
	/** Whether the records are the files of a Linux or WASI program. */
	readonly hasOwnFiles: boolean;
	/** Set if the records are the files of a Linux program. */
	readonly pageCache?: PageCacheOptions | undefined;
	/** Set if a `DiskObserver` watches. */
	readonly watch?: DiskWatch | undefined;
	syncBegan?(): void;
	readonly openedCutFile?: Storage['openedCutFile'];
	/** Runs the task later, unless the node crashes before. */
	schedule(delayNanos: number, task: () => void): void;
	/** Returns a copy of the detail, which shares nothing with the program. */
	record(
		kind: 'append' | 'replace' | 'remove' | 'sync' | 'synced' | 'lost' | 'disk' | 'damage' | 'power-failure',
		file: string,
		detail: JsonValue,
	): JsonValue;
}

/** The calls of a `DiskObserver` for one node. */
export interface DiskWatch {
	appended(file: string, record: JsonValue): void;
	dropped(file: string, records: readonly JsonValue[]): void;
	syncs(file: string | undefined, scope: SyncOptions['scope']): ((hasFailed: boolean) => void) | undefined;
}

interface RunningSync extends Sync {
	/** Whether it fails whatever the condition of the disk. */
	readonly fails: boolean;
	complete(): void;
}

/**
 * The disk of one node. It outlives the node's program: `crash` drops unsynced writes, and the next program reads the
 * rest. `RecordPrefixes` decides which writes survive, or `PageCache` for a Linux program.
 */
export class SimulatedDisk implements Storage {
	losses = 0;
	/** The files that have lost a write in the last power failure which was made during a sync of that file. */
	lostDuringSync: readonly string[] = [];
	#hasPower = true;
	readonly #environment: DiskEnvironment;
	#visible: Map<string, JsonValue[]>;
	readonly #durable: Map<string, JsonValue[]>;
	readonly #unsynced: UnsyncedWrites;
	readonly #stale = new StalePages();
	readonly #duringSync = new WritesDuringSync();
	/** Syncs in progress, the oldest first. */
	readonly #syncs: RunningSync[] = [];
	/** The syncs that were in progress when the last process died. */
	#abandoned: readonly Sync[] = [];
	#condition: DiskCondition = healthyDisk;
	#failsNextSync = false;
	/** The records in durable files with a wrong checksum. */
	#flipped: readonly { readonly file: string; readonly index: number }[] = [];
	readonly #first: Readonly<Record<string, readonly JsonValue[]>>;

	/** @param first the initial content, which is durable */
	constructor(environment: DiskEnvironment, first: Readonly<Record<string, readonly JsonValue[]>> = {}) {
		this.#environment = environment;
		this.#first = first;
		const files = Object.entries(first);
		this.#visible = new Map(files.map(([file, records]) => [file, [...records]]));
		this.#durable = new Map(files.map(([file, records]) => [file, [...records]]));
		const { pageCache, random } = environment;
		const persist = (write: DiskWrite): void => apply(write, this.#durable);
		this.#unsynced = pageCache
			? new PageCache(pageCache, random, persist)
			: new RecordPrefixes(random, persist, environment.hasOwnFiles);
	}

	/** Returns an independent copy of the disk, without faults. */
	copy(): Storage {
		const read = (file: string): readonly JsonValue[] => this.#visible.get(file) ?? [];
		const sync = (then: () => void): void => then();
		return new MemoryStorage({ list: () => this.list(), read, sync, losses: this.losses }, (then) => then);
	}

	setCondition(condition: DiskCondition): void {
		this.#environment.record('disk', '', { ...condition });
		this.#writeBack();
		this.#condition = condition;
	}

	get isFull(): boolean {
		return this.#condition.full;
	}

	get isSyncing(): boolean {
		return this.#syncs.length > 0;
	}

	stalePages(file: string): ReadonlyMap<number, unknown> | undefined {
		return this.#stale.of(file);
	}

	/** Whether programs can use it without an error. */
	get isHealthy(): boolean {
		const { full, writeErrorProbability, unreadable } = this.#condition;
		return !full && writeErrorProbability === 0 && !unreadable && this.#flipped.length === 0;
	}

	/** Verifies the checksums of all files when the node starts. Throws a `DiskError`. */
	verify(): void {
		const [flip] = this.#flipped;
		if (flip !== undefined) throw new DiskError(`record ${flip.index} of \`${flip.file}\` has a wrong checksum`);
	}

	read(file: string): readonly JsonValue[] {
		const records = this.#visible.get(file);
		if (records !== undefined && this.#condition.unreadable) throw new DiskError(`EIO: \`${file}\` cannot be read`);
		return records === undefined ? [] : copyOf(records);
	}

	get openedCutFile(): Storage['openedCutFile'] {
		return this.#environment.openedCutFile;
	}

	list(): readonly string[] {
		return [...this.#visible.keys()].toSorted();
	}

	append(file: string, ...records: readonly JsonValue[]): void {
		for (const record of records) {
			this.#write({ kind: 'append', file, record: this.#environment.record('append', file, record) });
		}
	}

	replace(file: string, records: readonly JsonValue[]): void {
		const copy = this.#environment.record('replace', file, records) as readonly JsonValue[];
		this.#write({ kind: 'replace', file, records: copy });
	}

	remove(file: string): void {
		this.#environment.record('remove', file, null);
		this.#write({ kind: 'remove', file });
	}

	sync(then: () => void, { refused, ...covered }: SyncOptions = {}): void {
		const upTo = this.#unsynced.next;
		const which = covered.files?.join(',') ?? '';
		this.#environment.record('sync', which, upTo);
		const ended = this.#environment.watch?.syncs(covered.files?.[0], covered.scope);
		const complete = (): void => {
			this.#writeBack();
			const refusal = sync.fails ? new DiskError('EIO: a write failed') : this.#refusal(sync);
			if (refusal !== undefined && refused === undefined) throw refusal;
			if (refusal === undefined) this.#complete(sync);
			else this.#stale.add(this.#unsynced.fail(sync));
			this.#environment.record(refusal === undefined ? 'synced' : 'lost', which, refusal?.message ?? upTo);
			ended?.(refusal !== undefined);
			if (refusal === undefined) then();
			else refused?.(refusal.reason);
		};
		const sync: RunningSync = { ...covered, upTo, fails: this.#failsNextSync, complete };
		this.#failsNextSync = false;
		this.#inOrder(Math.max(this.#drawLatency(), 1), sync);
		this.#environment.syncBegan?.();
	}

	/** Makes the first sync that `begin` starts fail with `EIO`. */
	withFailingSync<Result>(begin: () => Result): Result {
		this.#failsNextSync = true;
		try {
			return begin();
		} finally {
			this.#failsNextSync = false;
		}
	}

	flush(file: string, reason: FlushReason): void {
		if (this.#hasPower) this.#unsynced.flush(file, reason);
	}

	/** Ends a program in a power failure. Its descriptors are never closed, so no writeback starts. */
	withoutPower(endProgram: () => void): void {
		this.#hasPower = false;
		try {
			endProgram();
		} finally {
			this.#hasPower = true;
		}
	}

	/** The kernel writes all changes of a Linux program back now, without waiting until they are old. It counts as a sync. */
	writeBackAll(): void {
		if (!(this.#unsynced instanceof PageCache) || this.#condition.losesSyncs) return;
		this.#unsynced.writeBack(0);
		this.#environment.watch?.syncs(undefined, undefined)?.(false);
	}

	/** Completes the syncs in progress without their callbacks. Call it when a process is killed: Linux does not cancel its `fsync`. */
	finishSyncs(): void {
		if (this.#condition.writeErrorProbability > 0) return;
		for (const sync of this.#syncs.splice(0)) this.#complete(sync);
	}

	/** The process died. If its machine stays up, the next process sees all writes, synced or not. */
	abandonSyncs(): void {
		this.#abandoned = this.#syncs.splice(0);
	}

	/**
	 * The machine died too: unsynced writes are lost completely or in part. Returns the file systems that can leave this
	 * state, or undefined if the disk models none or has lied about its syncs.
	 *
	 * @param outcome decides instead of `unsynced` and the seed. It leaves the state that `stateAfter` returns.
	 */
	crash(unsynced?: Unsynced, outcome?: PowerOutcome): readonly FileSystemName[] | undefined {
		const { losesSyncs } = this.#condition;
		this.#writeBack();
		const losesAll = (): boolean => losesSyncs || this.#losesAll(unsynced);
		const failure = this.#unsynced.crash(losesAll, this.#abandoned, losesSyncs ? undefined : outcome);
		const fileSystems = losesSyncs ? undefined : failure.fileSystems;
		if (fileSystems !== undefined)
			this.#environment.record('power-failure', '', { fileSystems, gaps: gapsOf(failure) });
		for (const [file, writes] of failure.lost) this.#environment.record('lost', file, writes.length);
		this.lostDuringSync = this.#duringSync.crash(failure);
		this.#forget();
		return fileSystems;
	}

	/** The outcomes of a power failure at this moment that may differ from a kill and from each other. It takes constant time. */
	outcomes(): readonly PowerOutcome[] {
		if (!(this.#unsynced instanceof PageCache)) return [];
		const outcomes = this.#unsynced.outcomes(this.#syncs);
		// Pages whose writeback failed are in no pending change, but every power failure loses them.
		return this.#stale.isEmpty || outcomes.includes('lost') ? outcomes : ['lost', ...outcomes];
	}

	/** The files of a Linux program after a crash at this moment. The disk stays as it is. */
	stateAfter(crash: 'kill' | PowerOutcome, owners?: CrashState['owners']): CrashState {
		if (!(this.#unsynced instanceof PageCache)) throw new Error('only the disk of a Linux program has crash states');
		if (crash === 'kill')
			return crashStateOf(
				this.#visible,
				allFileSystems.map(({ name }) => name),
				owners,
			);
		this.#writeBack();
		const { writes, fileSystems } = this.#unsynced.preview(this.#condition.losesSyncs ? 'lost' : crash, this.#syncs);
		return crashStateOf(this.#durableAfter(writes), fileSystems, owners);
	}

	/** A copy of the records that a program sees. */
	records(): CrashState['records'] {
		return Object.fromEntries([...this.#visible].map(([file, records]) => [file, [...records]]));
	}

	/** Call it while the node is down. The machine reboots, and finds these records. */
	replaceRecords(files: CrashState['records']): void {
		this.#unsynced.complete({ upTo: this.#unsynced.next });
		this.#durable.clear();
		for (const [file, records] of Object.entries(files)) this.#durable.set(file, [...records]);
		this.#forget();
	}

	/** The input of the crash model of a Linux program at this moment: see `outcomeOf`. */
	pending(): Pending | undefined {
		this.#writeBack();
		return this.#unsynced instanceof PageCache ? this.#unsynced.pending(this.#syncs) : undefined;
	}

	/** A copy of the durable records, after these writes. */
	image(writes: readonly DiskWrite[]): Storage {
		const files = this.#durableAfter(writes);
		const original = { list: () => [...files.keys()], read: (file: string) => files.get(file) ?? [] };
		return new MemoryStorage({ ...original, sync: (then) => then() }, (then) => then);
	}

	/** Call it while the node is down. Returns what it did to a program's own files, in sentences. */
	damage(damage: DiskDamage): readonly string[] {
		this.#environment.record('damage', '', { ...damage });
		if (this.#environment.hasOwnFiles) return this.#damageOwnFiles(damage);
		if (damage.kind === 'bit-flip') this.#flip(damage.bits);
		else if (damage.kind === 'wipe') this.#durable.clear();
		else for (const records of this.#durable.values()) records.splice(-damage.records);
		this.#forget();
		return [];
	}

	/** The machine shuts down cleanly, so that the damage is the only loss. */
	#damageOwnFiles(damage: DiskDamage): readonly string[] {
		this.#unsynced.complete({ upTo: this.#unsynced.next });
		this.#forget();
		const damaged = this.copy();
		const isUntouched = (file: string): boolean => this.#durable.get(file)?.length === this.#first[file]?.length;
		const { random } = this.#environment;
		const changes =
			damage.kind === 'wipe' ? ['erased all files'] : damageFiles(damaged, damage, { random, isUntouched });
		this.#durable.clear();
		if (damage.kind !== 'wipe') for (const file of damaged.list()) this.#durable.set(file, [...damaged.read(file)]);
		this.#forget();
		return changes;
	}

	/** Undoes all bit flips. */
	repair(): void {
		this.#flipped = [];
	}

	/** Copies only the files that the writes change. */
	#durableAfter(writes: readonly DiskWrite[]): ReadonlyMap<string, readonly JsonValue[]> {
		const files = new Map(this.#durable);
		for (const file of new Set(writes.map((write) => write.file))) {
			if (files.has(file)) files.set(file, [...files.get(file)!]);
		}
		for (const write of writes) apply(write, files);
		return files;
	}

	/** The next program sees only durable data. */
	#forget(): void {
		this.losses++;
		this.#stale.clear();
		this.#visible = new Map([...this.#durable].map(([file, records]) => [file, [...records]]));
	}

	/**
	 * Never flips bits in the last record of a file: that would look like a torn write, and the record would be
	 * removed.
	 */
	#flip(bits: number): void {
		const places = [...this.#durable].flatMap(([file, records]) =>
			Array.from({ length: Math.max(0, records.length - 1) }, (_, index) => ({ file, index })),
		);
		if (places.length === 0) return;
		const flipped = Array.from({ length: bits }, () => this.#environment.random.pick(places));
		this.#flipped = [...this.#flipped, ...flipped];
	}

	#drawLatency(): number {
		const { options, random } = this.#environment;
		let latency = drawNanos(options.syncLatency, random);
		for (const delay of this.#condition.syncDelays) latency += drawNanos(delay, random);
		return latency;
	}

	/** Syncs call back in the order of their calls: each completion runs the oldest pending one. */
	#inOrder(delay: number, sync: RunningSync): void {
		this.#syncs.push(sync);
		this.#environment.schedule(delay, () => this.#syncs.shift()?.complete());
	}

	#write(write: DiskWrite): void {
		if (write.kind === 'append') this.#environment.watch?.appended(write.file, write.record);
		if (write.kind === 'remove') this.#environment.watch?.dropped(write.file, this.#visible.get(write.file) ?? []);
		for (const dropped of this.#stale.dirtiedBy(write)) this.#unsynced.add(dropped);
		this.#unsynced.add(write);
		this.#duringSync.add(
			write.file,
			this.#syncs.some(({ files }) => files?.includes(write.file)),
		);
		apply(write, this.#visible);
	}

	#complete(sync: Sync): void {
		if (!this.#condition.losesSyncs) this.#unsynced.complete(sync);
	}

	/** The kernel's own writeback needs no timer: only a sync, a fault or a power failure can notice it. */
	#writeBack(): void {
		if (!this.#condition.losesSyncs) this.#unsynced.writeBack();
	}

	/** The reason why the disk rejects the pending writes; undefined if it accepts them. */
	#refusal(sync: Sync): DiskError | undefined {
		const { full, writeErrorProbability, losesSyncs } = this.#condition;
		if ((!full && writeErrorProbability === 0) || losesSyncs || !this.#unsynced.hasWorkFor(sync)) return undefined;
		// A program with its own files gets ENOSPC from `write`: see `Space`.
		if (full && !this.#environment.hasOwnFiles) return new DiskError('ENOSPC: no space left on the disk', 'ENOSPC');
		const fails = writeErrorProbability > 0 && this.#environment.random.chance(writeErrorProbability);
		return fails ? new DiskError('EIO: a write failed') : undefined;
	}

	#losesAll(fate: Unsynced | undefined): boolean {
		if (fate !== undefined) return fate === 'lost';
		const { options, random } = this.#environment;
		return random.chance(options.totalLossProbability);
	}
}

/** The lost writes of the files that kept a later write. The other files lost their last writes. */
function gapsOf({ lost }: PowerFailure): JsonValue {
	return Object.fromEntries([...lost].filter(([, ages]) => ages.some((age) => age >= ages.length)));
}

function apply(write: DiskWrite, files: Map<string, JsonValue[]>): void {
	switch (write.kind) {
		case 'append': {
			const records = files.get(write.file);
			if (records === undefined) files.set(write.file, [write.record]);
			else records.push(write.record);
			return;
		}
		case 'replace':
			files.set(write.file, [...write.records]);
			return;
		case 'remove':
			files.delete(write.file);
	}
}
