import type { ClusterFault, Distribution, Link, NodeId, PowerOutcome } from '../model/index.ts';

/** The faults currently in effect on a link. */
export interface LinkCondition {
	readonly cut: boolean | 'rejects';
	readonly lossProbability: number;
	readonly duplicateProbability: number;
	/** Additional delays of each message: the sum of a draw from each distribution. */
	readonly delays: readonly Distribution[];
	/** A reordered message is delayed for `reorderHoldMs`. */
	readonly reorderProbability: number;
	readonly reorderHoldMs: number;
	/** Null for no limit. */
	readonly bytesPerSecond: number | null;
}

/** A message that would wait longer than this in the queue of a slow link is dropped. */
export const bandwidthQueueMs = 1_000;

export interface ClockCondition {
	readonly offsetMs: number;
	readonly rate: number;
}

/**
 * The faults currently in effect on a disk. Every disk error terminates the node: see `disk-full` and similar faults in
 * `model/fault/fault.ts`.
 */
export interface DiskCondition {
	/** Additional latency of each sync: the sum of a draw from each distribution. */
	readonly syncDelays: readonly Distribution[];
	readonly full: boolean;
	readonly writeErrorProbability: number;
	readonly unreadable: boolean;
	/** Syncs call back, but nothing becomes durable. */
	readonly losesSyncs: boolean;
}

/** The traitor (Byzantine) faults currently in effect on a node. */
export type TraitorCondition = {
	readonly deceptions: readonly Extract<ClusterFault, { readonly kind: 'traitor' }>[];
	/** The newest one, because a node has at most one twin. */
	readonly twins: Extract<ClusterFault, { readonly kind: 'twins' }> | null;
};

/** Damage to a disk while its node is down. */
export type DiskDamage =
	| { readonly kind: 'bit-flip'; readonly bits: number }
	| { readonly kind: 'truncate'; readonly records: number }
	| { readonly kind: 'wipe' };

/** A crash loses all unsynced writes, or keeps a prefix of them. */
export type Unsynced = 'lost' | 'torn';

/** A change that a runtime must apply to match the active faults. */
export type ConditionChange =
	| {
			readonly kind: 'kill';
			readonly node: NodeId;
			readonly unsynced?: Unsynced;
			readonly outcome?: PowerOutcome;
			/** The program first gets SIGTERM and a grace period. */
			readonly isClean?: true;
	  }
	| { readonly kind: 'start' | 'pause' | 'resume'; readonly node: NodeId }
	| { readonly kind: 'link'; readonly link: Link; readonly condition: LinkCondition }
	| { readonly kind: 'clock'; readonly node: NodeId; readonly condition: ClockCondition }
	| { readonly kind: 'disk'; readonly node: NodeId; readonly condition: DiskCondition }
	| { readonly kind: 'treason'; readonly node: NodeId; readonly condition: TraitorCondition }
	/** Requires that the node is down. */
	| { readonly kind: 'damage'; readonly node: NodeId; readonly damage: DiskDamage }
	/** Undoes flipped bits. Requires that the node is down or that no bit was flipped. */
	| { readonly kind: 'repair'; readonly node: NodeId }
	/** Starts the node if a disk error terminated it. It starts paused if a pause is active. */
	| { readonly kind: 'revive'; readonly node: NodeId; readonly paused: boolean };

export const healthyLink: LinkCondition = {
	cut: false,
	lossProbability: 0,
	duplicateProbability: 0,
	delays: [],
	reorderProbability: 0,
	reorderHoldMs: 0,
	bytesPerSecond: null,
};

export const trueClock: ClockCondition = { offsetMs: 0, rate: 1 };

export const healthyDisk: DiskCondition = {
	syncDelays: [],
	full: false,
	writeErrorProbability: 0,
	unreadable: false,
	losesSyncs: false,
};

export const loyal: TraitorCondition = { deceptions: [], twins: null };

export function isLoyal({ deceptions, twins }: TraitorCondition): boolean {
	return deceptions.length === 0 && twins === null;
}
