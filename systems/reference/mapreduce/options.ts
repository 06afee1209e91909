import { builtInJobs, type Jobs } from './jobs.ts';

/** Durations are in milliseconds of the node's own clock. */
export interface MapReduceOptions {
	/** The jobs that clients may submit. */
	readonly jobs: Jobs;
	/** With this many unfinished jobs, a new one gets no answer, so its client submits it again. A longer backlog would outlast the recovery. */
	readonly unfinishedJobsMax: number;
	/** The interval of heartbeats, and of the check for missing workers. */
	readonly heartbeatMs: number;
	/** A worker without a message for this many heartbeats is dead (section 3.3). */
	readonly deadAfterHeartbeats: number;
	/** Unanswered requests are retried after this time. */
	readonly resendMs: number;
	/** After this many failed requests, a map output is reported as missing. */
	readonly fetchesMax: number;
	/** A task that takes longer gets a backup, if a worker is idle (section 3.6). */
	readonly backupAfterHeartbeats: number;
	/** The computing time of a task: a random part for other load on the node, and a part for each line. */
	readonly taskMs: { readonly min: number; readonly max: number; readonly perLine: number };
	/** Records in one output message. Higher if a file would otherwise have more than `partsMax` parts. */
	readonly recordsPerPart: number;
	readonly partsMax: number;
}

export const defaultOptions: MapReduceOptions = {
	jobs: builtInJobs,
	unfinishedJobsMax: 16,
	heartbeatMs: 50,
	deadAfterHeartbeats: 6,
	resendMs: 100,
	fetchesMax: 4,
	backupAfterHeartbeats: 4,
	taskMs: { min: 5, max: 30, perLine: 0.05 },
	recordsPerPart: 40,
	partsMax: 100,
};
