import { Clues } from '../guesses/evidence.ts';
import { type GuessContext, guessesFor } from '../guesses/guesses.ts';
import { narrowSelections, wideSelections } from '../guesses/selections.ts';
import { type Candidate, eventCountOf, outcomesOf } from '../trials/candidate.ts';
import { failuresIn } from '../trials/failures.ts';
import type { RunObjects } from '../trials/objects.ts';
import type { Trials } from '../trials/trials.ts';

export interface GuessOptions {
	readonly objects: RunObjects;
	readonly contactCount: number;
	/** The number of guesses to try, including those that were refuted before. */
	readonly guessesMax: number;
}

/** The number of anomalies of a run whose proofs are tried. */
const anomaliesMax = 2;
const seedCount = 32;

/**
 * Builds small runs from the proof of the anomaly, until one fails: its operations with one fault, or with one operation that
 * races with them. The selections take turns, so that a wrong one costs little.
 */
export async function guessFromProof(trials: Trials, options: GuessOptions): Promise<void> {
	const sizeMax = eventCountOf(trials.best) - 1;
	let open = sequencesOf(trials, options);
	let tried = 0;
	for (let width = 2; open.length > 0; width++) {
		for (const sequence of open.slice(0, width)) {
			const { value: guess, done } = await sequence.next();
			if (done || eventCountOf(guess) > sizeMax) open = open.filter((other) => other !== sequence);
			else if ((await trials.accepts(guess)) || ++tried >= options.guessesMax) return;
		}
	}
}

function sequencesOf(trials: Trials, { objects, contactCount }: GuessOptions): readonly AsyncGenerator<Candidate>[] {
	const { best, keepsFinalOperations } = trials;
	const sizeMax = eventCountOf(best) - 1;
	const [first = [], ...others] = evidenceOf(trials, objects).map((evidence) => {
		const setting: GuessContext = {
			failed: best,
			evidence,
			objects,
			contactCount,
			keepsFinalOperations,
			seeds: trials.otherSeeds(seedCount),
			observe: (candidate) => trials.observe(candidate),
		};
		return [narrowSelections(evidence), wideSelections(evidence)].map((selections) =>
			selections
				.filter(({ stages, faults }) => stages.flat().length + faults.length <= sizeMax)
				.map((selection) => guessesFor(selection, setting)),
		);
	});
	const [narrow = [], wide = []] = first;
	return [...narrow, ...others.flatMap(([some = []]) => some.slice(0, 2)), ...wide];
}

/** The anomalies of the same kind that need the fewest operations and have the fewest suspects. */
function evidenceOf({ best, failure }: Trials, objects: RunObjects): readonly Clues[] {
	const { record, signature } = failure;
	const outcomes = outcomesOf(best, record);
	return failuresIn(record, signature)
		.map((one) => {
			const evidence = new Clues(best, one, objects, outcomes);
			const size = evidence.withCreations(evidence.proof).length + Math.max(1, evidence.suspects.length);
			return { evidence, size, span: one.to - one.from };
		})
		.sort((a, b) => a.size - b.size || a.span - b.span)
		.slice(0, anomaliesMax)
		.map(({ evidence }) => evidence);
}
