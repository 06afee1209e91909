import type { RunEnvironment } from '../../../controller/run-test.ts';
import { type Candidate, normalize, withScenario } from './candidate.ts';
import { needsEveryOperation } from './control-runs.ts';
import { correctProgramFails, type Guard, type Run } from './trials.ts';

/** The time for each operation when they run one at a time. */
const turnMs = 1000;

/**
 * Rejects a candidate that fails because operations are missing. Such a candidate also fails one operation at a time without faults.
 * So does one with a sequential bug, and only then is the original run repeated to tell the two apart.
 */
export function missingOperationsGuard(first: Candidate, run: Run, environment: RunEnvironment): Guard {
	const isInvalid = async (candidate: Candidate): Promise<boolean> =>
		(await run(normalize(candidate)))?.verdict.valid === false;
	let isNeeded: Promise<boolean> | undefined;
	return async (candidate) => {
		const calm = withScenario(candidate, { faults: [] });
		if (!(await isInvalid(calm)) || !(await isInvalid(oneAtATime(calm)))) return false;
		isNeeded ??= needsEveryOperation(first, environment);
		return isNeeded;
	};
}

/** Rejects a candidate that the system without its mutant fails too, unless it also fails the original run. */
export class MutantGuard {
	/** Whether the system without its mutant is known to fail the original run. */
	correctFails: boolean | undefined;
	readonly rejects: Guard;

	constructor(first: Candidate, environment: RunEnvironment) {
		this.rejects = async (candidate) => {
			if (this.correctFails || !(await correctProgramFails(candidate, environment))) return false;
			this.correctFails ??= await correctProgramFails(first, environment);
			return !this.correctFails;
		};
	}
}

function oneAtATime(candidate: Candidate): Candidate {
	const operations = candidate.scenario.operations.map((one, index) => ({ ...one, atMs: (index + 1) * turnMs }));
	return withScenario(candidate, { operations, endMs: (operations.length + 1) * turnMs + candidate.recoveryMs });
}
