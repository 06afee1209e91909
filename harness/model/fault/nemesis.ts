import type { NodeId } from '../node/message.ts';
import type { Inspection } from '../node/node.ts';
import type { Random } from '../random.ts';
import type { JsonValue } from '../support/json.ts';
import type { AimedFault, Fault, FaultKind } from './fault.ts';
import type { ReachedCall } from './fault-point.ts';
import type { Novelty } from './tried-faults.ts';

/** The nodes that a nemesis hits: a number of random nodes, or a list. `primary` is the current leader. */
export type NodeChoice = 'one' | 'minority' | 'majority' | 'primary' | 'all' | readonly NodeId[];

/** Chooses the next fault. The schedule decides when it is injected and healed, and the runtime how. */
export interface Nemesis {
	readonly name: string;
	readonly description: string;
	/**
	 * Every kind of fault that the nemesis may choose. A runtime that does not support one of them rejects the
	 * nemesis before the run.
	 */
	readonly kinds: readonly FaultKind[];
	/**
	 * Returns the next fault, or undefined if there is no suitable target, for example no leader. The schedule then
	 * tries again later.
	 */
	choose(view: ClusterView): Fault | undefined;
	/**
	 * Replaces `choose` if the fault waits for a call of a simulated Linux program. The returned function hears each call at a
	 * fault point, until it returns a fault or the schedule heals the nemesis. `noveltyOf` tells what has not been tried about a fault.
	 */
	waitForCall?(
		view: ClusterView,
		noveltyOf: (fault: AimedFault) => Novelty,
	): (call: ReachedCall) => AimedFault | undefined;
	/** The same nemesis for explicitly chosen nodes; absent if the nemesis does not target nodes. */
	aimedAt?(choice: NodeChoice): Nemesis;
	/** Its faults differ from those of another nemesis only if they last long, so a swarm does not draw it. */
	readonly needsLongPace?: true;
	/** Its crashes are power failures, which lose unsynced writes. */
	readonly cutsPower?: true;
	/**
	 * Set for a fault of deployments, which a swarm draws only for Linux programs. `same-pids`, `freeze` and `reject` need a simulated server, and
	 * `upgrade` and `downgrade` also its `upgrade`.
	 */
	readonly deployment?:
		| 'stop'
		| 'clock-rewind'
		| 'clock-leap'
		| 'clock-setback'
		| 'new-address'
		| 'same-pids'
		| 'freeze'
		| 'reject'
		| 'upgrade'
		| 'downgrade';
	/** Set if only some of its faults are power failures: the same nemesis without them. */
	readonly withoutPowerFailures?: Nemesis;
	/** Set if it chooses among other nemeses: returns the same nemesis, restricted to those that match. */
	restrictedTo?(fits: (member: Nemesis) => boolean): Nemesis;
	/** The nodes that were chosen by name. */
	readonly nodes?: readonly NodeId[];
	/** The nemesis targets the leader. A swarm combines such nemeses. */
	readonly aim?: 'leader';
	/** Its faults belong to another family, but are chosen to help traitors. */
	readonly helpsTraitors?: true;
	/**
	 * The delay before the next attempt after no target was found, in milliseconds. By default the schedule decides.
	 */
	readonly retryMs?: number;
}

/** The state of the cluster that a nemesis can see. */
export interface ClusterView {
	readonly nodes: readonly NodeId[];
	readonly random: Random;
	/** Milliseconds since the start of the run. */
	readonly now: number;
	/**
	 * The nodes that may become traitors in this run: as many as the system tolerates, and at least one. They are the
	 * same for every nemesis, because a protocol tolerates only a limited number of traitors over the whole run.
	 */
	readonly traitors: readonly NodeId[];
	/** State that this nemesis keeps between calls in a run; initially empty. */
	readonly notes: Map<string, JsonValue>;
	/** The build that a node runs; undefined if it has only one. */
	buildOf?(node: NodeId): 'old' | 'new' | undefined;
	/** The last known state of a node; undefined if it is down or reports nothing. */
	inspect(node: NodeId): Inspection | undefined;
}
