/**
 * The work of a run stands for its CPU time, but is the same on every host, with and without the fast path. The unit is a ptrace stop.
 * The weights are a rough fit to the phases of runs of etcd, PostgreSQL and NATS. Computation between two syscalls is not counted.
 */
export const workWeights = {
	syscall: 1,
	/** A thread gets the CPU. */
	slice: 3,
	/** A ptrace stop for the stall of a thread. It also changes debug registers. */
	stallStop: 2,
	packet: 5,
	/** A program forks. */
	process: 500,
	/** The tracer finds a thread in a spin loop, by waiting and single-stepping. */
	spin: 2_500,
	/** A node starts its program. */
	start: 2_500,
} as const;
