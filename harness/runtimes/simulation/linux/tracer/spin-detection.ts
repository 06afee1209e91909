import { PTRACE_SINGLESTEP } from '../../../shared/linux-abi/ptrace.ts';
import {
	breakpointInstruction,
	cpuidInstruction,
	rdtscInstruction,
	rdtscpInstruction,
	syscallInstruction,
} from '../../../shared/linux-abi/stubs/code.generated.ts';
import { startsWith } from '../../../shared/linux-abi/stubs/stub.ts';
import { pointers, registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { workWeights } from '../../engine/work.ts';
import { isInFastPath } from '../fast-path/layout.ts';
import { stops, type Tracee } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import { chargeWhileSpinning } from '../program/cpu-time.ts';
import type { ProgramState } from '../program/program-state.ts';
import { movesFlags } from '../stalls/program-code.ts';
import { SpinLoop } from './spin-loop.ts';

/** How long others run, in nanoseconds. */
const waits = { min: 100_000, max: 20_000_000 } as const;
/** As long as the longest stall of another thread. */
const pauseNanos = 100_000_000;
/** The first two bytes of instructions that a pure spin loop does not contain. */
const leavesLoop: readonly Buffer[] = [syscallInstruction, rdtscInstruction, cpuidInstruction, rdtscpInstruction].map(
	({ bytes }) => bytes.subarray(0, 2),
);

/** Bytes on the stack, and around each address in a register, in which a thread that computes has its variables. */
const stackSize = 2_048;
const objectSize = 256;

/** Gets each step of a thread. */
export interface LoopDetector {
	readonly stepsMax: number;
	/** Returns how many steps ago the thread was in this state; undefined if it was not. */
	period(step: number): number | undefined;
}

const stackOf = (tracee: Tracee): Buffer => Buffer.from(tracee.read(tracee.get(registers.rsp) - 128, stackSize));

/** What the thread works with. It does not change while the thread only waits. */
function nearbyMemory(tracee: Tracee): Buffer {
	const objects = pointers.map((register) => Buffer.from(tracee.read(tracee.get(register), objectSize)));
	return Buffer.concat([stackOf(tracee), ...objects]);
}

/** Registers, stack and nearby memory repeat. If the thread is not yet in its loop, the next alarm finds it. */
export function sameState(tracee: Tracee): LoopDetector {
	let first: { readonly words: Uint32Array; readonly memory: Buffer } | undefined;
	return {
		stepsMax: 1_000,
		period(step) {
			const words = tracee.save();
			const isSame = first?.words.every((word, i) => word === words[i]);
			if (isSame && first?.memory.equals(nearbyMemory(tracee))) return step;
			first ??= { words, memory: nearbyMemory(tracee) };
			return undefined;
		},
	};
}

/** Registers and stack repeat. An interpreter such as Java's counts the turns of a loop in other memory, and its turns are long. */
export function sameStack(tracee: Tracee): LoopDetector {
	const seen = new Map<string, { readonly stack: Buffer | undefined; readonly step: number }>();
	return {
		stepsMax: 20_000,
		period(step) {
			const words = tracee.save().join();
			const before = seen.get(words);
			const stack = before === undefined ? undefined : stackOf(tracee);
			if (stack !== undefined && before?.stack?.equals(stack)) return step - before.step;
			seen.set(words, { stack, step });
			return undefined;
		},
	};
}

/**
 * Returns the loop in which a stopped thread waits for another one, if it does. Returns a signal instead if one has arrived, and `SIGTRAP`
 * at a hardware breakpoint.
 */
export function spins(
	{ clock, stalls }: ProgramState,
	thread: Thread,
	detector: LoopDetector,
): SpinLoop | number | undefined {
	const { tracee } = thread;
	const { now } = clock;
	let loop: SpinLoop | undefined;
	for (let step = 0; loop !== undefined || step < detector.stepsMax; step++) {
		tracee.load();
		// A thread that reads the clock waits for the time, which goes on.
		if (clock.now !== now) return undefined;
		const period = loop === undefined ? detector.period(step) : undefined;
		if (period !== undefined) loop = new SpinLoop(tracee, period);
		if (loop?.isAtPause()) return loop;
		if (isInFastPath(tracee.get(registers.rip))) return undefined;
		const code = tracee.read(tracee.get(registers.rip), 2);
		// A step would take the breakpoint of a patch for its own end.
		if (startsWith(code, breakpointInstruction) || movesFlags(code)) return undefined;
		if (leavesLoop.some((start) => start.equals(code))) return undefined;
		tracee.resume(PTRACE_SINGLESTEP, 0);
		const status = tracee.wait();
		if (status === undefined || (status & 0x7f) !== 0x7f) return undefined;
		if (status >> 8 !== stops.trap || stalls?.isHit(thread)) return (status >> 8) & 0xff;
	}
	return undefined;
}

/**
 * Makes a thread that spins wait until another one has run: only that can end its loop. Some run often and do not end it, so the thread
 * waits longer each time. To find the loop again costs much, so the thread also waits for a change of the loop's memory. That wait is
 * limited, because instructions such as `rep cmps` have operands that `SpinLoop` does not know.
 */
export function waitForOthers(program: ProgramState, thread: Thread, loop: SpinLoop): void {
	const { now, switches } = program;
	program.machine.work += workWeights.spin;
	thread.spinsSince ??= now;
	const earliest = now + Math.min(waits.min + now - thread.spinsSince, waits.max);
	const latest = now + Math.max(now - thread.spinsSince, pauseNanos);
	const hasChanged = loop.watchMemory();
	thread.waiting = {
		get until() {
			if (program.switches === switches) return Number.POSITIVE_INFINITY;
			return hasChanged() ? earliest : latest;
		},
	};
	program.scheduler.makeWait(thread);
	chargeWhileSpinning(program, thread);
}

/** The same for a thread that perhaps only computes: it continues also if no other one runs. */
export function pauseForOthers(program: ProgramState, thread: Thread): void {
	thread.waiting = { until: program.now + pauseNanos };
	program.scheduler.makeWait(thread);
}
