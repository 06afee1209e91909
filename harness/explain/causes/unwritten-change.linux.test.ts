import { describe, expect, it } from 'vitest';
import { explain } from '../../../library/explain.ts';
import { run } from '../../../library/run.ts';
import { lacksLogStore, useLogStore } from '../../controller/plan/steps/fixtures/log-store.ts';
import { racySet } from '../fixtures/racy-set.ts';

describe.skipIf(lacksLogStore())('a change that reached no file', { timeout: 120_000 }, () => {
	const commandOf = useLogStore(new URL('../fixtures/racy-set.c', import.meta.url));
	const system = racySet(() => commandOf('').trim());

	it('is blamed on a missing handler for SIGTERM after a graceful stop', async () => {
		const schedule = 'at 100ms stop n1 for 20ms';
		const failed = await run({ system, seed: 1, time: '200ms', recovery: '20ms', rate: 50, concurrency: 1, schedule });
		const { story } = await explain(failed, { budget: '0s' });
		expect(story?.likelyCause?.text).toMatch(/only in memory, and has no handler for SIGTERM/);
	});
});
