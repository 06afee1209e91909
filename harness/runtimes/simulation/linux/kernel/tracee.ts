import { linux } from '../../../shared/linux-abi/errno.ts';
import {
	errno,
	ptrace,
	readRemote,
	registerMemory,
	registersSize,
	status,
	transfer,
	transferSize,
	vectors,
	waitpid,
	writeRemote,
} from '../../../shared/linux-abi/libc.ts';
import { __WALL } from '../../../shared/linux-abi/process.ts';
import {
	PTRACE_CONT,
	PTRACE_GETEVENTMSG,
	PTRACE_POKEDATA,
	PTRACE_SINGLESTEP,
	PTRACE_SYSCALL,
} from '../../../shared/linux-abi/ptrace.ts';
import { PTRACE_GETREGS, PTRACE_SETREGS } from '../../../shared/linux-abi/x86-64/ptrace.ts';
import { argumentRegisters, registers } from '../../../shared/linux-abi/x86-64/registers.ts';

/** What `waitpid` reports, without the signal's last byte. */
export const stops = { trap: 5, fork: 0x105, execute: 0x405 } as const;

const high = 2 ** 32;
let stopCount = 0;

/** The number of ptrace stops that this thread has waited for. Unlike CPU time, it hardly depends on the host. */
export function countStops(): number {
	return stopCount;
}

function setVector(index: number, value: number): void {
	vectors.words[index * 2] = value;
	vectors.words[index * 2 + 1] = value / high;
}

/** A thread under `ptrace`. */
export class Tracee {
	/** It changes when another thread than the first one calls `execve`. */
	tid: number;
	/** The registers at the last stop. */
	readonly #words = new Uint32Array(registersSize / 4);

	/** The address of the last transfer that failed; -1 for none. See `tracer/bad-addresses.ts`. */
	unreadable = -1;
	unwritable = -1;

	constructor(tid: number) {
		this.tid = tid;
	}

	resume(request: number, signal: number): boolean {
		return ptrace(request, this.tid, 0, signal) === 0;
	}

	/** Waits in the kernel until the thread stops or ends: this thread of Node.js does nothing else meanwhile. */
	wait(options = 0): number | undefined {
		const result = waitpid(this.tid, status.address, __WALL | options);
		if (result > 0) stopCount++;
		if (result > 0) return status.bytes.readInt32LE(0);
		if (result === 0 || errno() !== linux.EINTR) return undefined;
		return this.wait(options);
	}

	load(): void {
		ptrace(PTRACE_GETREGS, this.tid, 0, registerMemory.address);
		this.#words.set(registerMemory.words);
	}

	store(): void {
		registerMemory.words.set(this.#words);
		ptrace(PTRACE_SETREGS, this.tid, 0, registerMemory.address);
	}

	save(): Uint32Array {
		return this.#words.slice();
	}

	restore(words: Uint32Array): void {
		this.#words.set(words);
	}

	get(register: number): number {
		return this.#words[register * 2 + 1]! * high + this.#words[register * 2]!;
	}

	/** Also for negative numbers. */
	set(register: number, value: number): void {
		this.#words[register * 2] = value;
		this.#words[register * 2 + 1] = Math.floor(value / high);
	}

	low(register: number): number {
		return this.#words[register * 2]! | 0;
	}

	/** An argument of the syscall, as an address or a size. */
	arg(index: number): number {
		return this.get(argumentRegisters[index] as number);
	}

	/** An argument that is an `int`. */
	int(index: number): number {
		return this.low(argumentRegisters[index] as number);
	}

	/** The result of the syscall that has just ended; a negative errno if it failed. */
	get result(): number {
		const isNegative = this.#words[registers.rax * 2 + 1] === 0xffffffff;
		return isNegative ? this.low(registers.rax) : this.get(registers.rax);
	}

	/**
	 * Restores the number and the arguments of the syscall.
	 *
	 * @param words registers that `save` has returned
	 */
	restoreCall(words: Uint32Array): void {
		for (const register of [registers.originalRax, ...argumentRegisters]) {
			for (const i of [register * 2, register * 2 + 1]) this.#words[i] = words[i]!;
		}
	}

	setArg(index: number, value: number): void {
		this.set(argumentRegisters[index] as number, value);
	}

	/** Valid until the next transfer. Shorter where the program has no memory. */
	read(at: number, length: number): Buffer {
		const size = Math.min(length, transferSize);
		setVector(0, transfer.address);
		setVector(1, size);
		setVector(2, at);
		setVector(3, size);
		const count = readRemote(this.tid, vectors.address, 1, vectors.address + 16, 1, 0);
		if (count < 0) this.unreadable = at;
		return transfer.bytes.subarray(0, Math.max(0, count));
	}

	write(at: number, bytes: Uint8Array): boolean {
		for (let done = 0; done < bytes.length; done += transferSize) {
			const part = bytes.subarray(done, done + transferSize);
			transfer.bytes.set(part);
			if (!this.writeTransfer(at + done, part.length)) return false;
		}
		return true;
	}

	/** Writes the first bytes of `transfer`. */
	writeTransfer(at: number, size: number): boolean {
		setVector(0, transfer.address);
		setVector(1, size);
		setVector(2, at);
		setVector(3, size);
		const isWritten = writeRemote(this.tid, vectors.address, 1, vectors.address + 16, 1, 0) === size;
		if (!isWritten) this.unwritable = at;
		return isWritten;
	}

	/** Writes 8 bytes, also where the program itself cannot write. */
	poke(at: number, value: bigint): void {
		ptrace(PTRACE_POKEDATA, this.tid, at, value);
	}

	readText(at: number): string {
		// A page at a time, because the next one may not exist.
		let text = Buffer.alloc(0);
		for (;;) {
			const from = at + text.length;
			const part = this.read(from, 4096 - (from % 4096));
			const end = part.indexOf(0);
			text = Buffer.concat([text, part.subarray(0, end === -1 ? part.length : end)]);
			if (end !== -1 || part.length === 0) return text.toString();
		}
	}

	readNumber(at: number): number {
		const bytes = this.read(at, 8);
		return bytes.length < 8 ? 0 : Number(bytes.readBigInt64LE(0));
	}

	readU32(at: number): number | undefined {
		const bytes = this.read(at, 4);
		return bytes.length < 4 ? undefined : bytes.readUInt32LE(0);
	}

	writeNumbers(at: number, ...values: readonly number[]): boolean {
		for (let i = 0; i < values.length; i++) transfer.bytes.writeBigInt64LE(BigInt(Math.floor(values[i]!)), i * 8);
		return this.writeTransfer(at, values.length * 8);
	}

	writeU32(at: number, value: number): boolean {
		transfer.bytes.writeUInt32LE(value >>> 0, 0);
		return this.writeTransfer(at, 4);
	}

	eventMessage(): number {
		ptrace(PTRACE_GETEVENTMSG, this.tid, 0, status.address);
		return Number(status.bytes.readBigUInt64LE(0));
	}

	/**
	 * Makes the thread execute a syscall, and restores its registers. It must be stopped outside of a syscall.
	 *
	 * @param instruction the address of a `syscall` in the program's memory
	 */
	inject(instruction: number, call: number, ...args: readonly number[]): number {
		const before = this.save();
		this.#prepareCall(instruction, call, args);
		// The event of a fork comes first, and signals wait.
		while (this.#step(call) >> 8 !== stops.trap);
		this.load();
		const { result } = this;
		this.restore(before);
		this.store();
		return result;
	}

	/** Injects a `fork`. Returns the child's number in the namespace of this process, and leaves the child stopped. */
	fork(instruction: number, call: number): number {
		const before = this.save();
		this.#prepareCall(instruction, call, []);
		let child = 0;
		for (;;) {
			const stop = this.#step(call) >> 8;
			if (stop === stops.trap) break;
			if (stop === stops.fork) child = this.eventMessage();
		}
		this.restore(before);
		this.store();
		return child;
	}

	/** Replaces the program by another one, which is then stopped at its first instruction. Returns the errno, or 0. */
	execute(instruction: number, call: number, path: number, args: number, env: number): number {
		this.#prepareCall(instruction, call, [path, args, env]);
		for (;;) {
			const stop = this.#step(call) >> 8;
			if (stop === stops.execute) break;
			if (stop !== stops.trap) continue;
			this.load();
			return -this.result;
		}
		this.resume(PTRACE_SYSCALL, 0);
		this.wait();
		this.load();
		return 0;
	}

	#prepareCall(instruction: number, call: number, args: readonly number[]): void {
		this.set(registers.rip, instruction);
		this.set(registers.rax, call);
		this.set(registers.originalRax, -1);
		for (let i = 0; i < 6; i++) this.setArg(i, args[i] ?? 0);
		this.store();
	}

	#step(call: number): number {
		if (!this.resume(PTRACE_SINGLESTEP, 0)) throw new Error(`Syscall ${call}: errno ${errno()}`);
		const stopped = this.wait();
		if (stopped === undefined || (stopped & 0x7f) !== 0x7f)
			throw new Error(`Syscall ${call}: the program ended with status ${stopped}`);
		return stopped;
	}
}

/** Waits until threads that were killed have ended. Returns their last states. */
export function waitForExits(tracees: readonly Tracee[], leaders: ReadonlySet<number>): ReadonlyMap<number, number> {
	const ends = new Map<number, number>();
	// The kernel reports the end of a process's first thread only after that of all others.
	const ordered = [...tracees.filter(({ tid }) => !leaders.has(tid)), ...tracees.filter(({ tid }) => leaders.has(tid))];
	for (const tracee of ordered) {
		let status = tracee.wait();
		while (status !== undefined && (status & 0x7f) === 0x7f) {
			tracee.resume(PTRACE_CONT, 0);
			status = tracee.wait();
		}
		if (status !== undefined) ends.set(tracee.tid, status);
	}
	return ends;
}
