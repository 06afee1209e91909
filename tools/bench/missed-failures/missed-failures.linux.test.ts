import { expect, it } from 'vitest';
import { findByName } from '../../../harness/model/index.ts';
import { whyNoLinuxSimulation } from '../../../harness/runtimes/simulation/linux/index.ts';
import { behaviours, mistakeOf, runBehaviour } from './run-behaviour.ts';

/** A part of `npm run bench -- missed-failures`. */
const names = [
	'segfault-after-unrelated-fault',
	'worker-segfaults',
	'segfault-during-stop',
	'panic-without-fault',
	'abort-after-pause',
	'one-replica-fails',
	'one-route-fails-for-a-while',
	'relapse',
	'relapse-for-good',
	'migration-fails-writes',
	'race-corrupts',
];

it.for(names)('reports %s, and does not accuse its correct form', async (name, { skip }) => {
	const obstacle = whyNoLinuxSimulation();
	if (obstacle !== undefined) skip(obstacle);
	const behaviour = findByName(await behaviours(), name, 'behaviour');
	for (const isFixed of [false, true]) {
		const trial = { behaviour, isFixed, seed: 1 };
		expect(mistakeOf(trial, await runBehaviour(trial))).toBeUndefined();
	}
});
