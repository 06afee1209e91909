import { type ClusterFaultKind, familyOf, type ProgramKind } from '../../../model/index.ts';
import type { Launcher } from '../../launcher.ts';
import { onlyForSimulatedServers, type Support, serverIsNoTraitor, supported, unsupported } from '../../support.ts';
import type { SimulationOptions } from '../engine/options.ts';
import type { SimulatedCluster } from '../simulated-cluster.ts';

export type SimulationLauncher<Kind extends ProgramKind> = Launcher<Kind, SimulationOptions, SimulatedCluster>;

/**
 * The faults for a program that manages files itself. An unreadable disk keeps the node down until it is healed. For
 * such a program that would only be a kill, and a valid run would claim that read errors were tested.
 */
export function supportsWithOwnFiles(fault: ClusterFaultKind): Support {
	if (fault === 'new-address') return onlyForSimulatedServers;
	if (fault !== 'disk-read-error') return supported;
	return {
		supported: false,
		reason:
			'the program would never get a read error, because the emulated disk keeps its node down until the fault is healed',
		isUnnoticed: true,
	};
}

/** The faults for servers, which have a protocol of their own, and whose names Faultline resolves. */
export function supportsOnSimulatedServer(fault: ClusterFaultKind): Support {
	if (fault === 'new-address') return supported;
	return familyOf(fault) === 'traitor' ? unsupported(serverIsNoTraitor) : supportsWithOwnFiles(fault);
}
