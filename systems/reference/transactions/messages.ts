import type { ErrorBody, JsonValue, MessageBody, NodeId } from '../../../harness/model/index.ts';

/** One step of a transaction at one participant. A read of a key without a value returns `null`. */
export type Step = readonly ['r', key: string, value: null] | Write | ForcedNo;

/** A write of a transaction: a new value, or a new last element of a list. */
export type Write =
	readonly ['w', key: string, value: JsonValue] | readonly ['append', key: string, element: JsonValue];

/** Makes the participant vote No. */
export type ForcedNo = readonly ['vote-no', key: string, value: null];

/** `epoch.number`. The coordinator assigns each id once. */
export type TransactionId = string;

/**
 * The client's view of its transaction at a participant. The coordinator passes it on, and the participant compares
 * it.
 */
export interface TransactionBranch {
	readonly node: NodeId;
	/** The participant's epoch when it executed the steps. A restart undoes them, so they must not be committed. */
	readonly incarnation: number;
	/** The number of steps. */
	readonly steps: number;
}

export interface Begin extends MessageBody {
	readonly type: 'begin';
}

export interface BeginOk extends MessageBody {
	readonly type: 'begin_ok';
	readonly tx: TransactionId;
}

export interface Execute extends MessageBody {
	readonly type: 'execute';
	readonly tx: TransactionId;
	/** Counts the steps of the transaction at this participant, from 0. */
	readonly number: number;
	readonly step: Step;
}

export interface ExecuteOk extends MessageBody {
	readonly type: 'execute_ok';
	readonly value: JsonValue;
	readonly incarnation: number;
}

/** Asks the coordinator to commit. Idempotent. */
export interface Commit extends MessageBody {
	readonly type: 'commit';
	readonly tx: TransactionId;
	readonly shares: readonly TransactionBranch[];
}

/** Sent to the participants if the client gives up before it requested the commit, so that they need not wait. */
export interface GiveUp extends MessageBody {
	readonly type: 'give_up';
	readonly tx: TransactionId;
}

/** Requests the durable log of any node. */
export interface ReadLog extends MessageBody {
	readonly type: 'log';
	/** The maximum number of transactions, newest first; all if `null`. */
	readonly last: number | null;
}

export type ClientRequest = Begin | Execute | Commit | GiveUp | ReadLog;

export type ClientReply =
	Omit<BeginOk, keyof MessageBody | 'type'> | Omit<ExecuteOk, keyof MessageBody | 'type'> | ErrorBody;

export type Decision = 'commit' | 'abort';
export type Vote = 'yes' | 'no';
