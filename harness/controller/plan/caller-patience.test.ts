import { expect, it } from 'vitest';
import type { AimedFault, ReachedCall } from '../../model/index.ts';
import { MessageDelays } from './caller-patience.ts';

const callTo = (target: string): ReachedCall => ({
	node: 'n1',
	at: { phase: 'serving', call: 'request', target, occurrence: 1 },
	errors: [],
	connectionEffects: ['late-answer'],
});
const lateAnswerAt = ({ node, at }: ReachedCall): AimedFault => ({
	kind: 'connection-late-answer',
	nodes: [node],
	probability: 0,
	at,
});

it('delays each kind of message around its own timeout, and not only the first one', () => {
	const timeoutsMs: Record<string, number> = { put: 1_000, lease: 5_000 };
	const delays = new MessageDelays(lateAnswerAt);
	delays.measured(lateAnswerAt(callTo('put')), timeoutsMs['put']);
	const injected = Array.from({ length: 16 }, (_, i) => (i % 2 === 0 ? 'lease' : 'put')).flatMap((target) => {
		const next = delays.at(callTo(target));
		if (next?.forMs === 'timeout') delays.measured(next.fault, timeoutsMs[target]);
		return next === undefined ? [] : `${target} ${next.forMs}`;
	});
	expect(injected.slice(0, 8)).toEqual([
		'put 900',
		'put 1100',
		'lease timeout',
		'lease 4500',
		'lease 5500',
		'put 900',
		'put 1100',
		'lease 4500',
	]);
});
