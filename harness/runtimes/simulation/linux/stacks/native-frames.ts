import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { afterReplaced, replacedSize } from '../fast-path/detour-code.ts';
import type { Thread } from '../process/process.ts';
import type { MemorySnapshot } from './memory-snapshot.ts';
import type { FrameRule } from './unwind-table.ts';

/** The registers of one frame. */
export interface NativeFrame {
	/** An address in the instruction that the frame executes. In a caller, that is the last byte of its call. */
	readonly pc: number;
	readonly rsp: number;
	readonly rbp: number;
}

/** Where a thread is stopped: in a syscall, or before any instruction. */
export type Position = 'syscall' | 'instruction';

export function innermostFrame(thread: Thread, position: Position): NativeFrame {
	const { tracee } = thread;
	const pc = position === 'syscall' ? addressAfterSyscall(thread) - 1 : tracee.get(registers.rip);
	return { pc, rsp: tracee.get(registers.rsp), rbp: tracee.get(registers.rbp) };
}

/** Returns undefined for the outermost frame, and for one without a rule. */
export function callerOf(
	{ rsp, rbp }: NativeFrame,
	rule: FrameRule | undefined,
	memory: MemorySnapshot,
): NativeFrame | undefined {
	if (rule === undefined || (rule.register === 'rbp' && rbp === 0)) return undefined;
	const base = (rule.register === 'rbp' ? rbp : rsp) + rule.offset;
	// A return address may be the first byte after its function.
	const pc = memory.pointer(base - 8) - 1;
	if (pc < 0) return undefined;
	return { pc, rsp: base, rbp: rule.savedRbp === undefined ? rbp : memory.pointer(base + rule.savedRbp) };
}

/** The thread may be in a detour of the fast path, which stands for a `syscall` of the program. */
function addressAfterSyscall({ tracee, process }: Thread): number {
	const rip = tracee.get(registers.rip);
	for (const [site, detour] of process.sites) if (detour === rip - afterReplaced) return site + replacedSize;
	return rip;
}
