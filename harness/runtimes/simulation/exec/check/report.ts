import type { FileSystemName, SourceFrame, UnsimulatedCall } from '../../../../model/index.ts';

/** Whether the files of a command pass a check after each crash and each failed syscall. */
export interface CrashReport {
	/** `unknown` if the command changes no data, if there are only `undecided` errors, or if a fault only causes a long wait. */
	readonly valid: boolean | 'unknown';
	/** Why it is `unknown`. */
	readonly reason?: string;
	readonly coverage: CrashCoverage;
	/** In the order in which the command reaches them. Fault points with the same name differ in their stacks. */
	readonly faultPoints: readonly { readonly faultPoint: string; readonly calls: number; readonly tried: boolean }[];
	/** One for each cause, the earliest first. */
	readonly findings: readonly CrashFinding[];
	/**
	 * The errors after which the command succeeded and passed the check, but left other data than without the error. The
	 * result may be there in another form; only a `result` command can tell.
	 */
	readonly undecided: readonly string[];
	/** What the command or the check used, and the simulation ignored or refused. */
	readonly unsimulated: readonly UnsimulatedCall[];
}

/** What was tested. */
export interface CrashCoverage {
	readonly faultPoints: number;
	/** The fault points at which at least one fault was tried. */
	readonly tried: number;
	/** The distinct states that were checked. */
	readonly states: number;
	/** The runs of the command with a failed syscall. */
	readonly errors: number;
	/** Whether calls were left out because a fault point has many, or because there are many fault points. */
	readonly isSampled: boolean;
	/** Whether the test ended early because several runs hung, or because it was interrupted. */
	readonly hasStoppedEarly: boolean;
}

/** The failures with one cause. All fields but `others` describe the earliest one. */
export interface CrashFinding {
	/**
	 * - `check-fails`, `check-hangs`: on a state that the fault leaves.
	 * - `command-hangs`: after an error.
	 * - `result-missing`: the command succeeded after an error, without its result.
	 * - `not-durable`: a power failure after the successful exit loses the result.
	 */
	readonly type: 'check-fails' | 'check-hangs' | 'command-hangs' | 'result-missing' | 'not-durable';
	/** `write journal #3: power-failure last-page`. As the option `only`, it repeats just this state. */
	readonly fault: string;
	/** The stack of that call, the innermost frame first. Absent for a fault after the exit. */
	readonly frames?: readonly SourceFrame[];
	/** The other faults with this cause. */
	readonly others: readonly string[];
	/** One sentence. */
	readonly message: string;
	/** The last lines that the check, the `result` command or the command printed. */
	readonly output: readonly string[];
	/** After a hang: what each thread waits for. */
	readonly threads: readonly string[];
	/** After a power failure: the file systems that can leave the state. */
	readonly fileSystems?: readonly FileSystemName[];
	/** How the state differs from the one after the command. Paths are relative to the current directory. */
	readonly files: readonly { readonly path: string; readonly difference: string }[];
	/** A new folder with the files of the state. Absent if the command hangs. */
	readonly folder?: string;
	/** Whether the data was too large to copy, so that the folder has only the changed files. */
	readonly hasOnlyChanges?: boolean;
}
