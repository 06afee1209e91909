import { readFileSync } from 'node:fs';
import { offsets, sharedAddress } from '../../../shared/linux-abi/stubs/layout.generated.ts';
import type { CallSites } from '../fast-path/call-sites.ts';
import { detourAddresses, detoursSize } from '../fast-path/layout.ts';
import type { Thread } from '../process/process.ts';

/** A detour of the fast path replaces `syscall` or `rdtsc` and the next instruction: at most this many bytes. */
const detourReach = 9;
/** The bytes that are read from an address on. */
const lookahead = 4;
/** The number of lookups after which the mappings are read again. */
const lookupsPerRefresh = 64;

/** Whether the address is in Faultline's own code. A thread must not stall there, because that code has no locks. */
export const isInStub = (address: number): boolean =>
	(address >= sharedAddress && address < sharedAddress + offsets.end) ||
	detourAddresses.some((base) => address >= base && address < base + detoursSize);

/** Whether the code begins with `pushf` or `popf`. A single step over those leaks the trap flag to the program, which dies of `SIGTRAP`. */
export const movesFlags = (code: Uint8Array): boolean => ((code[code[0] === 0x66 ? 1 : 0] ?? 0) & 0xfe) === 0x9c;

/** The machine code around an address, as it is without the fast path. Decisions that use it are the same with and without that path. */
export class CodeWindow {
	readonly #bytes: Buffer;

	constructor({ tracee, process }: Thread, sites: CallSites, address: number) {
		this.#bytes = sites.readOriginal(tracee, process, address - detourReach, detourReach + lookahead);
	}

	/** Whether the fast path may execute a copy of this code elsewhere, or a restart of a syscall may execute it twice. */
	get isAtSyscall(): boolean {
		for (let at = -detourReach; at <= 0; at++) {
			if (this.#byte(at) === 0x0f && (this.#byte(at + 1) === 0x05 || this.#byte(at + 1) === 0x31)) return true;
		}
		return false;
	}

	/** Whether `rep movs` or `rep stos` is next or has just ended. The point at which a breakpoint interrupts those depends on the host. */
	get isAtStringInstruction(): boolean {
		return [-3, -2, 0].some((at) => {
			const opcode = this.#byte(at + ((this.#byte(at + 1) & 0xf0) === 0x40 ? 2 : 1));
			return (this.#byte(at) & 0xfe) === 0xf2 && opcode >= 0xa4 && opcode <= 0xaf;
		});
	}

	/** Whether a breakpoint here is hit equally often in every run. */
	get allowsBreakpoint(): boolean {
		return this.#bytes.length === detourReach + lookahead && !this.isAtSyscall && !this.isAtStringInstruction;
	}

	/** A step would hide the `SIGTRAP` of `int3`. */
	get allowsStep(): boolean {
		return this.allowsBreakpoint && this.#byte(0) !== 0xcc && !movesFlags(this.#bytes.subarray(detourReach));
	}

	/** Whether the next instruction has the prefix `lock`, or is `xchg` with memory. These take and release locks. */
	get isAtomic(): boolean {
		const at = (this.#byte(0) & 0xf0) === 0x40 ? 1 : 0;
		return this.#byte(0) === 0xf0 || ((this.#byte(at) & 0xfe) === 0x86 && this.#byte(at + 1) < 0xc0);
	}

	/** Whether the previous instruction looks like a `call`: `e8` with a distance, or `ff /2`. */
	get followsCall(): boolean {
		const isIndirect = (at: number): boolean => this.#byte(at) === 0xff && (this.#byte(at + 1) & 0x38) === 0x10;
		return this.#byte(-5) === 0xe8 || [-2, -3, -4, -6, -7].some(isIndirect);
	}

	#byte(offset: number): number {
		return this.#bytes[detourReach + offset] ?? 0;
	}
}

export interface AddressRange {
	readonly start: number;
	readonly end: number;
	/** Whether it is anonymous memory, into which a runtime has generated code. */
	readonly isGenerated: boolean;
}

/** The executable mappings of a process, without the stubs. */
export class CodeRanges {
	#ranges: readonly AddressRange[] = [];
	#lookups = 0;

	/** Returns them in ascending order. They may be outdated. */
	of(tid: number): readonly AddressRange[] {
		if (this.#lookups++ % lookupsPerRefresh === 0) {
			this.#ranges = [...readFileSync(`/proc/${tid}/maps`, 'latin1').matchAll(/^(\w+)-(\w+) r.x. \S+ \S+ (\d+)/gm)]
				.map(([, start, end, inode]) => ({
					start: Number(`0x${start}`),
					end: Number(`0x${end}`),
					isGenerated: inode === '0',
				}))
				.filter(({ start }) => !isInStub(start));
		}
		return this.#ranges;
	}
}
