/** A timeout or a step of the recovery of a built-in server that can outlast a fault, and that its manual describes. */
export interface DocumentedDelay {
	/** A sentence without its period: `a replica waits for a dead primary`. */
	readonly title: string;
	/** The page of the manual. */
	readonly link: string;
	/** The names of the behaviors to review that it can cause. */
	readonly behaviors: RegExp;
	/** The lines that a node logs when the delay begins and when it ends. */
	readonly firstLine: RegExp;
	readonly lastLine: RegExp;
}
