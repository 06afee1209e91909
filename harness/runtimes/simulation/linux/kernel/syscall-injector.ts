/** An argument of a syscall. Strings and buffers are copied into the process, which gets their address. */
export type SyscallArgument = number | string | Buffer;

/** Executes syscalls in the init process of a machine. */
export interface SyscallInjector {
	/** Whether the process is in a user namespace of its own. */
	readonly hasUserNamespace: boolean;
	/** Throws a `MachineError` that names `what` if the syscall fails. */
	run(what: string, number: number, ...args: readonly SyscallArgument[]): number;
	/** Returns a negative errno if the syscall fails. */
	attempt(number: number, ...args: readonly SyscallArgument[]): number;
}
