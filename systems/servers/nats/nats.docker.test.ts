import { expect, it } from 'vitest';
import { realContext } from '../../../harness/runtimes/clients/connections/real-context.ts';
import { describeWithEngine } from '../../../harness/runtimes/fixtures/docker-engine.ts';
import { expectFound, expectSurvived } from '../../../harness/runtimes/fixtures/expect-verdict.ts';
import { ServerSession } from '../../../harness/runtimes/fixtures/server-session.ts';
import { run } from '../../../library/run.ts';
import { natsServer } from './program.ts';

const answerTimeoutMs = 2_000;

describeWithEngine('a cluster of NATS', () => {
	it('is ready whenever it is asked, whichever server answers', async () => {
		const nodes = ['n1', 'n2', 'n3'];
		const program = natsServer('always');
		const session = await ServerSession.start(program, nodes);
		try {
			const contexts = nodes.map((node) => realContext(node, nodes, (other) => session.addressOf(other)));
			for (const context of contexts.flatMap((each) => Array.from({ length: 20 }, () => each))) {
				expect(await program.isReady?.(context, AbortSignal.timeout(answerTimeoutMs))).toBe(true);
			}
		} finally {
			await session.close();
		}
	});
});

describeWithEngine('NATS', () => {
	const test = {
		system: 'nats',
		runtime: 'docker',
		workload: 'set',
		nodes: 1,
		time: '5s',
		recovery: '10s',
		rate: 40,
	} as const;
	const schedule = 'at 3s crash-lost for 500ms';

	it('keeps every acknowledged message through a power failure when it syncs always', async () => {
		expectSurvived(await run({ ...test, schedule }));
	});

	// The server also loses the stream. Without a limit, the run would wait for it 60 times as long as the start took.
	it('loses acknowledged messages in a power failure when it syncs every two minutes', async () => {
		const { verdict } = await run({ ...test, schedule, mutant: 'sync-interval-2m', recoveryLimit: '10s' });
		expectFound(verdict, 'set-full', 'lost-element');
	});
});
