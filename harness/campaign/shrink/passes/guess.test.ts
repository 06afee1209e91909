import { describe, expect, it } from 'vitest';
import { registry as builtIn } from '../../../../registry.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { runTest } from '../../../controller/run-test.ts';
import { versions } from '../../../controller/store/versions.ts';
import type { System } from '../../../model/index.ts';
import { createSimulation } from '../../../runtimes/index.ts';
import { cartWith } from '../fixtures/cart.ts';
import { sizeOf } from '../trials/candidate.ts';
import { chooseFailure, failuresIn, shortest } from '../trials/failures.ts';
import { judgeOnce } from '../trials/judges.ts';
import { RunObjects } from '../trials/objects.ts';
import { Trials } from '../trials/trials.ts';
import { guessFromProof } from './guess.ts';

const budget = { budgetMs: 1, usedMs: () => 0 };
const runtime = createSimulation({ keepTrace: false });

/** The trials of a run that fails. */
async function trialsOf(system: System, schedule: string | undefined, nodeSecondsMax = Infinity): Promise<Trials> {
	const environment = { registry: { ...builtIn, systems: [system] }, runtime, versions };
	const given = { system: system.name, ...(schedule && { schedule }) };
	const run = await runTest(
		resolveOptions(given, environment.registry, () => '1'),
		environment,
	);
	const signature = chooseFailure(run, undefined);
	const judge = judgeOnce(signature, environment, []);
	return new Trials(
		new RunObjects(run, environment.registry),
		shortest(failuresIn(run, signature)),
		{ judge, seedStep: 1, nodeSecondsMax },
		environment,
		budget,
	);
}

describe('a few guesses shrink a whole run', () => {
	it.each([
		{ bug: 'unsynced', faults: 1, operationsMax: 3 },
		{ bug: 'late', faults: 0, operationsMax: 5 },
		{ bug: 'race', faults: 0, operationsMax: 4 },
	] as const)('$bug to $operationsMax', async ({ bug, faults, operationsMax }) => {
		const system = cartWith(bug);
		const trials = await trialsOf(system, faults > 0 ? 'at 2500ms crash-lost n1 for 500ms' : undefined);
		trials.keepsFinalOperations = true;
		expect(sizeOf(trials.best).operations).toBeGreaterThan(50);
		const objects = new RunObjects(trials.failure.record, { ...builtIn, systems: [system] });
		await guessFromProof(trials, { objects, contactCount: 1, guessesMax: 10 });
		expect(sizeOf(trials.best).faults).toBe(faults);
		expect(sizeOf(trials.best).operations).toBeLessThanOrEqual(operationsMax);
	});
});

it('trials end at their limit of simulated time, whatever the budget', async () => {
	const system = cartWith('race');
	const trials = await trialsOf(system, undefined, 0);
	const objects = new RunObjects(trials.failure.record, { ...builtIn, systems: [system] });
	const search = async (): Promise<void> => {
		await guessFromProof(trials, { objects, contactCount: 1, guessesMax: 10 });
		trials.assertTimeLeft();
	};
	await expect(search()).rejects.toMatchObject({ reason: 'effort' });
});
