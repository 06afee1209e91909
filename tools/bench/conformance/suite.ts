/** How a test ended. */
export interface SuiteOutcome {
	/**
	 * - `pass`, `fail`, `skip`: the suite says so.
	 * - `died`: the process ended during the test, by itself, in a deadlock or at the limit of virtual time.
	 * - `refused`: Faultline ended the run, and named what it does not simulate.
	 * - `broken`: Faultline threw an exception, or nothing was printed for minutes of real time.
	 */
	readonly status: 'pass' | 'fail' | 'skip' | 'died' | 'refused' | 'broken';
	/** The message of the test, or of Faultline. */
	readonly detail: string;
}

/** Outcomes by the name of the test, in the order in which the tests ended. */
export type SuiteOutcomes = Map<string, SuiteOutcome>;

/** What a line of a suite's output says. */
export type SuiteReport =
	| { readonly kind: 'started'; readonly test: string }
	| ({ readonly kind: 'ended'; readonly test: string } & SuiteOutcome)
	| { readonly kind: 'finished' };

/** A module of CPython's test suite, or the tests of a Go package. */
export interface Suite {
	/** `cpython/test_os`, `go/os/exec` */
	readonly name: string;
	/** Why it cannot run on this host; undefined if it can. */
	whyMissing(): string | undefined;
	/** @param filter a regular expression for the names of tests */
	prepare(filter: string): Promise<PreparedSuite>;
}

export interface PreparedSuite {
	/** The command that runs the tests that have no outcome yet. */
	command(outcomes: SuiteOutcomes): readonly string[];
	/** Returns a parser for the output of one such command. */
	parser(): (line: string) => SuiteReport | undefined;
}
