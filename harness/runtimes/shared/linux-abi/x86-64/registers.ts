/** Positions in `user_regs_struct`. */
export const registers = {
	r13: 2,
	rbp: 4,
	rbx: 5,
	r11: 6,
	r10: 7,
	r9: 8,
	r8: 9,
	rax: 10,
	rcx: 11,
	rdx: 12,
	rsi: 13,
	rdi: 14,
	originalRax: 15,
	rip: 16,
	cs: 17,
	flags: 18,
	rsp: 19,
	fsBase: 21,
	gsBase: 22,
} as const;
/** The positions of rax, rcx, rdx, rbx, rsp, rbp, rsi, rdi and r8 to r15: the order in which instructions number them. */
export const encodedRegisters: readonly number[] = [10, 11, 12, 5, 19, 4, 13, 14, 9, 8, 7, 6, 3, 2, 1, 0];
/** Registers in which programs keep addresses. */
export const pointers: readonly number[] = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14];
/** The positions of the six arguments of a syscall. */
export const argumentRegisters = [14, 13, 12, 7, 9, 8] as const;
