import type { CapturedFrame, CapturedStack } from '../../../captured-stack.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import type { Thread } from '../process/process.ts';
import { CodeMap } from './code-map.ts';
import { MemorySnapshot } from './memory-snapshot.ts';
import { pythonFrames } from './python-frames.ts';

/** Where a thread is stopped: in a syscall, before any instruction, or in the code that replaces the vDSO's clock. */
export type Position = 'syscall' | 'instruction' | 'clock';

/**
 * The stack of a stopped thread, with functions and lines as far as its memory has them.
 *
 * @param machineRoot the machine's root, as `/proc/PID/maps` shows it
 */
export function captureStack(thread: Thread, machineRoot: string, _position: Position): CapturedStack {
	const frames: CapturedFrame[] = [];
	try {
		const code = CodeMap.of(thread.process, machineRoot);
		code.moduleAt(thread.process, thread.tracee.get(registers.rip));
		const loaded = code.python(thread.process);
		if (loaded?.module.python === undefined) return { frames };
		const { minor, address } = loaded.module.python;
		const memory = new MemorySnapshot(thread.tracee);
		for (const frame of pythonFrames(memory, minor, loaded.bias + address, thread.tracee.get(registers.fsBase))) {
			const { file, line } = frame;
			const origin = /\/(site|dist)-packages\//.test(file)
				? 'dependency'
				: /\/lib(64)?\/python3\.\d+\/|^<frozen /.test(file)
					? 'runtime'
					: undefined;
			frames.push({ function: frame.function, file, ...(line !== undefined && { line }), ...(origin && { origin }) });
		}
	} catch {
		// The program's memory and files can contain anything. The frames so far are right.
	}
	return { frames };
}
