import {
	bits,
	capacities,
	descriptorBytes,
	descriptorKinds,
	descriptorWords as field,
	offsets,
	sharedAddress,
	stateWords as state,
} from '../../../shared/linux-abi/stubs/layout.generated.ts';
import { TcpConnection } from '../../os/network/connection.ts';
import type { SharedConnections } from '../descriptors/descriptor-kinds.ts';
import type { SocketOpen } from '../descriptors/open-files.ts';
import type { Process, Thread } from '../process/process.ts';
import { CallSites } from './call-sites.ts';
import { KnownFiles } from './known-files.ts';
import { type ReplayTarget, replayLog } from './log.ts';
import { readerOf } from './loopback-pairs.ts';
import { type FastPathMapping, mapSharedFile, releaseMapping } from './shared-mapping.ts';

const descriptorsMax = capacities.descriptors;
const tableSize = descriptorsMax * field.count * 4;
const tableCount = Math.floor((offsets.knownFiles - offsets.tables) / tableSize);
const contentSize = offsets.tables - offsets.received;
/** More is read with a stop, which costs little in comparison. */
const sharedReadMax = 16_384;
const waitersMax = capacities.waiters;

/** Another descriptor of the same socket would not know what was read. With a small buffer, a read would have to send a window update. */
function isShareable({ socket, references, settings }: SocketOpen): boolean {
	return (
		socket instanceof TcpConnection &&
		references === 1 &&
		socket.isOpenForReading &&
		settings.receiveBuffer >= 2 * sharedReadMax
	);
}

/** The word with `room` and `isBlocking`. */
const roomOf = ({ socket, isNonblocking }: SocketOpen): number =>
	(socket as TcpConnection).room + (isNonblocking ? 0 : bits.isBlocking);

/**
 * Tells `fast-path.c` the result of the next `read`, `write` or `epoll_wait` on each descriptor. The stub logs what it handles, and `apply`
 * replays that log first thing at the next stop.
 *
 * The entries for sockets are valid until data may have arrived: `forget` invalidates them all.
 */
export class SharedState {
	readonly sites: CallSites;
	readonly knownFiles: KnownFiles;
	#mapping: FastPathMapping | undefined;
	#bytes: Buffer;
	#words: Uint32Array;
	#log: Buffer;
	#contentUsed = 0;
	#networkChanges = 0;
	#watchesFiles = false;
	#isDiskFull = false;
	#stopsAtDescriptors = false;
	readonly #users = new Set<SharedConnections>();
	readonly #freeTables = Array.from({ length: tableCount }, (_, i) => offsets.tables + i * tableSize);

	constructor(fd: number) {
		this.#mapping = mapSharedFile(fd);
		this.#bytes = this.#mapping.bytes;
		this.#words = new Uint32Array(this.#bytes.buffer, this.#bytes.byteOffset, offsets.end / 4);
		this.#log = this.#bytes.subarray(offsets.log, offsets.received);
		this.sites = new CallSites(this.#bytes.subarray(offsets.detours, offsets.end));
		this.knownFiles = new KnownFiles(this.#bytes.subarray(offsets.knownFiles, offsets.virtualClock));
		this.#set(state.generation, 1);
	}

	/** The place of a process's descriptors; 0 if there are too many processes. */
	takeTable(connections: SharedConnections): number {
		const table = this.#freeTables.pop() ?? 0;
		if (table === 0) return 0;
		this.#bytes.fill(0, table, table + tableSize);
		this.#users.add(connections);
		return table;
	}

	releaseTable({ table, connections }: Process): void {
		if (table === 0) return;
		this.#freeTables.push(table);
		this.#users.delete(connections);
	}

	/**
	 * @param stops how many calls the thread may make until it yields
	 * @param limit it goes on until this time of the clock
	 */
	begin({ process, clockReads }: Thread, stops: number, limit: number): void {
		const table = this.#stopsAtDescriptors ? 0 : process.table;
		this.#refresh(process);
		this.#set(state.budget, Math.max(0, stops - 1));
		this.#set(state.used, 0);
		this.#set(state.user, process.credentials.user.effective);
		this.#set(state.group, process.credentials.group.effective);
		this.#set(state.clockReads, Math.min(clockReads, 2 ** 30));
		this.#set(state.limit, limit);
		this.#set(state.limit + 1, limit / 2 ** 32);
		this.#set(state.table, table === 0 ? 0 : sharedAddress + table);
		this.#set(state.table + 1, table === 0 ? 0 : sharedAddress / 2 ** 32);
	}

	/** @param addresses of the words for whose change threads of the process wait */
	setWaiters(addresses: readonly number[]): void {
		this.#set(state.waiterCount, addresses.length > waitersMax ? -1 : addresses.length);
		if (addresses.length > waitersMax) return;
		for (const [i, address] of addresses.entries()) {
			this.#set(state.waiters + 2 * i, address);
			this.#set(state.waiters + 2 * i + 1, address / 2 ** 32);
		}
	}

	set locksAreAwaited(areAwaited: boolean) {
		this.#set(state.locksAreAwaited, Number(areAwaited));
	}

	/** The program uses inotify or FIFOs, so any syscall may make a descriptor ready. */
	get watchesFiles(): boolean {
		return this.#watchesFiles;
	}

	set watchesFiles(isWatching: boolean) {
		this.#watchesFiles = isWatching;
		this.#updateStopsAtFiles();
	}

	/** Only the tracer knows what fits on a full disk. */
	set isDiskFull(isFull: boolean) {
		this.#isDiskFull = isFull;
		this.#updateStopsAtFiles();
	}

	/** Whether the tracer must see each `open`, and each syscall on a descriptor. */
	set stopsAtDescriptors(stops: boolean) {
		this.#stopsAtDescriptors = stops;
		this.#updateStopsAtFiles();
	}

	#updateStopsAtFiles(): void {
		this.#set(state.stopsAtFiles, Number(this.#watchesFiles || this.#isDiskFull || this.#stopsAtDescriptors));
	}

	/** Replays the log. Returns how many syscalls the fast path has handled. */
	apply(program: ReplayTarget, thread: Thread): number {
		const { process } = thread;
		thread.clockReads = this.#get(state.clockReads);
		const used = this.#get(state.used);
		const end = this.#get(state.logged);
		if (end === 0) return used;
		this.#set(state.logged, 0);
		const readers = replayLog(program, process, this.#log, end);
		this.#set(state.unpolled, 0);
		this.#set(state.hasWritten, 0);
		// Their bytes were in the log, and other threads may wait for them.
		if (readers.some(({ available }) => available > 0)) this.networkChanged();
		return used;
	}

	/** The network may have changed, but nothing that the kernel serves. */
	networkChanged(): void {
		this.#networkChanges++;
		this.forget();
	}

	/** Changes whenever something that the kernel serves may have become ready. */
	get kernelGeneration(): number {
		return (this.generation - this.#networkChanges) >>> 0;
	}

	/** Something may have arrived, or become ready. What did not change is shared again when the process continues. */
	forget(): void {
		this.#set(state.generation, (this.generation + 1) >>> 0);
	}

	/** Changes whenever something may have arrived, or become ready. */
	get generation(): number {
		return this.#get(state.generation);
	}

	#refresh(process: Process): void {
		const { generation } = this;
		const { connections, table } = process;
		if (connections.generation === generation) return;
		connections.generation = generation;
		for (const [fd, { open, arrivals }] of connections.shared) {
			const entry = this.#entry(table, fd);
			const socket = open.socket as TcpConnection;
			const isSame =
				process.open.get(fd) === open &&
				isShareable(open) &&
				socket.arrivals === arrivals &&
				socket.available === this.#words[entry + field.size];
			if (isSame) {
				this.#words[entry + field.generation] = generation;
				this.#words[entry + field.roomAndBlocking] = roomOf(open);
				if (open.otherEnd !== undefined) this.#shareReader(process, entry, open);
			} else {
				connections.shared.delete(fd);
				if (process.open.get(fd) === open) this.share(process, fd, open);
			}
		}
	}

	/** What the descriptor is, until it is closed. */
	setKind({ table }: Process, fd: number, kind: number): void {
		if (table !== 0 && fd >= 0 && fd < descriptorsMax) this.#words[this.#entry(table, fd) + field.kind] = kind;
	}

	/** An `epoll_wait` without a timeout would return nothing. */
	setQuiet(process: Process, fd: number): void {
		if (process.table === 0 || fd >= descriptorsMax) return;
		const entry = this.#entry(process.table, fd);
		this.#words[entry + field.kind] = descriptorKinds.epoll;
		this.#words[entry + field.generation] = this.generation;
	}

	/** Gives the program what it can read from a connection, and tells it how much it can write. */
	share(process: Process, fd: number, open: SocketOpen): void {
		const { table, connections } = process;
		if (table === 0 || fd >= descriptorsMax || open.isDatagram) return;
		const entry = this.#entry(table, fd);
		const words = this.#words;
		words[entry + field.kind] = descriptorKinds.unsharedSocket;
		connections.shared.delete(fd);
		if (!isShareable(open)) return;
		const socket = open.socket as TcpConnection;
		const { available } = socket;
		if (available > sharedReadMax) return;
		if (available > contentSize - this.#contentUsed) this.#clearContent();
		connections.shared.set(fd, { open, arrivals: socket.arrivals });
		const at = this.#contentUsed;
		if (available > 0) socket.peek(this.#bytes.subarray(offsets.received + at, offsets.received + at + available));
		this.#contentUsed += available;
		words[entry + field.kind] = descriptorKinds.socket;
		words[entry + field.generation] = this.generation;
		words[entry + field.at] = at;
		words[entry + field.size] = available;
		words[entry + field.roomAndBlocking] = roomOf(open);
		this.#shareReader(process, entry, open);
	}

	#shareReader(process: Process, entry: number, open: SocketOpen): void {
		const reader = readerOf(process, open);
		const isKnown = reader !== undefined && Math.max(reader.fd, reader.epoll) < descriptorsMax;
		// A write to the own machine arrives at once, which only the tracer can arrange.
		const number = isKnown ? reader.fd + 1 : (open.socket as TcpConnection).isLocal ? -1 : 0;
		this.#bytes.writeInt16LE(number, entry * 4 + descriptorBytes.reader);
		if (!isKnown) return;
		const readerEntry = this.#entry(process.table, reader.fd);
		this.#bytes.writeUInt16LE(
			reader.epoll | (reader.reportsOutput ? bits.reportsOutput : 0),
			readerEntry * 4 + descriptorBytes.epoll,
		);
		reader.interest.data.copy(this.#bytes, readerEntry * 4 + descriptorBytes.data);
	}

	/** Invalidates all received bytes, so that the area can be reused. */
	#clearContent(): void {
		this.#contentUsed = 0;
		for (const { shared } of this.#users) shared.clear();
		this.forget();
	}

	dispose(): void {
		this.knownFiles.dispose();
		this.#bytes = Buffer.alloc(0);
		this.#log = this.#bytes;
		this.#words = new Uint32Array(0);
		if (this.#mapping !== undefined) releaseMapping(this.#mapping);
		this.#mapping = undefined;
	}

	#entry(table: number, fd: number): number {
		return table / 4 + fd * field.count;
	}

	#get(word: number): number {
		return this.#words[offsets.state / 4 + word]!;
	}

	#set(word: number, value: number): void {
		this.#words[offsets.state / 4 + word] = value;
	}
}
