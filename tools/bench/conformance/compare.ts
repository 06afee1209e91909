import type { SuiteRun } from './run-suite.ts';
import type { SuiteOutcome, SuiteOutcomes } from './suite.ts';

/** Tests that pass on Linux and not in the simulation, for one reason. */
export type KnownDifference = {
	readonly suite: string;
	readonly reason: string;
	readonly tests: readonly string[];
} & (
	| {
			/** Faultline tells the user: it ends the run, or names the call after "Not simulated". */
			readonly class: 'refused';
			/** A part of that message. */
			readonly message: string;
	  }
	/** The test finds that a feature is missing, and skips. */
	| { readonly class: 'skipped' }
	/** The test fails, and only this list says why. */
	| { readonly class: 'listed' }
);

export interface KernelComparison {
	/** The number of tests that pass on Linux. Others say nothing about the simulation. */
	readonly compared: number;
	/** How many of them pass in the simulation too. */
	readonly passed: number;
	/** How many differ as the list says, by class. */
	readonly known: Readonly<Record<KnownDifference['class'], number>>;
	/** Differences that are not in the list, or not in that class, and entries that no longer differ. */
	readonly problems: readonly string[];
}

const notRun: SuiteOutcome = { status: 'broken', detail: 'the test did not run' };

/** @param list the known differences of this suite */
export function compare(
	onLinux: SuiteOutcomes,
	simulated: SuiteRun,
	list: readonly KnownDifference[],
): KernelComparison {
	const tests = [...onLinux].filter(([, { status }]) => status === 'pass').map(([test]) => test);
	const known = { refused: 0, skipped: 0, listed: 0 };
	const problems: string[] = [];
	let passed = 0;
	for (const test of tests) {
		const outcome = simulated.outcomes.get(test) ?? notRun;
		const entry = list.find(({ tests }) => tests.includes(test));
		const what = `${outcome.status}: ${outcome.detail}`;
		if (outcome.status === 'pass') {
			passed++;
			if (entry !== undefined) problems.push(`${test} passes now. Remove it from the known differences`);
		} else if (entry === undefined) problems.push(`${test} differs: ${what}`);
		else if (isAsListed(entry, outcome, simulated.messages)) known[entry.class]++;
		else problems.push(`${test} is listed as ${entry.class}, but ended with ${what}`);
	}
	return { compared: tests.length, passed, known, problems };
}

/** No entry excuses an exception or a hang of Faultline. */
function isAsListed(entry: KnownDifference, { status }: SuiteOutcome, messages: string): boolean {
	if (entry.class === 'skipped') return status === 'skip';
	if (entry.class === 'listed') return status === 'fail' || status === 'died';
	return status !== 'broken' && messages.includes(entry.message);
}
