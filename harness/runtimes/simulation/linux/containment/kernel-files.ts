import { lstatSync, readdirSync } from 'node:fs';
import { MNT_DETACH, MS_BIND, MS_NOEXEC, MS_NOSUID, MS_RDONLY, MS_REMOUNT } from '../../../shared/linux-abi/mount.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { SyscallInjector } from '../kernel/syscall-injector.ts';

/** Entries of `/proc` that reveal the host's memory, keys or hardware. They are Docker's `MaskedPaths`, and the tables of physical pages. */
export const maskedInProc: readonly string[] = [
	...[
		'acpi',
		'asound',
		'interrupts',
		'kcore',
		'keys',
		'latency_stats',
		'sched_debug',
		'scsi',
		'timer_list',
		'timer_stats',
	],
	...['kpagecgroup', 'kpagecount', 'kpageflags'],
];

/**
 * Makes everything in `/proc` read-only that does not belong to a process, and hides `maskedInProc`. Docker protects only a few entries,
 * but a `chmod` of any other one would also change it on the host. `/sys` is an ordinary folder, and read-only too. Call it after `/dev`
 * is mounted.
 */
export function protectKernelFiles(injector: SyscallInjector, root: string): void {
	// `withFileTypes` would throw if any process of the host exits during the listing.
	const names = readdirSync('/proc').filter(
		(name) => !/^\d+$/.test(name) && !lstatSync(`/proc/${name}`).isSymbolicLink(),
	);
	const isMasked = (name: string): boolean => maskedInProc.includes(name);
	const bind = (source: string, path: string): number =>
		injector.run(`mount ${path}`, call.mount, source, root + path, 0, MS_BIND, 0);

	// A bind mount inherits the flags of its source. A temporary read-only copy of `/proc` thus saves a remount for each entry.
	const sys = `${root}/sys`;
	bind(`${root}/proc`, '/sys');
	makeReadOnly(injector, sys);
	for (const name of names.filter((one) => !isMasked(one))) bind(`${sys}/${name}`, `/proc/${name}`);
	injector.run('unmount /sys', call.umount2, sys, MNT_DETACH);

	const emptyFolder = `${sys}/firmware`;
	// It exists after a restart.
	injector.attempt(call.mkdir, emptyFolder, 0o755);
	bind(sys, '/sys');
	makeReadOnly(injector, sys);
	for (const name of names.filter(isMasked))
		bind(lstatSync(`/proc/${name}`).isDirectory() ? emptyFolder : `${root}/dev/null`, `/proc/${name}`);
}

/** @param path a bind mount */
export function makeReadOnly(injector: SyscallInjector, path: string): void {
	// A user namespace may not clear `nosuid` or `noexec`, which the host's `/dev` usually has.
	const flags = MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NOSUID | MS_NOEXEC;
	injector.run('remount read-only', call.mount, 'none', path, 0, flags, 0);
}
