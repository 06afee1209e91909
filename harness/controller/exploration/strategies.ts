import type { Delays, Nemesis, Registry, System } from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import type { Runtime } from '../../runtimes/runtime.ts';
import { possibleActions } from './draw-actions.ts';
import { findsTarget } from './finds-target.ts';
import { drawSwarm, familyName, type Swarm, servedNemeses } from './swarm.ts';

/** The options that a strategy draws for one seed. The caller's options take precedence. */
export interface Draw extends Swarm {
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
	/** Runs that reach a new state are continued from there (`explore.ts`). */
	readonly explores: boolean;
	/** @param nodeCount the size of the cluster, if the caller set it */
	draw(system: System, registry: Registry, runtime: Runtime, seed: string, nodeCount?: number): Draw;
}

const random: Strategy = {
	name: 'random',
	description: 'all fault families in every run, chosen uniformly',
	simulationOnly: false,
	explores: false,
	draw(system, registry, runtime, _seed, nodeCount = system.nodeCount) {
		const possible = servedNemeses(system, registry, runtime).filter((nemesis) => findsTarget(nemesis, nodeCount));
		const faults = generalNemeses(possible).map(({ name }) => name);
		return { nemeses: [...faults, ...possibleActions(system, nodeCount)], nodeCount };
	},
};

const swarm: Strategy = {
	name: 'swarm',
	description: 'a different subset of faults, cluster size, load, pace and delays for each seed',
	simulationOnly: false,
	explores: false,
	draw(system, registry, runtime, seed, nodeCount) {
		const drawn = drawSwarm(system, registry, runtime, seed, nodeCount);
		return runtime.traits.deterministic ? { ...drawn, ...drawDelays(seed) } : drawn;
	},
};

const pct: Strategy = {
	name: 'pct',
	description: 'like swarm, with priority-based message delays (probabilistic concurrency testing)',
	simulationOnly: true,
	explores: false,
	draw: (system, registry, runtime, seed, nodeCount) => ({
		...drawSwarm(system, registry, runtime, seed, nodeCount),
		delays: { kind: 'priorities' },
	}),
};

const coverage: Strategy = {
	...pct,
	name: 'coverage',
	description: 'like pct; each seed then continues from moments that reached a new state of roles, terms and quorums',
	explores: true,
};

const adversary: Strategy = {
	name: 'adversary',
	description: 'no faults: messages arrive in the order in which a deterministic consensus does not decide (FLP)',
	simulationOnly: true,
	explores: false,
	draw: ({ nodeCount: usual }, _registry, _runtime, _seed, nodeCount = usual) => ({
		nemeses: [],
		nodeCount,
		delays: { kind: 'adversary' },
	}),
};

export const strategies: readonly Strategy[] = [random, swarm, pct, coverage, adversary];

/** One seed in four has a network that is slower than the heartbeats of most systems expect. */
const slowMeansMs = [3, 10] as const;

function drawDelays(seed: string): { readonly delays?: Delays } {
	const draws = createRandom(seed, 'swarm:delays');
	return draws.chance(1 / 4) ? { delays: { kind: 'drawn', meanMs: draws.pick(slowMeansMs) } } : {};
}

/** The general nemesis of each family if there is one, otherwise all members. */
function generalNemeses(nemeses: readonly Nemesis[]): readonly Nemesis[] {
	const names = new Set(nemeses.map(({ name }) => name));
	return nemeses.filter((nemesis) => {
		const family = familyName(nemesis);
		return nemesis.name === family || !names.has(family);
	});
}
