/** A step of the script: a method of `Program` in `program.py`. Requests and answers are Latin-1. */
export type ReproStep =
	| { readonly do: 'start' | 'terminate' | 'kill' | 'overlap' | 'await_fault' }
	| { readonly do: 'sleep'; readonly seconds: number }
	| { readonly do: 'send'; readonly connection: number; readonly text: string }
	| { readonly do: 'expect'; readonly connection: number; readonly text: string; readonly isProof: boolean }
	| { readonly do: 'close'; readonly connection: number }
	| ExitStep
	| StraceInjection;

export interface ExitStep {
	readonly do: 'expect_exit';
	readonly code: number;
	/** A line of the log. It may be empty. */
	readonly message: string;
	readonly seconds: number;
	readonly isProof: boolean;
}

/** Makes strace wait for a call. */
export interface StraceInjection {
	readonly do: 'kill_after' | 'fail';
	readonly syscall: string;
	/** The names by which the program may refer to the file. Empty if its name differs between runs. */
	readonly paths: readonly string[];
	/** Without `paths`, a regular expression for strace's line of the call. */
	readonly pattern: string;
	/** 1 is the first such call after this step. */
	readonly number: number;
	/** The error of a `fail`, and how many calls in a row get it. */
	readonly error?: { readonly name: string; readonly times: number };
	/** The call for people: `rename of db.fs`. */
	readonly description: string;
}

export function isInjection(step: ReproStep): step is StraceInjection {
	return step.do === 'kill_after' || step.do === 'fail';
}
