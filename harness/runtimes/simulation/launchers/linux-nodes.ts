import type { CreateNode } from '../../../model/index.ts';
import type { CrashState } from '../../fault-point-observer.ts';
import { type LinuxPrograms, linuxPrograms } from '../linux/index.ts';
import type { MachineFiles } from '../linux/machine/linux-machine.ts';
import type { LoadedNodes } from '../nodes/loaded-nodes.ts';
import type { Setups } from '../setup/run-setup.ts';

/** The real-time limit of an event is generous, so that a busy host does not end a run. `linux/` limits CPU time instead. */
const linuxEventRealMs = 600_000;

/** Loads nodes that run a Linux program of the host. */
export function loadLinuxNodes(
	hasStalls: boolean,
	workingFolder: string,
	createNode: (programs: LinuxPrograms) => CreateNode,
	crashState?: CrashState,
	setups: Setups = new Map(),
	files: MachineFiles = {},
): LoadedNodes {
	const programs = linuxPrograms(
		workingFolder,
		(node) => ({
			...files,
			owners: (crashState ?? setups.get(node))?.owners,
		}),
		hasStalls,
	);
	return {
		createNode: createNode(programs),
		eventRealMs: linuxEventRealMs,
		openFiles: (node, disk) => programs.openFiles(node, disk),
		ownersOf: (node) => programs.ownersOf(node),
		workingFolderOf: () => files.places?.inMachine(workingFolder) ?? workingFolder,
		usedFiles: () => [...programs.usedFiles(), ...[...setups.values()].flatMap(({ usedFiles }) => usedFiles)],
		usesBreakpoints: () => programs.usesBreakpoints(),
		work: () => programs.work(),
		unsimulated: () => programs.unsimulated(),
		dispose: () => programs.dispose(),
	};
}
