// Requests of ptrace(2) that ARM lacks, and the marks by which a seccomp filter recognizes the ABI.
export const PTRACE_GETREGS = 12;
export const PTRACE_SETREGS = 13;
export const AUDIT_ARCH_X86_64 = 0xc000003e;
export const __X32_SYSCALL_BIT = 0x40000000;

/** The offset of `u_debugreg` in `struct user`. */
export const debugRegistersOffset = 848;

// prctl(2): whether `rdtsc` traps.
export const PR_SET_TSC = 26;
export const PR_TSC_SIGSEGV = 2;

/** The code segment of a 64-bit program. */
export const __USER_CS = 0x33;
