import type { MessageBody, NodeId } from '../../../harness/model/index.ts';
import type { Row } from './dataset.ts';
import type { JobSpecification } from './jobs.ts';

/** Unique among all attempts at all tasks. */
export type AttemptId = string;

/** Where the output of a map task is: in the memory of an executor. */
export type Location = {
	readonly stage: number;
	readonly partition: number;
	readonly attempt: AttemptId;
	readonly executor: NodeId;
	/** The executor's incarnation. A restart loses its memory. */
	readonly life: number;
};

/** A task: one partition of a stage. */
export type Assignment = {
	readonly attempt: AttemptId;
	readonly specification: JobSpecification;
	readonly stage: number;
	readonly partition: number;
	/** The output of all tasks of the stages before. */
	readonly inputs: readonly Location[];
};

/** An executor's heartbeat: it reports its current task and asks for work. */
export interface Work extends MessageBody {
	readonly type: 'work';
	readonly life: number;
	readonly running: AttemptId | null;
	/** Output that it could not fetch: it cannot finish its task. */
	readonly missing: readonly Location[];
	/** Jobs for which it holds data in memory. */
	readonly holds: readonly string[];
}

export interface Assigned extends MessageBody {
	readonly type: 'assigned';
	readonly life: number;
	/** The task that the executor had when it asked. */
	readonly about: AttemptId | null;
	readonly assignment: Assignment | null;
	/** The task is not needed any more, or cannot be finished. */
	readonly drop: boolean;
	/** Jobs that are done. */
	readonly forget: readonly string[];
}

export interface TaskDone extends MessageBody {
	readonly type: 'task-done';
	readonly job: string;
	readonly location: Location;
}

export interface TaskDoneOk extends MessageBody {
	readonly type: 'task-done-ok';
	readonly attempt: AttemptId;
}

/** From one executor to another: the rows of a map output for one partition. */
export interface Shuffle extends MessageBody {
	readonly type: 'shuffle';
	readonly location: Location;
	readonly partition: number;
}

/** Null if they are not there any more. */
export interface Shuffled extends MessageBody {
	readonly type: 'shuffled';
	readonly rows: readonly Row[] | null;
}

/** Idempotent. */
export interface Submit extends MessageBody {
	readonly type: 'submit';
	readonly specification: JobSpecification;
}

export interface Unfinished extends MessageBody {
	readonly type: 'unfinished';
}

export type DriverMessage = Work | TaskDone | Submit | Unfinished;
export type ExecutorMessage = Assigned | TaskDoneOk | Shuffle;
export type DriverReply =
	{ readonly type: 'submitted' } | { readonly type: 'unfinished-jobs'; readonly jobs: readonly string[] };
