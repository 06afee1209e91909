import { basename } from 'node:path';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Thread } from '../process/process.ts';
import { CodeMap } from './code-map.ts';
import { MemorySnapshot } from './memory-snapshot.ts';
import { callerOf, innermostFrame, type NativeFrame } from './native-frames.ts';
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
	const loaded = code.runtime(thread.process, 'python');
	if (loaded?.module.python === undefined) return;
	const { minor, address } = loaded.module.python;
	for (const frame of pythonFrames(memory, minor, loaded.bias + address, thread.tracee.get(registers.fsBase))) {
		const line = frame.line === undefined ? '' : `:${frame.line}`;
		const position = frame.instruction === undefined ? line : `+${frame.instruction}`;
		yield `${frame.function} ${basename(frame.file)}${position}`;
	}
}

/** Ends at the Python interpreter, whose own functions are the same for all callers. */
function* nativeFrames(thread: Thread, code: CodeMap, memory: MemorySnapshot): Iterable<string> {
	let frame: NativeFrame | undefined = innermostFrame(thread, 'syscall');
	for (let depth = 0; frame !== undefined && depth < nativeFramesMax; depth++) {
		const loaded = code.moduleAt(thread.process, frame.pc);
		if (loaded === undefined || loaded.module.python !== undefined) return;
		const { label, rule } = loaded.module.pointAt(frame.pc - loaded.bias);
		if (label !== undefined) yield label;
		frame = callerOf(frame, rule, memory);
	}
}
