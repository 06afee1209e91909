import { basename } from 'node:path';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { afterReplaced, replacedSize } from '../fast-path/detour-code.ts';
import type { Thread } from '../process/process.ts';
import { CodeMap } from './code-map.ts';
import { MemorySnapshot } from './memory-snapshot.ts';
import { pythonFrames } from './python-frames.ts';

const framesKept = 4;
/** Including those of libc and of wrappers. */
const nativeFramesMax = 48;

/**
 * The innermost frames of a thread that is stopped at a syscall, without those of libc and of the syscall wrappers of
 * Go, Rust and Python. It ends early at generated code, and at code without unwind information.
 *
 * @param machineRoot the machine's root, as `/proc/PID/maps` shows it
 */
export function stackOf(thread: Thread, machineRoot: string): readonly string[] {
	const frames: string[] = [];
	try {
		for (const frame of framesOf(thread, CodeMap.of(thread.process, machineRoot))) {
			if (frames.push(frame) === framesKept) break;
		}
	} catch {
		// The program's memory and files can contain anything. The frames so far are right.
	}
	return frames;
}

function* framesOf(thread: Thread, code: CodeMap): Iterable<string> {
	const memory = new MemorySnapshot(thread.tracee);
	yield* nativeFrames(thread, code, memory);
	const loaded = code.python(thread.process);
	if (loaded?.module.python === undefined) return;
	const { minor, address } = loaded.module.python;
	for (const frame of pythonFrames(memory, minor, loaded.bias + address, thread.tracee.get(registers.fsBase))) {
		const position = frame.instruction === undefined ? `:${frame.line}` : `+${frame.instruction}`;
		yield `${frame.function} ${basename(frame.file)}${position}`;
	}
}

/** Ends at the Python interpreter, whose own functions are the same for all callers. */
function* nativeFrames(thread: Thread, code: CodeMap, memory: MemorySnapshot): Iterable<string> {
	const { tracee, process } = thread;
	let [rip, rsp, rbp] = [addressAfterSyscall(thread), tracee.get(registers.rsp), tracee.get(registers.rbp)];
	for (let depth = 0; depth < nativeFramesMax && rip !== 0; depth++) {
		// A return address may be the first byte after its function.
		const loaded = code.moduleAt(process, rip - 1);
		if (loaded === undefined || loaded.module.python !== undefined) return;
		const { label, rule } = loaded.module.pointAt(rip - 1 - loaded.bias);
		if (label !== undefined) yield label;
		if (rule === undefined || (rule.register === 'rbp' && rbp === 0)) return;
		rsp = (rule.register === 'rbp' ? rbp : rsp) + rule.offset;
		rip = memory.pointer(rsp - 8);
		if (rule.savedRbp !== undefined) rbp = memory.pointer(rsp + rule.savedRbp);
	}
}

/** The thread may be in a detour of the fast path, which stands for a `syscall` of the program. */
export function addressAfterSyscall({ tracee, process }: Thread): number {
	const rip = tracee.get(registers.rip);
	for (const [site, detour] of process.sites) if (detour === rip - afterReplaced) return site + replacedSize;
	return rip;
}
