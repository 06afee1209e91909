import { once, sequence } from '../../generator/index.ts';
import type { Generator, Nemesis, TestOptions } from '../../model/index.ts';
import { silenceUntilMs } from '../prepare/schedule/orders.ts';

/** Stops the largest possible minority, a different one for each seed. */
export const minority: Nemesis = {
	name: 'minority',
	description: 'stops the largest possible minority, while the others must make progress',
	kinds: ['crash'],
	choose: ({ nodes, random }) => {
		const stopped = random.shuffle(nodes).slice(0, Math.floor((nodes.length - 1) / 2));
		return stopped.length === 0 ? undefined : { kind: 'crash', nodes: stopped };
	},
};

/**
 * The phase after the faults. It heals all nodes, or only a quorum. In the second case a minority stays down until
 * the end of the recovery time. This finds systems that need more than a majority. Every run ends with all nodes
 * healed.
 */
export function healing({ heal, timeMs, recoveryMs }: TestOptions): Generator {
	const all = once({ f: 'heal-all', value: null });
	if (heal !== 'quorum') return all;
	return sequence([
		once({ f: 'inject', value: minority.name }),
		once({ f: 'heal-others', value: minority.name }),
		silenceUntilMs(timeMs + recoveryMs),
		all,
	]);
}
