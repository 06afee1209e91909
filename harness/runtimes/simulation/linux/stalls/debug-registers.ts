import { ptrace } from '../../../shared/linux-abi/libc.ts';
import { PTRACE_PEEKUSER, PTRACE_POKEUSER, PTRACE_SINGLESTEP } from '../../../shared/linux-abi/ptrace.ts';
import { debugRegistersOffset } from '../../../shared/linux-abi/x86-64/ptrace.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Tracee } from '../kernel/tracee.ts';

/** DR0 to DR3 hold one address each. */
export const slots: readonly number[] = [0, 1, 2, 3];
/** DR6 says which slot has stopped the thread, and DR7 enables the slots. */
const status = 6;
const control = 7;
const enableBit = (slot: number): number => 1 << (2 * slot);
const conditions = { execute: 0, write: 1 } as const;

export interface Breakpoint {
	/** `execute` stops before the instruction at the address. `write` stops after an instruction that writes to it. */
	readonly on: keyof typeof conditions;
	readonly address: number;
	/** How many more hits it takes until the breakpoint counts as reached. */
	hitsLeft: number;
}

/**
 * The hardware breakpoints of one thread. They change no memory, so an outdated address does no harm. A new thread has none, and `execve`
 * clears them. Source: Intel's Software Developer's Manual, volume 3, chapter 19.2.
 */
export class DebugRegisters {
	readonly breakpoints: (Breakpoint | undefined)[] = slots.map(() => undefined);
	readonly #tracee: Tracee;
	readonly #addresses = slots.map(() => 0);
	#control = 0;

	constructor(tracee: Tracee) {
		this.#tracee = tracee;
	}

	/** Writes the changes of `breakpoints` to the stopped thread. Returns whether the kernel has accepted them. */
	store(): boolean {
		let bits = 0;
		let isAccepted = true;
		for (const slot of slots) {
			const breakpoint = this.breakpoints[slot];
			if (breakpoint === undefined) continue;
			bits |= enableBit(slot) | (conditions[breakpoint.on] << (16 + 4 * slot));
			if (breakpoint.address !== this.#addresses[slot]) isAccepted &&= this.#write(slot, breakpoint.address);
			this.#addresses[slot] = breakpoint.address;
		}
		if (bits !== this.#control) isAccepted &&= this.#write(control, bits);
		this.#control = bits;
		return isAccepted;
	}

	clear(): void {
		this.breakpoints.fill(undefined);
		this.store();
	}

	/** Returns the slots that have caused the thread's `SIGTRAP`. */
	hitSlots(): readonly number[] {
		if (this.#control === 0) return [];
		const bits = Number(ptrace(PTRACE_PEEKUSER, this.#tracee.tid, debugRegistersOffset + 8 * status, 0));
		return slots.filter((slot) => (bits & (1 << slot)) !== 0 && this.breakpoints[slot] !== undefined);
	}

	/** The same, and resets the status. The `SIGTRAP` of an `int3` would leave it unchanged. */
	takeHitSlots(): readonly number[] {
		const hits = this.hitSlots();
		if (hits.length > 0) this.#write(status, 0);
		return hits;
	}

	#write(register: number, value: number): boolean {
		return ptrace(PTRACE_POKEUSER, this.#tracee.tid, debugRegistersOffset + 8 * register, value) === 0;
	}
}

/**
 * Whether hardware breakpoints stop a thread. Some sandboxes reject them, and some hypervisors accept and ignore them. In that case the
 * thread executes one instruction.
 *
 * @param tracee stopped at the first instruction of its program
 */
export function probeDebugRegisters(tracee: Tracee): boolean {
	const probe = new DebugRegisters(tracee);
	tracee.load();
	probe.breakpoints.fill({ on: 'execute', address: tracee.get(registers.rip), hitsLeft: 1 });
	const hasStopped = probe.store() && tracee.resume(PTRACE_SINGLESTEP, 0) && tracee.wait() !== undefined;
	const works = hasStopped && probe.takeHitSlots().length === slots.length;
	probe.clear();
	return works;
}
