import type { Address, Link, Message, NodeId } from '../../../model/index.ts';
import type { ServerImage } from '../../cluster.ts';
import type {
	ClockCondition,
	DiskCondition,
	DiskDamage,
	LinkCondition,
	TraitorCondition,
	Unsynced,
} from '../../conditions.ts';
import type { NodeExit } from '../../exits.ts';
import type { RealTraceRow } from './real-trace.ts';

/**
 * Starts and stops the nodes of one run, and injects their faults. It contains the differences between the runtimes
 * with real processes; `RealCluster` has the common part, and requests one change of a node at a time.
 *
 * A method is absent if the backend cannot inject the fault. `Runtime.supports` refuses such faults before the run.
 */
export interface NodeBackend {
	/** Starts every node. Rejects with a `RuntimeError` when one does not become ready. Called once. */
	startAll(): Promise<void>;
	/** Starts a dead node. Resolves when it is ready. Rejects if it dies before that, including because of `interruptStart`. */
	start(node: NodeId): Promise<void>;
	/** Kills a starting node and ends the wait for it. */
	interruptStart(node: NodeId): Promise<void>;
	/**
	 * Sends SIGKILL. Resolves when the node is dead.
	 *
	 * @param unsynced the effect on unsynced data. `torn`: kills the node during a write, so that a part of the data
	 *   remains on its disk. Without it, both are possible
	 */
	kill(node: NodeId, unsynced?: Unsynced): Promise<void>;
	/** Sends SIGTERM. Resolves when the server has exited, or the grace period is over. `kill` follows in both cases. */
	stop?(node: NodeId): Promise<void>;
	pause(node: NodeId): Promise<void>;
	resume(node: NodeId): Promise<void>;
	/** Sets the condition of links into one node. Resolves when it has taken effect. */
	setLinks(to: NodeId, changes: readonly LinkChange[]): Promise<void>;
	setClock?(node: NodeId, condition: ClockCondition): Promise<void>;
	/** A disk error may terminate the node: see `BackendEvents.endedByDisk`. */
	setDisk?(node: NodeId, condition: DiskCondition): Promise<void>;
	/** Sets a node's traitor faults. */
	setTraitorCondition?(node: NodeId, condition: TraitorCondition): Promise<void>;
	/** Damages the disk of a dead node, which notices it at its next start. */
	damageDisk?(node: NodeId, damage: DiskDamage): void;
	/** Undoes earlier bit flips at the next start. */
	repairDisk?(node: NodeId): void;
	/** The address of a server for clients. */
	address?(node: NodeId): Address | undefined;
	/** The image of servers, after they have started. */
	readonly image?: ServerImage | undefined;
	/** Sends a message of a client or of the controller to a node. */
	send(message: Message): void;
	/** The number of a server's consecutive failed starts; undefined if it is up. */
	failedStarts?(node: NodeId): number | undefined;
	/** The last lines of a node's log, newest last. */
	logTail(node: NodeId, lines: number): readonly string[];
	/** Removes everything that the backend has created. Called once. */
	dispose(): Promise<void>;
}

export interface LinkChange {
	readonly link: Link;
	readonly condition: LinkCondition;
}

/** Events of nodes that the backend reports to `RealCluster`. */
export interface BackendEvents {
	/** A node sent a message to a client or to the controller. */
	message(message: Message): void;
	/** A server wrote a line to its log. */
	logged(node: NodeId, line: string): void;
	/** An event for the trace that only the backend sees. */
	record(row: RealTraceRow): void;
	/**
	 * A node ended because of a disk fault.
	 *
	 * @param isHealthy the disk works again, so the node restarts at once
	 * @returns false if the cluster is closed
	 */
	endedByDisk(node: NodeId, isHealthy: boolean): boolean;
	/** A server has exited, and no fault had ordered that. */
	exited(node: NodeId, exit: NodeExit): void;
	/** How long no fault has been active, in milliseconds; `Infinity` if there never was one. */
	healthyFor(): number;
	/** The test cannot continue: a node exited, or the engine died. */
	failed(error: Error): void;
}
