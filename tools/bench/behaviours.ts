/** What the collections `false-alarms` and `missed-failures` share: the choice of runs, and the outcome of one. */
import { findByName, resultOf, reviewItemsOf, textOfError, type Verdict } from '../../harness/model/index.ts';
import { run, type TestDefinition } from '../../library/run.ts';

/** The outcome of a run. */
export interface Judged {
	/**
	 * `to review`: the run is unknown, and has behaviors to review. `unknown`: it has none. `error`: Faultline ended without a
	 * verdict.
	 */
	readonly result: 'valid' | 'invalid' | 'to review' | 'unknown' | 'error';
	/** The names of the behaviors to review. */
	readonly toReview: readonly string[];
	/** What the checkers that are not valid say, or the error. */
	readonly reason: string;
	readonly verdict?: Verdict;
}

const pace = (['progress', 'long'] as const).find((one) => one === process.env['FAULTLINE_BENCH_PACE']) ?? 'clock';

/** Runs a test in the simulation. Never rejects. */
export async function judgedRun(definition: TestDefinition): Promise<Judged> {
	try {
		// A schedule has its own durations.
		const isPaced = pace !== 'long' || definition.schedule === undefined;
		const { verdict } = await run({ ...(isPaced && { pace }), ...definition, runtime: 'sim' });
		const toReview = reviewItemsOf(verdict).map(({ behavior }) => behavior);
		const result = verdict.valid === 'unknown' && toReview.length > 0 ? 'to review' : resultOf(verdict.valid);
		return { result, toReview, reason: reasonOf(verdict), verdict };
	} catch (error) {
		return { result: 'error', toReview: [], reason: textOfError(error) };
	}
}

function reasonOf({ checkers }: Verdict): string {
	return Object.entries(checkers)
		.filter(([, { valid }]) => valid !== true)
		.map(([name, { anomalies, reason, toReview = [] }]) => {
			const examples = [...anomalies.slice(0, 3), ...toReview.map(({ anomaly }) => anomaly)];
			return [`${name}:`, reason ?? [], examples.map(({ message }) => message)].flat().join(' ');
		})
		.join('; ');
}

/** The behaviours that `FAULTLINE_BENCH_SYSTEMS` names, or all. Throws for a name that does not exist. */
export function chosenBehaviours<Behaviour extends { readonly name: string }>(
	all: readonly Behaviour[],
): readonly Behaviour[] {
	return process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',').map((name) => findByName(all, name, 'behaviour')) ?? all;
}

/** The seeds of `FAULTLINE_BENCH_SEEDS`, which is a number or a range such as `1..10`. */
export function chosenSeeds(byDefault: string): number[] {
	const [first = 1, last = first] = (process.env['FAULTLINE_BENCH_SEEDS'] ?? byDefault).split('..').map(Number);
	if (!(first <= last)) throw new Error('Expected seeds such as 1..10');
	return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** How many runs had each result. */
export function countResults(
	runs: readonly Pick<Judged, 'result'>[],
): Record<'valid' | 'invalid' | 'toReview' | 'unknown' | 'error', number> {
	const count = (result: Judged['result']) => runs.filter((one) => one.result === result).length;
	return {
		valid: count('valid'),
		invalid: count('invalid'),
		toReview: count('to review'),
		unknown: count('unknown'),
		error: count('error'),
	};
}
