/** Durations are in milliseconds of the node's own clock. */
export interface DataflowOptions {
	/** With this many unfinished jobs, a new one gets no answer, so its client submits it again. A longer backlog would outlast the recovery. */
	readonly unfinishedJobsMax: number;
	/** The interval at which executors ask for work. */
	readonly heartbeatMs: number;
	/** An executor is declared dead after this many missed heartbeats. */
	readonly deadAfterHeartbeats: number;
	/** A task that takes longer gets a second attempt, if an executor has nothing else to do. */
	readonly backupAfterHeartbeats: number;
	/** The computing time of a task. */
	readonly taskMs: { readonly min: number; readonly max: number };
}

export const defaultOptions: DataflowOptions = {
	unfinishedJobsMax: 16,
	heartbeatMs: 50,
	deadAfterHeartbeats: 6,
	backupAfterHeartbeats: 8,
	taskMs: { min: 5, max: 25 },
};
