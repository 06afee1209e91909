import type { Nemesis } from '../harness/model/index.ts';
import { nodeNemesis } from './target.ts';

/** Shuts one random node down cleanly, as `docker stop` does, and starts it again. A swarm does not draw it. */
export const stop: Nemesis = nodeNemesis({
	name: 'stop',
	description: 'shuts one random node down with SIGTERM; only for simulated Linux programs',
	kinds: ['stop'],
	choice: 'one',
	faultOn: (nodes) => ({ kind: 'stop', nodes }),
});
