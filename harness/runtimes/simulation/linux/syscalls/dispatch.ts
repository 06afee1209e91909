import { linux } from '../../../shared/linux-abi/errno.ts';
import { call, nameOf, type SyscallName } from '../../../shared/linux-abi/syscall-numbers.ts';
import { passthrough } from '../process/outcome.ts';
import { unsupported } from '../process/unsupported.ts';
import type { Handler, Handlers } from './handler.ts';
import { allHandlers } from './handlers.ts';
import { syscallTable } from './table/index.ts';
import type { SyscallRow } from './table/row.ts';

/** Returns the handler of each syscall by its number. Throws unless each syscall has one row, which agrees with `own`. */
export function joinTable(rows: readonly SyscallRow[], own: Handlers): readonly (Handler | undefined)[] {
	const joined: (Handler | undefined)[] = Array.from({ length: Math.max(...nameOf.keys()) + 1 }, () => undefined);
	for (const row of rows) {
		for (const name of row.names) {
			if (joined[call[name]] !== undefined) throw new Error(`\`${name}\` has two rows in syscalls/table/`);
			joined[call[name]] = handlerFor(name, row, own[call[name]]);
		}
	}
	for (const [number, name] of nameOf) {
		if (joined[number] === undefined) throw new Error(`\`${name}\` has no row in syscalls/table/`);
	}
	return joined;
}

function handlerFor(name: SyscallName, { answer, isQuiet }: SyscallRow, own: Handler | undefined): Handler {
	if (answer === 'handler') {
		if (own === undefined) throw new Error(`\`${name}\` has no handler, but its row in syscalls/table/ needs one`);
		return own;
	}
	if (own !== undefined)
		throw new Error(`\`${name}\` has a handler, so its row in syscalls/table/ must be \`simulated\` or \`partial\``);
	if (answer === 'kernel') return () => passthrough;
	if (answer !== 'end') return (program, thread) => (isQuiet ? -linux[answer] : program.refused(thread, name, answer));
	return (_, thread) => {
		throw unsupported(thread);
	};
}

const rows = syscallTable.flatMap((family) => family.rows);

/** By the number of the syscall. Other numbers fail with `ENOSYS`, as on Linux 6.1. */
export const handlers: readonly (Handler | undefined)[] = joinTable(rows, allHandlers);

/** The syscalls that the seccomp filter lets run in the kernel without a stop. */
export const untrappedSyscalls: readonly number[] = rows
	.filter(({ answer }) => answer === 'kernel')
	.flatMap(({ names }) => names.map((name) => call[name]));
