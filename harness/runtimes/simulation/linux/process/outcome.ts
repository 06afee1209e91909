/** The kernel executes the syscall. */
export const passthrough: unique symbol = Symbol('passthrough');
/** The thread waits: `Thread.waiting` says for what. The syscall is handled again afterwards. */
export const blocked: unique symbol = Symbol('blocked');

/** Called with the result after the kernel has executed the syscall. A returned number replaces the result. */
export type Finish = (result: number) => unknown;

/** The outcome of a syscall handler. A number is the syscall's result. */
export type SyscallOutcome = number | typeof passthrough | typeof blocked | Finish;

/** Makes the syscall fail when a handler throws it. Checks of arguments use it. */
export class SyscallError extends Error {
	readonly errno: number;

	constructor(errno: number) {
		super(`errno ${errno}`);
		this.errno = errno;
	}
}
