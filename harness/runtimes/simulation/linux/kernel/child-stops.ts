import { allocate, type ForeignMemory, sigaction } from '../../../shared/linux-abi/libc.ts';
import { SIGCHLD } from '../../../shared/linux-abi/signal.ts';

const SA_NOCLDSTOP = 1;
/** glibc's `struct sigaction` */
const action = { size: 152, flags: 136 } as const;

let childAction: ForeignMemory | undefined;

/**
 * Lets only exits send SIGCHLD to this process. While Node.js has a child, such as esbuild's service, it handles that signal, and each
 * ptrace stop would wake its main thread. Node.js installs the handler again for a later child, so each machine calls this.
 */
export function ignoreStopsOfChildren(): void {
	childAction ??= allocate(action.size);
	const { address, bytes } = childAction;
	sigaction(SIGCHLD, 0, address);
	const hasHandler = bytes.readBigUInt64LE(0) > 1n;
	const flags = bytes.readInt32LE(action.flags);
	if (!hasHandler || (flags & SA_NOCLDSTOP) !== 0) return;
	bytes.writeInt32LE(flags | SA_NOCLDSTOP, action.flags);
	sigaction(SIGCHLD, address, 0);
}
