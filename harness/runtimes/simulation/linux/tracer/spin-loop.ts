import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { nextMemoryOperand } from '../instructions/memory-operand.ts';
import type { Tracee } from '../kernel/tracee.ts';

/** The bytes that are compared at each operand. */
const operandSize = 16;

interface State {
	readonly rsp: number;
	readonly rip: number;
	/** All registers. */
	readonly text: string;
}

/** The outermost stack frame comes first, where the thread holds the fewest locks. */
function isBefore(one: State, other: State): boolean {
	if (one.rsp !== other.rsp) return one.rsp > other.rsp;
	return one.rip === other.rip ? one.text < other.text : one.rip < other.rip;
}

/**
 * Follows a thread through a loop in which its registers repeat. The watchdog stopped it at a moment that depends on the host. The run is still
 * deterministic if the loop changes no memory, and if the thread always pauses at the same instruction.
 */
export class SpinLoop {
	readonly #tracee: Tracee;
	readonly #period: number;
	/** The memory that the loop uses, with its content at the start of the second iteration. */
	readonly #operands = new Map<number, Buffer | undefined>();
	#steps = 0;
	#pause: State | undefined;
	/** Whether the thread's state is the same after any number of iterations. Known once `isAtPause` has returned true. */
	isDeterministic = false;

	/** @param period the number of instructions after which the registers repeat */
	constructor(tracee: Tracee, period: number) {
		this.#tracee = tracee;
		this.#period = period;
	}

	/** Call it before each instruction. The first iteration finds the operands, the second shows if they change, and the third has the pause. */
	isAtPause(): boolean {
		const iteration = this.#steps++ / this.#period;
		if (iteration < 1) this.#observe();
		if (iteration === 1) for (const address of this.#operands.keys()) this.#operands.set(address, this.#read(address));
		if (iteration === 2) this.isDeterministic = [...this.#operands].every(([at, old]) => old?.equals(this.#read(at)));
		if (iteration === 3) this.isDeterministic = false;
		return iteration >= 3 || (iteration >= 2 && this.#matchesPause());
	}

	/** Returns a function that tells whether the memory that the loop uses has changed since this call. */
	watchMemory(): () => boolean {
		const before = [...this.#operands.keys()].map((address) => ({ address, content: this.#read(address) }));
		return () => before.some(({ address, content }) => !content.equals(this.#read(address)));
	}

	#observe(): void {
		const state = this.#state();
		if (this.#pause === undefined || isBefore(state, this.#pause)) this.#pause = state;
		const address = nextMemoryOperand(this.#tracee);
		if (address !== undefined) this.#operands.set(address, undefined);
	}

	/** A loop that counts may have its counter in a register, so only the place has to match. */
	#matchesPause(): boolean {
		const { rsp, rip, text } = this.#state();
		return this.isDeterministic ? text === this.#pause?.text : rsp === this.#pause?.rsp && rip === this.#pause.rip;
	}

	#state(): State {
		const tracee = this.#tracee;
		return { rsp: tracee.get(registers.rsp), rip: tracee.get(registers.rip), text: tracee.save().join() };
	}

	#read(address: number): Buffer {
		return Buffer.from(this.#tracee.read(address, operandSize));
	}
}
