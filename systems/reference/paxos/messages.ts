import type { JsonValue, MessageBody } from '../../../harness/model/index.ts';
import type { Cas, KvCommand, Read, RegisterClient, Write } from '../replicated-kv/messages.ts';

/** Higher ballots are later. Unique: `round * 100` plus the number of the leader's node. 0 is lower than all of them. */
export type Ballot = number;
/** A place in the log, from 1. Each slot is a separate instance of consensus. */
export type Slot = number;

/** A leader's proposal for a slot. */
export type Entry = {
	readonly slot: Slot;
	/**
	 * The ballot in which the entry was first proposed. With the slot it identifies the proposal: later leaders
	 * propose it again under their own ballots, and the node that waits for it recognizes it by its origin.
	 */
	readonly origin: Ballot;
	readonly command: KvCommand;
};

/** The accepted entry of a slot, and the last ballot in which it was accepted. */
export type AcceptedEntry = Entry & {
	readonly ballot: Ballot;
};

/** The state after all slots up to `slot`, which are chosen. It replaces them. */
export type Snapshot = {
	readonly slot: Slot;
	readonly state: JsonValue;
};

export type PeerMessage =
	Prepare | PromiseMessage | Accept | Accepted | Heartbeat | HeartbeatOk | Reject | CatchUp | Learn;

/** Phase 1a, for all slots from `from` on. */
export interface Prepare extends MessageBody {
	readonly type: 'prepare';
	readonly ballot: Ballot;
	readonly from: Slot;
}

/**
 * Phase 1b: a promise to accept no lower ballot in any slot, with the accepted entries from the requested slot on.
 */
export interface PromiseMessage extends MessageBody {
	readonly type: 'promise';
	readonly ballot: Ballot;
	readonly accepted: readonly AcceptedEntry[];
	/** Replaces the slots that the acceptor has trimmed. */
	readonly snapshot: Snapshot | null;
}

/** Phase 2a, for one or more slots. */
export interface Accept extends MessageBody {
	readonly type: 'accept';
	readonly ballot: Ballot;
	readonly entries: readonly Entry[];
	/** All slots up to here are chosen. */
	readonly chosenUpTo: Slot;
}

/** Phase 2b, sent to the leader, which is the distinguished learner. */
export interface Accepted extends MessageBody {
	readonly type: 'accepted';
	readonly ballot: Ballot;
	readonly slots: readonly Slot[];
}

/** The leader's heartbeat, with its progress. */
export interface Heartbeat extends MessageBody {
	readonly type: 'heartbeat';
	readonly ballot: Ballot;
	readonly chosenUpTo: Slot;
	/** Numbers the rounds in which the leader confirms that it still leads. Reads wait for the answers. */
	readonly round: number;
}

/** No higher ballot had been promised when this was sent. */
export interface HeartbeatOk extends MessageBody {
	readonly type: 'heartbeat_ok';
	readonly ballot: Ballot;
	readonly round: number;
}

/** The higher ballot that the acceptor has promised. */
export interface Reject extends MessageBody {
	readonly type: 'reject';
	readonly ballot: Ballot;
}

/** A replica that lags requests the chosen entries from this slot on. */
export interface CatchUp extends MessageBody {
	readonly type: 'catch_up';
	readonly from: Slot;
}

/** Chosen entries without gaps, starting after the snapshot or at the requested slot. */
export interface Learn extends MessageBody {
	readonly type: 'learn';
	readonly snapshot: Snapshot | null;
	readonly entries: readonly Entry[];
	readonly chosenUpTo: Slot;
}

export type ClientRequest = Read | Write | Cas | RegisterClient;
