import type {
	ClientId,
	ClientProgram,
	ClientProgramEvents,
	ClusterFaultKind,
	Inspection,
	NodeId,
	UnsimulatedCall,
} from '../../model/index.ts';
import type { ClientLoop } from '../clients/virtual-time/client-loop.ts';
import type { Cluster, Connection } from '../cluster.ts';
import type { ClientOperations } from './fault-points/cluster-fault-points.ts';
import type { NodeFiles, NodeView } from './node-view.ts';
import type { Packet } from './os/network/packet.ts';

/** What only the simulation can do, because it controls time and every event. `SimulatedCluster` implements it. */
export interface DeterministicCluster extends Cluster {
	readonly runtime: 'sim';
	/** Runs the promises of clients in virtual time. */
	readonly clientLoop: ClientLoop;
	/** Clients report their operations here. Undefined unless the nodes run Linux programs. */
	readonly clientOperations: ClientOperations | undefined;
	/** Starts a program of the host as a client, in virtual time. */
	startProgram(
		client: ClientId,
		connection: Connection,
		command: readonly [string, ...string[]],
		events: ClientProgramEvents,
	): NetworkedClientProgram;
	/**
	 * Polls a server for its current state; `inspect` returns only the last polled one. This changes the rest of the run.
	 */
	askNow(node: NodeId, then: (state: Inspection) => void): void;
	/**
	 * Halts the run before the first event after this time, in nanoseconds, until the promise of `visit` is fulfilled.
	 * This has no effect on the run. A new call replaces an earlier one.
	 */
	haltAfter(time: number, visit: () => Promise<void>): void;
	/** The nodes that are down, or have not become ready since their last start. Requires `pollsEachStart`. */
	unreadyNodes(): readonly NodeId[];
	/** Undefined unless the last readiness check of the node has failed. */
	whyNotReady(node: NodeId): string | undefined;
	/** What a node does at this moment. */
	view(node: NodeId): NodeView;
	/** The files of a node in a halted run. Dispose of them before the run continues. */
	openFiles(node: NodeId): NodeFiles;
	/** The kinds of damage that were injected, but never found a file with data. */
	faultsWithoutEffect(): readonly ClusterFaultKind[];
	/** The fault points that the programs have reached so far, as `describeFaultPoint` has them. See `ProgramFaultPoints.isWatched`. */
	reachedFaultPoints(): readonly string[];
	/** The files of the host that the programs have used so far. */
	usedFiles(): readonly string[];
	/** Whether threads stall at hardware breakpoints. The run then depends on the host's CPU. */
	usesBreakpoints(): boolean;
	/** What the nodes and the network have done since the first start: see `workWeights`. */
	work(): number;
	/** Leaves all further events out of `trace()`, which then ends with a `cut-off` line. */
	cutOffTrace(): void;
	/** The syscalls, flags and options that the programs have used so far, and that were ignored or refused. */
	unsimulated(): readonly UnsimulatedCall[];
}

/** A client program with an address in the simulated network. Its caller passes it the packets for that client. */
export interface NetworkedClientProgram extends ClientProgram {
	receive(src: string, packet: Packet): void;
}

export function isDeterministic(cluster: Cluster): cluster is DeterministicCluster {
	return cluster.runtime === 'sim';
}

/** For callers that have chosen the simulation themselves. Throws for any other cluster. */
export function assertDeterministic(cluster: Cluster): asserts cluster is DeterministicCluster {
	if (!isDeterministic(cluster))
		throw new Error(`Expected a cluster of the runtime \`sim\`, got \`${cluster.runtime}\``);
}
