import {
	defaultTestOptions,
	type FaultKind,
	familyOf,
	findNemesis,
	type Nemesis,
	programOf,
	programTraitsOf,
	type Random,
	type Registry,
	type System,
	type TestOptions,
} from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import type { Runtime } from '../../../runtimes/runtime.ts';
import {
	deploymentNemeses,
	fitsCluster,
	hitsConnections,
	needsTraitors,
	possibleActions,
	servedNemeses,
	targetCountOf,
} from './promised-nemeses.ts';

/** The name of the mix that is drawn for each seed. */
export const swarmName = 'swarm';

/** The number of clients, and the total number of operations per second. */
type Load = Pick<TestOptions, 'concurrency' | 'rate'>;

/** The options that a swarm draws for one seed. Without a drawn load, the system's own applies. */
export interface Swarm extends Partial<Load> {
	/**
	 * The names of nemeses that the runtime supports and that find a target in a cluster of this size. At least one,
	 * if there are any.
	 */
	readonly nemeses: readonly string[];
	readonly nodeCount: number;
}

/**
 * Swarm testing (Groce et al., ISSTA 2012): each seed injects a different mix of faults. A permanent fault hides bugs
 * that occur only in its absence: a cluster with a permanent partition never reaches a bug that needs two quiet seconds
 * and a crash. So a coin flip selects each family (`crash` of `crash-leader`), and a chosen family contributes one or
 * two members. The cluster's size and the load are drawn as well. In a cluster of three, a single faulty node has more
 * influence.
 *
 * One seed in four focuses on leaders (a "storm"): a coin flip selects each nemesis that targets them. Most bugs of
 * consensus involve elections, which are rare in a mix of all faults.
 *
 * In a system that tolerates traitors, three seeds in four use only traitors, and faults that help them. They are the
 * reason for its additional phases and quorums, and other faults mostly stop it before an attack succeeds.
 *
 * A server that runs as a single node is always killed, or its power fails.
 *
 * @param wantedNodeCount the size of the cluster, if the caller set it
 */
export function drawSwarm(
	system: System,
	registry: Registry,
	runtime: Runtime,
	seed: string,
	wantedNodeCount?: number,
): Swarm {
	const random = createRandom(seed, 'swarm');
	const all = servedNemeses(system, registry, runtime);
	const served = all.filter((nemesis) => !hitsConnections(nemesis));
	const drawn = drawMix(served, system, random);
	const sizes = system.swarmNodeCounts ?? [Math.min(3, system.nodeCount), system.nodeCount];
	const nodeCount = wantedNodeCount ?? random.pick(sizes);
	const possible = served.filter((nemesis) => fitsCluster(nemesis, system, nodeCount));
	// Draws again if the cluster is too small for some nemeses, so that the others stay as likely as in a large one.
	const mix =
		possible.length === served.length
			? drawn
			: drawMix(possible, system, createRandom(seed, `swarm:${nodeCount} nodes`));
	const isLonelyServer = targetCountOf(system, nodeCount) === 1 && programTraitsOf(programOf(system)).hasOwnFiles;
	const full = isLonelyServer ? withKill(mix, possible, createRandom(seed, 'swarm:kill')) : mix;
	const deployed = withDeploymentFaults(full, deploymentNemeses(system, registry, runtime, nodeCount), system, seed);
	const ofConnections = all.filter((one) => hitsConnections(one) && fitsCluster(one, system, nodeCount));
	const faults = [...deployed, ...drawConnectionFaults(ofConnections, full.length === 0, seed)];
	const nemeses = [...faults.map(({ name }) => name), ...drawActions(system, nodeCount, seed)];
	return { nemeses, nodeCount, ...drawLoad(system, seed) };
}

/** Adds a kill or a power failure if there is none: a server without peers has few bugs that show without a restart. */
function withKill(mix: readonly Nemesis[], possible: readonly Nemesis[], random: Random): readonly Nemesis[] {
	const kills = possible.filter(({ kinds, aim }) => aim === undefined && kinds.includes('crash'));
	if (kills.length === 0 || mix.some((nemesis) => kills.includes(nemesis))) return mix;
	return [...mix, random.pick(kills)];
}

/** Some families of the nemeses, and one or two members of each. */
function drawMix(nemeses: readonly Nemesis[], { hasLeader }: System, random: Random): readonly Nemesis[] {
	const conspiracy = nemeses.filter(needsTraitors);
	if (conspiracy.length > 0 && random.chance(3 / 4)) return random.shuffle(conspiracy).slice(0, random.integer(3, 5));
	const families = familiesOf(nemeses, random.chance(1 / 4));
	const drawn = families.filter(() => random.chance(0.5));
	const swarm = drawn.length === 0 && families.length > 0 ? [random.pick(families)] : drawn;
	const mix = swarm.flatMap((members) => random.shuffle(members).slice(0, random.integer(1, 2)));
	if (hasLeader !== undefined || mix.some(({ aim }) => aim === undefined)) return mix;
	// The system may never have a leader. A nemesis that needs none then ensures that the run has faults.
	const others = nemeses.filter(({ aim }) => aim === undefined);
	return others.length === 0 ? mix : [...mix, random.pick(others)];
}

/**
 * Adds faults of deployments: each in one seed of four, and an upgrade in every second. An empty mix gets at least one.
 */
function withDeploymentFaults(
	mix: readonly Nemesis[],
	possible: readonly Nemesis[],
	system: System,
	seed: string,
): readonly Nemesis[] {
	const random = createRandom(seed, 'swarm:deployment');
	const drawn = possible.filter(({ name, deployment }) =>
		createRandom(seed, `swarm:${name}`).chance(deployment === 'upgrade' ? 1 / 2 : 1 / 4),
	);
	// A step that is never undone has no healing to recover from, so it does not count as the one fault of a mix.
	const healed = possible.filter(({ deployment }) => deployment !== 'clock-setback');
	if (mix.length === 0 && healed.length > 0 && !drawn.some((nemesis) => healed.includes(nemesis)))
		drawn.push(random.pick(healed));
	const move = drawn.find(({ deployment }) => deployment === 'new-address');
	if (move === undefined) return [...mix, ...drawn];
	// A restart would make a node forget the address that it has cached.
	return [...[...mix, ...drawn].filter(({ kinds }) => !kinds.some(mayRestart)), aimedAtBackend(move, system, random)];
}

function mayRestart(kind: FaultKind): boolean {
	return kind !== 'pause' && kind !== 'disk-slow' && ['process', 'disk'].includes(familyOf(kind));
}

/** Moves only one node that others connect to, if the roles tell which those are. */
function aimedAtBackend(move: Nemesis, system: System, random: Random): Nemesis {
	const program = programOf(system);
	const roles = program.kind === 'roles' ? program.roles : [];
	const backends = roles.filter(({ server, isContact, isExternal }) => server.port !== 0 && !isContact && !isExternal);
	const nodes = backends.flatMap((role) => role.nodes);
	return nodes.length === 0 ? move : findNemesis([move], `${move.name}:${random.pick(nodes)}`, nodes);
}

/** Half of the seeds get two or three faults of connections. So does each seed that has no other fault. */
function drawConnectionFaults(nemeses: readonly Nemesis[], isAlone: boolean, seed: string): readonly Nemesis[] {
	const random = createRandom(seed, 'swarm:connections');
	const single = nemeses.filter(({ kinds }) => kinds.length === 1);
	return random.chance(1 / 2) || isAlone ? random.shuffle(single).slice(0, random.integer(2, 3)) : [];
}

/** Three seeds in four run one or two actions. The others run none, because a compaction can also hide a bug. */
function drawActions(system: System, nodeCount: number, seed: string): readonly string[] {
	const random = createRandom(seed, 'swarm:actions');
	if (!random.chance(3 / 4)) return [];
	return random.shuffle(possibleActions(system, nodeCount)).slice(0, random.integer(1, 2));
}

function drawLoad(system: System, seed: string): Load {
	const { concurrency, rate } = { ...defaultTestOptions, ...system.defaults };
	const usual = { concurrency, rate };
	const { quiet, busy } = loadsOf(usual);
	return createRandom(seed, 'swarm:load').pick([quiet, busy, usual, usual]);
}

/** The loads that a test has beside its usual one. Under the quiet one, new writes do not immediately hide the effect of a fault. */
export function loadsOf({ concurrency, rate }: Load): { readonly quiet: Load; readonly busy: Load } {
	return {
		quiet: { concurrency: Math.max(1, Math.round(concurrency / 2)), rate: rate / 5 },
		busy: { concurrency: concurrency * 2, rate: rate * 2 },
	};
}

/** The units of the draw. In a storm these are single nemeses that target leaders, and network faults. */
function familiesOf(nemeses: readonly Nemesis[], isStorm: boolean): Nemesis[][] {
	const families = new Map<string, Nemesis[]>();
	for (const nemesis of nemeses) {
		const { name, aim } = nemesis;
		if (isStorm && aim === undefined && !degradesMessages(nemesis)) continue;
		const family = isStorm && aim !== undefined ? name : familyName(nemesis);
		families.set(family, [...(families.get(family) ?? []), nemesis]);
	}
	return [...families.values()];
}

/**
 * The first word of a name, as in `crash-leader`. Crash loops are a separate family: forgotten state shows only if a
 * node restarts before earlier messages to it arrive, and other crashes are rarely short enough.
 */
function familyName({ name, kinds }: Nemesis): string {
	return kinds.includes('crash-loop') ? name : name.split('-')[0]!;
}

/** Whether the nemesis only degrades messages, without cutting links. */
function degradesMessages({ kinds }: Nemesis): boolean {
	return kinds.every((kind) => kind === 'loss' || kind === 'duplicate' || kind === 'delay');
}
