import { readFileSync } from 'node:fs';
import { _LINUX_CAPABILITY_VERSION_3, PR_CAPBSET_DROP } from '../../../shared/linux-abi/process.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { SyscallInjector } from '../kernel/syscall-injector.ts';

/**
 * The capabilities that a program keeps, with their numbers (capabilities(7)). They are Docker's defaults without two: `mknod`, because no
 * cgroup restricts devices here, and `sys_chroot`, which would let it leave its root.
 */
export const keptCapabilities = {
	chown: 0,
	dac_override: 1,
	fowner: 3,
	fsetid: 4,
	kill: 5,
	setgid: 6,
	setuid: 7,
	setpcap: 8,
	net_bind_service: 10,
	net_raw: 13,
	audit_write: 29,
	setfcap: 31,
} as const;

/**
 * Limits the programs that the init process starts to `keptCapabilities`. Init keeps all of its own, so the kernel denies programs access
 * to its memory and to `/proc/1/exe`, which is a host file.
 *
 * @param pid the host PID of the init process
 */
export function limitCapabilities(injector: SyscallInjector, pid: number): void {
	const kept: readonly number[] = Object.values(keptCapabilities);
	const last = Number(readFileSync('/proc/sys/kernel/cap_last_cap', 'latin1'));
	for (let capability = 0; capability <= last; capability++) {
		if (!kept.includes(capability)) injector.run('drop a capability', call.prctl, PR_CAPBSET_DROP, capability);
	}
	clearInheritable(injector, pid);
}

/** Inheritable and ambient capabilities would pass `execve` regardless of the bounding set. */
function clearInheritable(injector: SyscallInjector, pid: number): void {
	const permitted = BigInt(`0x${/^CapPrm:\s*(\w+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]}`);
	const low = Number(BigInt.asUintN(32, permitted));
	const high = Number(permitted >> 32n);
	const header = Uint32Array.of(_LINUX_CAPABILITY_VERSION_3, 0);
	// Effective, permitted and inheritable, for each half.
	const sets = Uint32Array.of(low, low, 0, high, high, 0);
	injector.run('capset', call.capset, Buffer.from(header.buffer), Buffer.from(sets.buffer));
}
