/** The simulation cannot run the program any further, although the program may be correct. The message follows "The program of n1". */
export class SimulationLimit extends Error {
	override readonly name = 'SimulationLimit';
}

/** The program has computed for too long without a syscall. */
export class EndlessComputation extends SimulationLimit {}

/** The program does something that works on Linux and not in the simulation. That is a bug in Faultline. */
export class NotSimulated extends SimulationLimit {}

/** The program uses a feature of Linux that the simulation is known to lack. Another runtime can run it. */
export class UnsupportedFeature extends NotSimulated {
	/** @param what the predicate of a sentence about the program: `makes a file larger than 8 PiB` */
	constructor(what: string) {
		super(`${what}, which the simulation does not support`);
	}
}
