import { type ChangedTimes, type FileTimes, type ModifiedTime, timesOf, unchangedTimes } from './file-times.ts';

/** The device and inode that identify a file. */
export interface FileIdentity {
	readonly device: bigint;
	readonly inode: bigint;
}

/** What the kernel says about a file. */
export interface FileMetadata extends FileIdentity {
	/** Nanoseconds since 1970. */
	readonly modified: bigint;
	readonly isFolder: boolean;
}

/** What `stabilize` needs beside the numbers of a file. Times are in nanoseconds since 1970. */
export interface StatRules {
	readonly processStart: bigint;
	readonly machineStart: bigint;
	readonly systemDisk: bigint;
	readonly lastDisk: bigint;
}

/** A copy of the numbers of the files whose times no program has changed. It may forget any of them. */
export interface IdentityCache {
	add(real: FileIdentity, stable: FileIdentity): void;
	remove(real: FileIdentity): void;
}

/** Files that have changed later belong to a simulated machine. */
const processStart = BigInt(Math.floor(Date.now() - process.uptime() * 1000)) * 1_000_000n;
const systemDisk = 1n;
/** Files are numbered from here on, in the order in which programs first see them. */
const firstInode = 1_000_000_000n;

/** Node.js returns inode numbers as signed integers, and overlayfs sets the highest bit for the files of the host. */
export const identityKey = ({ device, inode }: FileIdentity): string => `${device} ${BigInt.asUintN(64, inode)}`;

/** Gives files the same device and inode numbers in every run, and timestamps from the node's clock. */
export class FileIdentities {
	/** By the numbers that the kernel has given them when the machine was last turned on. */
	#devices = new Map<bigint, bigint>();
	#lastDevice = 0n;
	/** The disks have the numbers from 1 to this one. */
	#lastDisk = 0n;
	readonly #inodes = new Map<string, bigint>();
	readonly #times = new Map<string, ChangedTimes>();
	readonly #start: bigint;
	readonly #cache: IdentityCache | undefined;

	/** @param start the time of all files that the machine has had from its beginning, in nanoseconds since 1970 */
	constructor(start: bigint, cache?: IdentityCache) {
		this.#start = start;
		this.#cache = cache;
	}

	get rules(): StatRules {
		return { processStart, machineStart: this.#start, systemDisk, lastDisk: this.#lastDisk };
	}

	/**
	 * Call it after each boot, because the kernel may have renumbered the devices.
	 *
	 * @param disks the device numbers of each persistent disk, in the same order each time
	 */
	turnedOn(disks: readonly (readonly bigint[])[]): void {
		this.#devices = new Map(disks.flatMap((devices, i) => devices.map((device) => [device, BigInt(i + 1)] as const)));
		this.#lastDisk = BigInt(disks.length);
		if (this.#lastDevice === 0n) this.#lastDevice = this.#lastDisk;
	}

	/** A program has changed the content of the file. */
	changed(file: FileIdentity, time: bigint): void {
		const times = this.#changedTimesOf(file);
		times.mtime = time;
		times.ctime = time;
	}

	setTimes(file: FileIdentity, times: Partial<FileTimes>): void {
		Object.assign(this.#changedTimesOf(file), times);
	}

	/** Undefined if no program has changed it. */
	modifiedTimeOf(file: FileIdentity): ModifiedTime | undefined {
		const { mtime, ctime = this.#start } = this.#times.get(this.#nameOf(file)) ?? {};
		if (mtime === undefined) return undefined;
		const isOfRun = mtime >= this.#start && mtime <= ctime;
		return { nanos: mtime, sinceStartMs: isOfRun ? Number(mtime - this.#start) / 1e6 : undefined };
	}

	hasChanged(file: FileIdentity): boolean {
		return this.#times.has(this.#nameOf(file));
	}

	/** Whether the file is on a disk, and no program has changed its content. */
	isUnchangedOnDisk(file: FileIdentity): boolean {
		return this.#deviceOf(file) <= this.#lastDisk && this.#times.get(this.#nameOf(file))?.mtime === undefined;
	}

	/** Returns the numbers that programs see instead of the kernel's. */
	identify(real: FileIdentity): FileIdentity {
		const name = this.#nameOf(real);
		const stable = { device: this.#deviceOf(real), inode: this.#inodeOf(name) };
		if (!this.#times.has(name)) this.#cache?.add(real, stable);
		return stable;
	}

	/**
	 * Returns what programs see of a file. Only the system's files keep their time, because a checkout or a copy changes the others.
	 *
	 * @param needsTime whether another file must keep its time too
	 */
	stabilize(real: FileMetadata, needsTime: () => boolean = () => false): FileIdentity & FileTimes {
		const { device, inode } = this.identify(real);
		const changed = this.#times.get(this.#nameOf(real));
		// The mtime of a host's folder changes with each file that anyone creates there, including Faultline's output.
		const isUnchanged = !real.isFolder && changed?.mtime === undefined && real.modified < processStart;
		const keepsTime = isUnchanged && (device === systemDisk || needsTime());
		return { device, inode, ...timesOf(changed, keepsTime ? real.modified : this.#start) };
	}

	#changedTimesOf(file: FileIdentity): ChangedTimes {
		const name = this.#nameOf(file);
		const known = this.#times.get(name);
		if (known !== undefined) return known;
		const times = unchangedTimes();
		this.#times.set(name, times);
		this.#cache?.remove(file);
		return times;
	}

	#nameOf(file: FileIdentity): string {
		return identityKey({ device: this.#deviceOf(file), inode: file.inode });
	}

	#deviceOf({ device }: FileIdentity): bigint {
		const known = this.#devices.get(device);
		if (known !== undefined) return known;
		this.#devices.set(device, ++this.#lastDevice);
		return this.#lastDevice;
	}

	#inodeOf(name: string): bigint {
		const known = this.#inodes.get(name);
		if (known !== undefined) return known;
		const inode = firstInode + BigInt(this.#inodes.size);
		this.#inodes.set(name, inode);
		return inode;
	}
}
