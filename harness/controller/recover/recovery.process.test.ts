import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { run } from '../../../index.ts';
import { programOf } from '../../model/index.ts';
import { processRuntime } from '../../runtimes/index.ts';
import { python } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { pathOf, serverWith } from './fixtures/systems.ts';

const hasPython = existsSync(python);
const support = processRuntime.runs(programOf(serverWith('correct')));
if (!hasPython) console.log(`Tests of restarts in real time are skipped: there is no ${python}`);
else if (!support.supported) console.log(`Tests of restarts of servers in real time are skipped: ${support.reason}`);

const settings = { runtime: 'process', seed: 1, time: '2s', recovery: '2s', recoveryLimit: '8s', rate: 10 } as const;
const failedStart = {
	anomalies: [{ message: expect.stringMatching(/did not start again after `crash`.*lock exists/s) }],
};

it.skipIf(!hasPython)('an executable that never starts again is invalid', async () => {
	const system = `${pathOf('node.py')} stale-lock`;
	const schedule = 'at 1s crash n0 for 100ms';
	const { verdict } = await run({ ...settings, system, workload: 'echo', nodes: 1, operationTimeout: '1s', schedule });
	expect(verdict).toMatchObject({ valid: false, checkers: { recovery: failedStart } });
});

it.skipIf(!hasPython || !support.supported)('a server that never starts again is invalid', async () => {
	const { verdict } = await run({
		...settings,
		system: serverWith('stale-lock'),
		schedule: 'at 1s crash n1 for 100ms',
	});
	expect(verdict).toMatchObject({ valid: false, checkers: { recovery: failedStart } });
});
