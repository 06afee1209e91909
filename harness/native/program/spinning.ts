import type { ClockPage } from '../clock/clock-page.ts';
import { breakpoint } from '../inside/call-sites.ts';
import { isInAnswerCode } from '../inside/layout.ts';
import { pointers, registers, requests, stops, type Tracee } from '../tracee.ts';
import type { Thread } from './process.ts';
import type { ProgramState } from './program-state.ts';

const stepsMax = 2_000;
/** How long others run, in nanoseconds. */
const waits = { min: 100_000, max: 20_000_000 } as const;
/** The second byte of `syscall`, `rdtsc`, `cpuid` and `rdtscp`, which begin with 0x0f. */
const leavesLoop: ReadonlySet<number> = new Set([0x05, 0x31, 0xa2, 0x01]);

/** Bytes on the stack, and around each address in a register, in which a thread that computes has its variables. */
const stackSize = 2_048;
const objectSize = 256;

/** What the thread works with. It does not change while the thread only waits. */
function nearbyMemory(tracee: Tracee): Buffer {
	const parts = [Buffer.from(tracee.read(tracee.get(registers.rsp) - 128, stackSize))];
	for (const register of pointers) parts.push(Buffer.from(tracee.read(tracee.get(register), objectSize)));
	return Buffer.concat(parts);
}

/**
 * Whether a stopped thread waits for another one in a loop: then its registers and its memory repeat, and only another thread ends it.
 * Returns a signal instead if one has arrived.
 */
export function spins(tracee: Tracee, clock: ClockPage): boolean | number {
	const { now } = clock;
	tracee.load();
	let reference = tracee.save();
	let memory = nearbyMemory(tracee);
	for (let step = 1; step < stepsMax; step++) {
		if (isInAnswerCode(tracee.get(registers.rip))) return false;
		const code = tracee.read(tracee.get(registers.rip), 2);
		// A step would take the breakpoint of a patch for its own end.
		if (code[0] === breakpoint) return false;
		if (code[0] === 0x0f && leavesLoop.has(code[1] as number)) return false;
		tracee.resume(requests.singleStep, 0);
		const status = tracee.wait();
		if (status === undefined || (status & 0x7f) !== 0x7f) return false;
		if (status >> 8 !== stops.trap) return (status >> 8) & 0xff;
		tracee.load();
		// A thread that reads the clock waits for the time, which goes on.
		if (clock.now !== now) return false;
		const words = tracee.save();
		const isRepeated = words.every((word, i) => word === reference[i]);
		if (isRepeated && nearbyMemory(tracee).equals(memory)) return true;
		// The loop may begin later.
		if ((step & (step - 1)) !== 0) continue;
		reference = words;
		memory = nearbyMemory(tracee);
	}
	return false;
}

/**
 * Makes a thread that spins wait until another one has run: only that can end its loop. Some run often and do not end it, so the thread
 * waits longer each time.
 */
export function waitForOthers(program: ProgramState, thread: Thread): void {
	const { now, switches } = program;
	thread.spinsSince ??= now;
	const earliest = now + Math.min(waits.min + now - thread.spinsSince, waits.max);
	thread.waiting = {
		get until() {
			return program.switches === switches ? Number.POSITIVE_INFINITY : earliest;
		},
	};
	program.scheduler.makeWait(thread);
}
