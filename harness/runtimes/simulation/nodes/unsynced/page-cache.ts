import type { FileSystemName, FlushReason, PowerOutcome, Random } from '../../../../model/index.ts';
import { sizeOnly } from '../../os/files/changes.ts';
import { hostNames } from '../../os/files/file-store.ts';
import type { Pending } from './bounds.ts';
import { groupBy, recordOf, type UnsyncedChange } from './change.ts';
import { randomChoices } from './choices.ts';
import { DirtyChanges } from './dirty-changes.ts';
import { distinctOutcomes } from './distinct-outcomes.ts';
import { type FileSystemRules, fileSystems } from './file-systems.ts';
import { namedOutcome } from './named-outcomes.ts';
import { canLeave, type DiskOutcome, outcomeOf, writesOf } from './outcome.ts';
import { lostAmong, writtenPage } from './stale-pages.ts';
import type { DiskWrite, PowerFailure, Sync, UnsyncedWrites } from './unsynced-writes.ts';

/** `vm.dirty_expire_centisecs` */
const dirtyNanosMax = 30e9;

export interface PageCacheOptions {
	/** A power failure leaves a state that one of them can leave. */
	readonly fileSystems: readonly FileSystemName[];
	/** The number of bytes that the disk writes atomically. */
	readonly sectorSize: number;
	/** Nanoseconds of the simulation. */
	now(): number;
}

/** The crash model for Linux programs: the page cache and the journal of ext4, XFS or btrfs. See `outcomeOf`. */
export class PageCache implements UnsyncedWrites {
	next = 0;
	readonly #options: PageCacheOptions;
	readonly #random: Random;
	readonly #persist: (write: DiskWrite) => void;
	/** The file systems that explain all power failures of this disk so far. */
	#candidates: readonly FileSystemRules[];
	#dirty = new DirtyChanges();
	/** The number of records that each file has got. */
	readonly #counts = new Map<string, number>();

	constructor(options: PageCacheOptions, random: Random, persist: (write: DiskWrite) => void) {
		this.#options = options;
		this.#random = random;
		this.#persist = persist;
		this.#candidates = fileSystems.filter(({ name }) => options.fileSystems.includes(name));
	}

	add(write: DiskWrite): void {
		// A compaction changes no content, and the files of the host have always been durable.
		if (write.kind === 'replace' || write.file === hostNames) this.#persist(write);
		else this.#add(write.file, write, undefined);
	}

	flush(file: string, reason: FlushReason): void {
		if (reason === 'now') this.complete({ upTo: this.next, files: [file] });
		else this.#add(file, undefined, reason);
	}

	/** Only the writeback of pages fails. A failed commit of the journal would end all writing. */
	hasWorkFor(sync: Sync): boolean {
		return this.#dirty.writesOf(sync).some(({ write }) => writtenPage(write) !== undefined);
	}

	complete(sync: Sync): void {
		this.#dirty.sync(sync);
		this.#persistDurable();
	}

	/** The pages are lost. Names and sizes are in the journal, so they stay. */
	fail(sync: Sync): readonly DiskWrite[] {
		const covered = this.#dirty.writesOf(sync).filter(({ file }) => file !== sync.retried);
		const later = this.#dirty.writesOf({ ...sync, upTo: this.next }).filter(({ number }) => number >= sync.upTo);
		const lost = lostAmong(
			covered.map(({ write }) => write!),
			later.map(({ write }) => write!),
		);
		this.#dirty.replace(
			covered.filter(({ write }) => lost.has(write!)),
			(change) => {
				if (!change.data?.grows) return undefined;
				const record = sizeOnly(change.data);
				return { ...change, write: { kind: 'append', file: change.file, record } };
			},
		);
		return [...lost];
	}

	/** Makes the changes durable that are at least this old. */
	writeBack(ageNanos: number = dirtyNanosMax): void {
		this.#dirty.writeBack(this.#options.now() - ageNanos);
		this.#persistDurable();
	}

	/** The input of the crash model at this moment. @param syncs the syncs in progress */
	pending(syncs: readonly Sync[]): Pending {
		const submitted = new Set(syncs.flatMap((sync) => this.#dirty.writesOf(sync)));
		const { all: changes, committed } = this.#dirty;
		return { changes, committed: { ...committed }, submitted, sectorSize: this.#options.sectorSize };
	}

	/** See `distinctOutcomes`. @param syncs the syncs in progress */
	outcomes(syncs: readonly Sync[]): readonly PowerOutcome[] {
		const traits = { candidates: this.#candidates, sectorSize: this.#options.sectorSize };
		return distinctOutcomes(this.#dirty, this.#dirty.lastWritten(syncs), traits);
	}

	/** What `crash` would persist, and the file systems that can leave it. It changes nothing. */
	preview(
		name: PowerOutcome,
		syncs: readonly Sync[],
	): { writes: readonly DiskWrite[]; fileSystems: readonly FileSystemName[] } {
		const pending = this.pending(syncs);
		const outcome = this.#named(name, pending, syncs);
		const able = fileSystems.filter((rules) => canLeave(pending, rules, outcome));
		return { writes: writesOf(pending, outcome), fileSystems: able.map((rules) => rules.name) };
	}

	crash(losesAll: () => boolean, syncs: readonly Sync[], named?: PowerOutcome): PowerFailure {
		const pending = this.pending(syncs);
		const name = named ?? (losesAll() ? 'lost' : undefined);
		const outcome =
			name === undefined
				? outcomeOf(pending, this.#random.pick(this.#candidates), randomChoices(this.#random))
				: this.#named(name, pending, syncs);
		for (const write of writesOf(pending, outcome)) this.#persist(write);
		const able = fileSystems.filter((rules) => canLeave(pending, rules, outcome));
		this.#candidates = this.#candidates.filter((rules) => able.includes(rules));
		this.#dirty = new DirtyChanges();
		return { lost: this.#lostIn(pending, outcome), fileSystems: able.map(({ name }) => name) };
	}

	#named(name: PowerOutcome, pending: Pending, syncs: readonly Sync[]): DiskOutcome {
		return namedOutcome(name, pending, this.#dirty.lastWritten(syncs), this.#candidates);
	}

	#lostIn({ changes }: Pending, { kept }: DiskOutcome): PowerFailure['lost'] {
		const lost = changes.filter((change) => change.write !== undefined && !kept.has(change));
		const ageOf = ({ file, position }: UnsyncedChange): number => this.#counts.get(file)! - 1 - position;
		return new Map([...groupBy(lost, ({ file }) => file)].map(([file, writes]) => [file, writes.map(ageOf)]));
	}

	#add(file: string, write: DiskWrite | undefined, flush: FlushReason | undefined): void {
		const position = this.#counts.get(file) ?? 0;
		if (write !== undefined) this.#counts.set(file, position + 1);
		const record = recordOf({ write });
		const data = record !== undefined && 'at' in record ? record : undefined;
		this.#dirty.add({ number: this.next++, time: this.#options.now(), file, position, write, flush, data, keptBy: 0 });
	}

	#persistDurable(): void {
		const bits = this.#candidates.reduce((all, { bit }) => all | bit, 0);
		for (const write of this.#dirty.takeDurable(bits)) this.#persist(write);
	}
}
