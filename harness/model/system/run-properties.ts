/** Properties of the run that a workload can use. */
export interface WorkloadOptions {
	readonly nodeCount: number;
	/** 0 if the nodes are `n0`, `n1`, …; absent if they start at `n1`. */
	readonly firstNode?: 0;
	readonly concurrency: number;
	/** Operations per second, over all clients. */
	readonly rate: number;
}
