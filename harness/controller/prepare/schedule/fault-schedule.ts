import type { CallPattern, FaultPointTrigger, InjectedError, PowerOutcome } from '../../../model/fault/fault-point.ts';
import type { ConnectionEffect, NodeChoice, NodeId } from '../../../model/index.ts';

/** When a statement of a schedule takes effect. Times are milliseconds since the start of the run. */
export type Timing =
	| { readonly kind: 'at'; readonly ms: number }
	/** Repeatedly, for the first time after one period. */
	| { readonly kind: 'every'; readonly ms: number }
	/**
	 * Each time the event happens, or only the first time. Not while its previous fault on the same nodes is active.
	 */
	| { readonly kind: 'when'; readonly once: boolean; readonly event: EventPattern };

/** An event of the protocol. Missing fields match everything. */
export type EventPattern =
	/** A node's role, as reported by `inspect`, changes to this value. */
	| { readonly kind: 'becomes'; readonly node: NodeId | undefined; readonly role: string }
	/** A field of `inspect` changes. */
	| { readonly kind: 'changes'; readonly node: NodeId | undefined; readonly field: string }
	/** A Linux program on one of the nodes logs, sends, or changes a file. `written` is the pattern in the schedule. */
	| ({ readonly kind: 'call'; readonly nodes: readonly NodeId[]; readonly written: string } & CallPattern)
	/** A message of this type is sent, or arrives. */
	| {
			readonly kind: 'sent' | 'arrives';
			readonly type: string;
			readonly from: NodeId | undefined;
			readonly to: NodeId | undefined;
	  };

/** The targets of an action: nodes, or participants of the event. */
export type ScheduleTarget = NodeChoice | 'it' | 'sender' | 'receiver';

export type ScheduledAction =
	/** Heals all faults of the schedule, or those of the given kind of action. */
	| { readonly kind: 'heal'; readonly what: string | undefined }
	/** Cuts one direction, or both. */
	| {
			readonly kind: 'cut';
			readonly from: ScheduleTarget;
			readonly to: ScheduleTarget;
			readonly both: boolean;
			readonly forMs: number | undefined;
	  }
	/** The fault of this nemesis, on the given nodes if there are any. */
	| {
			readonly kind: 'nemesis';
			readonly name: string;
			readonly target: ScheduleTarget | undefined;
			readonly forMs: number | undefined;
	  };

export interface ScheduleStatement {
	readonly timing: Timing;
	readonly action: ScheduledAction;
	/** The original text. */
	readonly text: string;
	/** `line 2, column 5` */
	readonly position: string;
}

/** A statement whose fault is injected once, when a node reaches a fault point. */
export interface FaultPointStatement extends Pick<ScheduleStatement, 'text' | 'position'> {
	readonly node: NodeId;
	readonly at: FaultPointTrigger;
	readonly effect:
		| { readonly kind: 'kill' }
		| { readonly kind: 'slow' }
		/** Without an outcome, the seed draws one. */
		| { readonly kind: 'power-failure'; readonly outcome: PowerOutcome | undefined }
		| { readonly kind: 'fail'; readonly error: InjectedError }
		| { readonly kind: 'connection'; readonly name: ConnectionEffect };
	/** How long a crashed node stays down, or how long a slow call or a late answer takes. */
	readonly forMs: number | undefined;
}

/** The statements of a fault schedule. */
export type FaultSchedule = readonly (ScheduleStatement | FaultPointStatement)[];
