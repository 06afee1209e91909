import { ptrace, transfer } from '../../../shared/linux-abi/libc.ts';
import { PTRACE_GETSIGINFO } from '../../../shared/linux-abi/ptrace.ts';
import { __USER_CS } from '../../../shared/linux-abi/x86-64/ptrace.ts';
import { registers } from '../../../shared/linux-abi/x86-64/registers.ts';
import { NotSimulated } from '../../os/simulation-limit.ts';
import type { Thread } from '../process/process.ts';
import { foreignAbiMark } from './seccomp-filter.ts';

/** Call it at a `SIGSYS`. Ends the run if the filter has raised it: an error code could make a correct program fail. */
export function refuseForeignCall({ tracee, process }: Thread): void {
	ptrace(PTRACE_GETSIGINFO, tracee.tid, 0, transfer.address);
	if (transfer.bytes.readInt32LE(4) !== foreignAbiMark) return;
	throw new NotSimulated(
		`makes a 32-bit syscall (\`int 0x80\` or x32) in \`${process.name}\`. The simulation supports only those of x86-64`,
	);
}

/** Call it after `execve`. */
export function refuseForeignProgram({ tracee, process }: Thread): void {
	tracee.load();
	if (tracee.low(registers.cs) === __USER_CS) return;
	throw new NotSimulated(`executes the 32-bit program \`${process.name}\`. The simulation supports only x86-64`);
}
