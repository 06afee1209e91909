import type { Delays, Registry, System } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import type { Runtime } from '../../../runtimes/runtime.ts';
import { drawSwarm, type Swarm } from './swarm.ts';

/** The options that a strategy draws for one seed. The caller's options take precedence. */
export interface StrategyDraw extends Swarm {
	/** Absent if messages have the normal delays of the runtime. */
	readonly delays?: Delays;
}

/** Chooses options for the seeds of a campaign. */
export interface Strategy {
	readonly name: string;
	/** One sentence. */
	readonly description: string;
	/** Whether it needs control over message delays, which only the simulation has. */
	readonly simulationOnly: boolean;
	/** @param nodeCount the size of the cluster, if the caller set it */
	draw(system: System, registry: Registry, runtime: Runtime, seed: string, nodeCount?: number): StrategyDraw;
}

const swarm: Strategy = {
	name: 'swarm',
	description: 'a different subset of faults, cluster size, load, pace and delays for each seed',
	simulationOnly: false,
	draw(system, registry, runtime, seed, nodeCount) {
		const drawn = drawSwarm(system, registry, runtime, seed, nodeCount);
		return runtime.traits.deterministic ? { ...drawn, ...drawDelays(seed) } : drawn;
	},
};

const pct: Strategy = {
	name: 'pct',
	description: 'like swarm, with priority-based message delays (probabilistic concurrency testing)',
	simulationOnly: true,
	draw: (system, registry, runtime, seed, nodeCount) => ({
		...drawSwarm(system, registry, runtime, seed, nodeCount),
		delays: { kind: 'priorities' },
	}),
};

const adversary: Strategy = {
	name: 'adversary',
	description: 'no faults: messages arrive in the order in which a deterministic consensus does not decide (FLP)',
	simulationOnly: true,
	draw: ({ nodeCount: usual }, _registry, _runtime, _seed, nodeCount = usual) => ({
		nemeses: [],
		nodeCount,
		delays: { kind: 'adversary' },
	}),
};

export const strategies: readonly Strategy[] = [swarm, pct, adversary];

/** One seed in four has a network that is slower than the heartbeats of most systems expect. */
const slowMeansMs = [3, 10] as const;

function drawDelays(seed: string): { readonly delays?: Delays } {
	const draws = createRandom(seed, 'swarm:delays');
	return draws.chance(1 / 4) ? { delays: { kind: 'drawn', meanMs: draws.pick(slowMeansMs) } } : {};
}
