import type { CapturedFrame, CapturedStack } from '../../../captured-stack.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { isInVirtualClock } from '../clock/clock-page.ts';
import type { Thread } from '../process/process.ts';
import { CodeMap, type LoadedModule } from './code-map.ts';
import { javaFrames } from './java-frames.ts';
import { MemorySnapshot } from './memory-snapshot.ts';
import { callerOf, innermostFrame, type NativeFrame, type Position } from './native-frames.ts';
import { nodeFrames } from './node-frames.ts';
import { originInPython, unreadLanguageOf } from './origins.ts';
import { isKnownPython, pythonFrames } from './python-frames.ts';
import type { FrameRule } from './unwind-table.ts';

const nativeFramesMax = 64;
const framesMax = 128;
/** A stack ends after this many frames that are known to be the program's own. */
const ownFramesMax = 6;
/** The functions that replace the vDSO use no stack. */
const leafRule: FrameRule = { register: 'rsp', offset: 8, savedRbp: undefined };
/** The callers of these loops only start a server. They have nothing to do with a request. */
const pythonLoop = /^(serve_forever|run_forever) |^run .*\/asyncio\/runners\.py$/;

/** A stopped thread, and what its stack has shown to be missing. */
interface Walk {
	readonly thread: Thread;
	readonly position: Position;
	readonly code: CodeMap;
	readonly memory: MemorySnapshot;
	readonly gaps: Set<string>;
}

/**
 * The stack of a stopped thread, with functions and lines as far as its memory has them. It changes nothing in the program.
 *
 * @param machineRoot the machine's root, as `/proc/PID/maps` shows it
 */
export function captureStack(thread: Thread, machineRoot: string, position: Position): CapturedStack {
	const { process, tracee } = thread;
	const code = CodeMap.of(process, machineRoot);
	const memory = new MemorySnapshot(tracee);
	const gaps = new Set<string>();
	const frames: CapturedFrame[] = [];
	try {
		let ownFrames = 0;
		for (const frame of framesOf({ thread, position, code, memory, gaps })) {
			if (frame.file !== undefined && frame.origin === undefined) ownFrames++;
			const onHost = frame.file === undefined ? frame : { ...frame, file: process.hostPathOf(frame.file) };
			if (frames.push(onHost) === framesMax || ownFrames === ownFramesMax) break;
		}
	} catch {
		// The program's memory and files can contain anything. The frames so far are right.
	}
	return { frames, gaps: [...gaps], root: process.root };
}

function* framesOf(walk: Walk): Iterable<CapturedFrame> {
	const { thread, position, code, memory, gaps } = walk;
	const first = innermostFrame(thread, position);
	const last = yield* compiledFrames(walk, first);
	const [python, node, java] = (['python', 'node', 'java'] as const).map((name) => code.runtime(thread.process, name));
	if (python !== undefined) yield* interpretedFrames(walk, python);
	const isInCall = position === 'syscall';
	if (node !== undefined) yield* nodeFrames({ memory, node, root: thread.process.root, gaps, isInCall }, last);
	if (java !== undefined && last !== undefined) {
		const bytecode = last === first ? thread.tracee.get(registers.r13) : undefined;
		yield* javaFrames({ memory, java, gaps, isInCall, bytecode }, last);
	}
}

/** Returns the first frame in generated code, or in other code that cannot be unwound. */
function* compiledFrames(walk: Walk, first: NativeFrame): Generator<CapturedFrame, NativeFrame | undefined> {
	const { thread, code, memory, gaps } = walk;
	let frame = isInVirtualClock(first.pc) ? callerOf(first, leafRule, memory) : first;
	for (let depth = 0; frame !== undefined && depth < nativeFramesMax; depth++) {
		const loaded = code.moduleAt(thread.process, frame.pc);
		if (loaded === undefined) return frame;
		const { module, bias, file } = loaded;
		if (module.python !== undefined && isKnownPython(module.python.minor)) return undefined;
		const language = unreadLanguageOf(module.name);
		if (language !== undefined) {
			gaps.add(`Faultline cannot read the stacks of ${language}.`);
			return undefined;
		}
		const go = module.go?.pointAt(frame.pc - bias, memory, bias);
		const { rule } = go ?? module.pointAt(frame.pc - bias);
		if (go === undefined) yield { code: { file, address: frame.pc - bias } };
		else yield* go.frames.map((one) => ({ ...one, code: { file } }));
		if (rule === undefined) return frame;
		frame = callerOf(frame, rule, memory);
	}
	return undefined;
}

function* interpretedFrames({ thread, memory }: Walk, { module, bias }: LoadedModule): Iterable<CapturedFrame> {
	const { minor, address } = module.python!;
	const threadId = thread.tracee.get(registers.fsBase);
	for (const { function: name, file, line } of pythonFrames(memory, minor, bias + address, threadId)) {
		const origin = originInPython(file);
		if (origin !== undefined && pythonLoop.test(`${name} ${file}`)) return;
		yield { function: name, file, ...(line !== undefined && line > 0 && { line }), ...(origin && { origin }) };
	}
}
