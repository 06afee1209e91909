import { breakpointInstruction } from '../../../shared/linux-abi/stubs/code.generated.ts';
import { jump, jumpSize } from '../../../shared/linux-abi/stubs/jumps.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Tracee } from '../kernel/tracee.ts';
import type { Process } from '../process/process.ts';
import { afterReplaced, detourFor, type Replaced, replacedSize } from './detour-code.ts';
import { detourAddresses, detoursSize } from './layout.ts';

const jumpMax = 2 ** 31 - detoursSize;

/** A breakpoint: its place is the byte after the replaced instruction. */
const breakpoint = breakpointInstruction.bytes[0]!;
const granule = 16;
const block = 0x1_0000;
/** The replaced instruction, and the longest that may follow it. */
const codeSize = 9;
/** The loader executes `rdtsc` once at each of many sites. Sampling finds the sites that are worth a patch. */
const readingsPerPatch = 32;

interface Detour {
	/** In the program's memory. */
	readonly address: number;
	/** The first 8 bytes of the patched place. */
	readonly patch: bigint;
}

/**
 * Replaces `syscall` and `rdtsc` instructions of programs by jumps to machine code that answers them (`fast-path.c`), and otherwise executes
 * the instruction.
 *
 * A thread may still return to the instruction after the old `syscall`, from a signal handler for example. So the jump's distance is
 * chosen such that a breakpoint is there, and `recover` sends the thread to the right place.
 */
export class CallSites {
	readonly #detours: Buffer;
	readonly #bySite = new Map<string, Detour | undefined>();
	/** The bytes that each detour's jump has overwritten, by the detour's address. */
	readonly #originals = new Map<number, Buffer>();
	readonly #taken = new Set<number>();
	#readings = 0;

	/** @param detours the memory for machine code */
	constructor(detours: Buffer) {
		this.#detours = detours;
	}

	/** Patches the place of the thread's current syscall, if that is possible and not done yet. */
	patchSyscall(tracee: Tracee, process: Process): void {
		this.#patch('syscall', tracee, process);
	}

	/** Does the same for the `rdtsc` that the tracer has just emulated. */
	patchRdtsc(tracee: Tracee, process: Process): void {
		if (++this.#readings % readingsPerPatch === 0) this.#patch('rdtsc', tracee, process);
	}

	#patch(replaced: Replaced, tracee: Tracee, process: Process): void {
		const site = tracee.get(registers.rip) - replacedSize;
		if (process.sites.has(site) || detourAddresses.some((base) => site >= base && site < base + detoursSize)) return;
		const code = Buffer.from(tracee.read(site, codeSize));
		const key = `${site} ${code.toString('hex')}`;
		if (!this.#bySite.has(key)) this.#bySite.set(key, this.#makeDetour(replaced, site, code));
		const detour = this.#bySite.get(key);
		process.sites.set(site, detour?.address);
		if (detour === undefined) return;
		tracee.poke(site, detour.patch);
		tracee.set(registers.rip, detour.address + afterReplaced);
		tracee.store();
	}

	/** Redirects a thread that has returned into a patched site. Returns false if the trap had another cause. */
	recover(tracee: Tracee, process: Process): boolean {
		tracee.load();
		const detour = process.sites.get(tracee.get(registers.rip) - replacedSize - 1);
		if (detour === undefined) return false;
		tracee.set(registers.rip, detour + afterReplaced);
		tracee.store();
		return true;
	}

	/** Returns a copy of the program's code without the patches. */
	readOriginal(tracee: Tracee, process: Process, from: number, length: number): Buffer {
		const code = Buffer.from(tracee.read(from, length));
		for (let at = 1 - jumpSize; at < code.length; at++) {
			const detour = process.sites.get(from + at);
			if (detour !== undefined) this.#originals.get(detour)!.copy(code, Math.max(0, at), Math.max(0, -at));
		}
		return code;
	}

	#makeDetour(replaced: Replaced, site: number, code: Buffer): Detour | undefined {
		const base = detourAddresses.find((address) => Math.abs(address - site) < jumpMax);
		const assemble = code.length < codeSize ? undefined : detourFor(replaced, site, code);
		if (base === undefined || assemble === undefined) return undefined;
		const address = this.#findRoom(site, base);
		if (address === undefined) return undefined;
		assemble(address).copy(this.#detours, address - base);
		this.#originals.set(address, code.subarray(0, jumpSize));
		return { address, patch: Buffer.concat([jump(site, address), code.subarray(jumpSize)]).readBigInt64LE(0) };
	}

	/** The second byte of the distance must be the breakpoint. */
	#findRoom(site: number, base: number): number | undefined {
		const first = (site + jumpSize + breakpoint * 256) % block;
		for (let at = base + ((first - (base % block) + block) % block); at < base + detoursSize - 256; at += block) {
			for (let address = Math.ceil(at / granule) * granule; address + 3 * granule <= at + 256; address += granule) {
				// All areas show the same memory.
				const granules = [0, 1, 2].map((i) => (address - base) / granule + i);
				if (granules.some((one) => this.#taken.has(one))) continue;
				for (const one of granules) this.#taken.add(one);
				return address;
			}
		}
		return undefined;
	}
}
