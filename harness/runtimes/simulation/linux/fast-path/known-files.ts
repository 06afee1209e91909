import {
	capacities,
	knownFileBytes as entry,
	knownFilesBytes as table,
} from '../../../shared/linux-abi/stubs/layout.generated.ts';
import type { FileIdentity, IdentityCache, StatRules } from '../descriptors/file-identities.ts';

const slotMask = BigInt(capacities.knownFiles - 1);

/** Fills `struct knownFiles`, from which `fast-path.c` answers `stat`. A file replaces another one with the same slot. */
export class KnownFiles implements IdentityCache {
	#view: DataView | undefined;
	#boot = 0;

	constructor({ buffer, byteOffset, length }: Buffer) {
		this.#view = new DataView(buffer, byteOffset, length);
	}

	/** Forgets all files. Call it after each boot, because the kernel may have renumbered the devices. */
	turnedOn({ processStart, machineStart, systemDisk, lastDisk }: StatRules, hasOneUser: boolean): void {
		this.#view?.setBigInt64(table.processStart, processStart, true);
		this.#view?.setBigInt64(table.machineStart, machineStart, true);
		this.#set(table.boot, ++this.#boot);
		this.#set(table.systemDisk, systemDisk);
		this.#set(table.lastDisk, lastDisk);
		this.#set(table.hasOneUser, Number(hasOneUser));
	}

	add(real: FileIdentity, stable: FileIdentity): void {
		const at = slotOf(real);
		this.#view?.setBigUint64(at + entry.inode, real.inode, true);
		this.#set(at + entry.device, real.device);
		this.#set(at + entry.boot, this.#boot);
		this.#set(at + entry.stableDevice, stable.device);
		this.#set(at + entry.stableInode, stable.inode);
	}

	remove(real: FileIdentity): void {
		this.#set(slotOf(real) + entry.boot, 0);
	}

	/** The memory will belong to another machine. */
	dispose(): void {
		this.#view = undefined;
	}

	#set(at: number, value: number | bigint): void {
		this.#view?.setUint32(at, Number(value), true);
	}
}

function slotOf({ inode }: FileIdentity): number {
	return table.files + Number(inode & slotMask) * entry.size;
}
