import type { Storage, UnsimulatedCall } from '../../../model/index.ts';
import { loadLibC, pinToOneCpu, unpinCpu } from '../../shared/linux-abi/libc.ts';
import { syscallListener } from '../../shared/syscall-log.ts';
import { workWeights } from '../engine/work.ts';
import type { NodeFiles } from '../node-view.ts';
import { FileStore } from '../os/files/file-store.ts';
import { FileSystem } from '../os/files/file-system.ts';
import type { LoadedProgram } from '../os/program.ts';
import { disableRdtsc, restoreRdtsc } from './clock/tracer-clock.ts';
import { buildSeccompFilter } from './containment/seccomp-filter.ts';
import type { InitialFiles } from './disk/initial-files.ts';
import type { MachineDisk } from './disk/machine-disk.ts';
import { fastPathCode } from './fast-path/layout.ts';
import { LinuxMachine, type MachineFiles } from './machine/linux-machine.ts';
import { OpenedMachine } from './machine/opened-machine.ts';
import { whyWrongPlatform } from './machine/platform.ts';
import { whyNoMachines } from './machine/try-machine.ts';
import { UnsimulatedCalls } from './program/unsimulated-calls.ts';
import { StallWork } from './stalls/stall-work.ts';
import { SyscallLogger } from './syscall-log/syscall-logger.ts';
import { untrappedSyscalls } from './syscalls/dispatch.ts';
import { guarded, startHangWatchdog } from './tracer/hang-watchdog.ts';
import { LinuxProgram } from './tracer/linux-program.ts';
import { startWatchdog } from './tracer/watchdog.ts';

/** Returns why the host cannot simulate Linux programs, or undefined. */
export function whyNoLinuxSimulation(): string | undefined {
	return whyWrongPlatform(process) ?? loadLibC() ?? whyNoMachines();
}

export type { ImageFiles } from './machine/mounts.ts';
export { Places } from './machine/places.ts';
export { runHasStalls } from './stalls/seeds.ts';

export interface LinuxPrograms extends LoadedProgram {
	/** The host files that the programs have used so far: executables, libraries, modules. Some may not exist. */
	usedFiles(): readonly string[];
	/** Whether threads stall at hardware breakpoints. The run then depends on the host's CPU. */
	usesBreakpoints(): boolean;
	/** What the programs have done so far: see `workWeights`. */
	work(): number;
	/** The syscalls, flags and options that the programs have used so far, and that were ignored or refused. */
	unsimulated(): readonly UnsimulatedCall[];
	/** The files of a node at this moment. The programs must not run until they are disposed of. */
	openFiles(node: string, disk: Storage): NodeFiles;
	/** All files that the programs of a node have made, for other nodes to begin with. */
	copyFiles(node: string): InitialFiles;
	/** The owners and modes of a node's files, including deleted ones. */
	ownersOf(node: string): InitialFiles['owners'];
	/** Throws if the node has not started. */
	diskOf(node: string): MachineDisk;
	/** Removes the machines of all nodes. May be called twice. */
	dispose(): void;
}

/**
 * An ordinary program in virtual time. Each node has a machine of its own, which outlives the program.
 *
 * @param workingFolder where it starts; its files there survive a restart
 * @param filesOf the files with which the machine of a node begins. Default: those of the host
 * @param hasStalls whether threads and requests stall between syscalls: see `runHasStalls`
 */
export function linuxPrograms(
	workingFolder: string,
	filesOf: (node: string) => MachineFiles = () => ({}),
	hasStalls = false,
): LinuxPrograms {
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new Error(reason);
	startWatchdog();
	startHangWatchdog();
	// Two threads on one CPU take turns faster than on two.
	pinToOneCpu();
	disableRdtsc();
	const filter = buildSeccompFilter(untrappedSyscalls, fastPathCode);
	const machines = new Map<string, LinuxMachine>();
	const unsimulated = new UnsimulatedCalls();
	const stalls = hasStalls ? new StallWork() : undefined;
	let isDisposed = false;
	const machineOf = (node: string): LinuxMachine => {
		const machine = machines.get(node);
		if (machine === undefined) throw new Error(`The machine of ${node} has not started`);
		return machine;
	};
	return {
		hasStalls,
		start(host) {
			const name = host.env['HOSTNAME'] ?? 'node';
			const known = machines.get(name);
			// The twin of a traitor has its name, but another disk.
			const isTwin = known?.isUsed === true;
			const machine =
				known === undefined || isTwin ? new LinuxMachine(name, filter, host.wallNanos(), filesOf(name)) : known;
			if (!isTwin) machines.set(name, machine);
			const { disk } = machine;
			if (disk.isCurrent(host)) host.checkDisk();
			else {
				guarded(() => {
					machine.turnOff();
					disk.load(host);
				});
			}
			const listener = syscallListener();
			return new LinuxProgram(host, machine, {
				disk: disk.mirror,
				workingFolder,
				unsimulated,
				stalls,
				ended: isTwin ? () => machine.dispose() : undefined,
				trace: listener && new SyscallLogger(name, machine.clock, listener),
			});
		},
		usedFiles: () => [...new Set([...machines.values()].flatMap(({ usedFiles }) => [...usedFiles.paths]))],
		usesBreakpoints: () => stalls?.usesBreakpoints ?? false,
		work: () =>
			[...machines.values()].reduce((sum, { work }) => sum + work, workWeights.stallStop * (stalls?.stops ?? 0)),
		unsimulated: () => unsimulated.list(),
		openFiles(node, disk) {
			const machine = machineOf(node);
			const isCurrent = machine.disk.isCurrent({ losses: disk.losses ?? 0 });
			return new OpenedMachine(machine, {
				folder: machine.places.inMachine(workingFolder),
				afterFailure: isCurrent ? undefined : new FileSystem(new FileStore(disk)),
			});
		},
		copyFiles: (node) => machineOf(node).disk.copy(),
		diskOf: (node) => machineOf(node).disk,
		ownersOf: (node) => machines.get(node)?.disk.owners() ?? [],
		dispose() {
			for (const machine of machines.values()) machine.dispose();
			machines.clear();
			if (isDisposed) return;
			isDisposed = true;
			restoreRdtsc();
			unpinCpu();
		},
	};
}
