import { defineSystem, explain, run } from 'faultline';
import { fromFunction } from 'faultline/generator';
import type { Inspection, NodeContext, NodeProgram } from 'faultline/model';
import { expect, it } from 'vitest';

/** Leads after 700 ms, and then forgets what it stored. Like a server, its role is polled every 500 ms. */
function forgetfulLeader(context: NodeContext, isAnswering: boolean): NodeProgram {
	let leads = false;
	let stored: unknown = null;
	let sample: Inspection = {};
	const current = (): Inspection => ({ role: leads ? 'leader' : 'follower' });
	const ask = (): void => {
		sample = current();
		context.setTimer('ask', 500, ask);
	};
	return {
		start() {
			ask();
			context.setTimer('lead', 700, () => {
				leads = true;
			});
		},
		receive(message) {
			const { type, value } = message.body as unknown as { readonly type: string; readonly value: unknown };
			if (type === 'write') stored = value;
			context.reply(message, { type: `${type}_ok`, value: leads ? null : stored } as never);
		},
		inspect: () => sample,
		askNow(then) {
			if (isAnswering) then(current());
		},
	};
}

async function failureOf(isAnswering: boolean) {
	const system = defineSystem({
		name: 'forgetful',
		createNode: (context) => forgetfulLeader(context, isAnswering),
		operations: () => fromFunction((_, i) => (i % 2 === 0 ? { f: 'write', value: i } : { f: 'read', value: null })),
		check: [{ checker: 'linearizability', options: { model: 'register' } }],
	});
	const options = { nodes: 2, concurrency: 1, time: '900ms', recovery: '1ms', nemesis: 'none', seed: '1' } as const;
	const { verdict, story } = await explain(await run({ system, ...options }), { budget: '0s' });
	return { hash: verdict.traceHash, steps: story?.steps.map(({ text }) => text).join('\n') };
}

it('asks a node for its role when it gave the wrong answer, without a trace in the run', async () => {
	const asked = await failureOf(true);
	expect(asked.steps).toMatch(/n\d is leader when it answers/);
	const silent = await failureOf(false);
	expect(silent.steps).toMatch(/n\d answers\. \d+ ms before, it was follower/);
	expect(silent.hash).toBe(asked.hash);
});
