/*
 * The runs of a campaign that leaves the choice of faults to Faultline. Nobody knows what a bug needs, so cheap runs come first, and
 * everything comes sooner or later:
 *
 * - Each workload gets a small run with faults before any run grows.
 * - Then the lengths and the sizes follow Luby's sequence. It gives each about the same total time, and has no upper limit. The load has
 *   one: a higher rate would overload each correct system at some point.
 * - Each other choice has a deck, which is shuffled again when it runs out. So each value comes early, and the choices are
 *   independent. The first run takes the top card of each deck: it is the system's usual test without faults.
 * - A run with faults has the swarm of its seed, and a few promised kinds of faults that no earlier run had.
 * - Half of the runs with timed faults have a few long faults instead of many short ones.
 * - Triggered faults prefer what earlier runs have not tried.
 *
 * Options that the user has set are kept. Every choice ends up in the options of the run, so its replay command needs no campaign.
 */

import { smallestSize } from '../../controller/plan/pace/run-size.ts';
import { effectKindsOf } from '../../controller/prepare/exploration/effect-kinds.ts';
import {
	absences,
	longNemeses,
	possibleActions,
	promisedNemeses,
} from '../../controller/prepare/exploration/promised-nemeses.ts';
import { type DrawEnvironment, resolveDrawn } from '../../controller/prepare/exploration/resolve-drawn.ts';
import { loadsOf, swarmName } from '../../controller/prepare/exploration/swarm.ts';
import { partsOf } from '../../controller/prepare/prepare-test.ts';
import { hasMinority, whyNoQuorum } from '../../controller/prepare/quorum.ts';
import { type PartialTestOptions, resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { settingsOf } from '../../controller/prepare/settings.ts';
import {
	type EffectKind,
	encodeTriedFaults,
	type FaultKind,
	familyOf,
	faultTraits,
	findNemesis,
	type Nemesis,
	nemesesFor,
	nodesOf,
	programOf,
	programTraitsOf,
	promiseOf,
	replicaGroupsOf,
	type System,
	type TestOptions,
	takesNodesDown,
	traitsOf,
	type Workload,
} from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import { anyActionName } from '../../model/system/actions.ts';
import { runHasStalls } from '../../runtimes/simulation/linux/stalls/seeds.ts';

/** What the earlier runs of a test have shown. */
export interface Experience {
	/** See `triedFaultsIn`. */
	readonly triedFaults: ReadonlySet<string>;
	/** The CPU time of the latest valid runs, by seed. */
	readonly durationsMs: ReadonlyMap<string, number>;
	/** The CPU time that the next run may take: the rest of the budget, and well below `--run-timeout`. */
	readonly leftMs: number;
	/** Whether its program fails to start. The test then gets no further run. */
	readonly cannotStart: boolean;
}

/** `faultPoints`: all faults are at fault points. `mixed`: only the crashes are. `times`: all come at random times. */
const faultModes = ['mixed', 'faultPoints', 'times'] as const;
/** Runs without faults are rare, because the others have concurrent clients and calm stretches too. */
const faultDeck: readonly boolean[] = [false, ...Array(7).fill(true)];

const faultPointNemeses: { readonly [Kind in EffectKind]?: string } = {
	kill: 'fault-point-kill',
	'power-failure': 'fault-point-power-failure',
	error: 'fault-point-error',
};

/** Each fault at a fault point waits for a recovery, which takes virtual time but little work. */
const sweepTimeFactor = 3;

/** More faults in one run would keep the system down, and hide each other. */
const newKindsPerRun = 2;

/** The term of the sequence 1, 1, 2, 1, 1, 2, 4, … at a position from 0 (Luby, Sinclair and Zuckerman, IPL 1993, section 3). */
export function luby(position: number): number {
	let term = position + 1;
	for (;;) {
		const power = 2 ** (31 - Math.clz32(term));
		if (term === 2 * power - 1) return power;
		term -= power - 1;
	}
}

/** Varies the runs of one test. */
export class RunVariation {
	readonly #given: PartialTestOptions;
	readonly #usesFaultPoints: boolean;
	readonly #hasOneSeed: boolean;
	readonly #environment: Omit<DrawEnvironment, 'drawSeed'>;
	/** The number of cards that each deck has dealt. */
	readonly #dealt = new Map<string, number>();
	readonly #triedKinds = new Set<string>();
	#firstSeed: string | undefined;
	/** The number of runs so far. */
	#count = 0;
	/** The position in Luby's sequence. */
	#position = 0;
	#longPosition = 0;
	#firstLongKind = 0;
	/** The further workloads that have had no run. */
	#newWorkloads: Workload[] | undefined;
	#hasHadFaults = false;
	/** The size of each run, by seed. */
	readonly #sizes = new Map<string, number>();
	/** The longest that a run has taken for each unit of its size. */
	#slowestMs = 0;

	/**
	 * @param given the options of the user, without a seed
	 * @param usesFaultPoints whether faults may be at fault points
	 * @param hasOneSeed whether the first run is the only one. It then has faults
	 */
	constructor(
		given: PartialTestOptions,
		{ usesFaultPoints, hasOneSeed }: { readonly usesFaultPoints: boolean; readonly hasOneSeed: boolean },
		environment: Omit<DrawEnvironment, 'drawSeed'>,
	) {
		this.#given = given;
		this.#usesFaultPoints = usesFaultPoints;
		this.#environment = environment;
		this.#hasOneSeed = hasOneSeed;
	}

	/** Returns the next run. Call it for every seed in order, also for those of other shards. */
	next(seed: string, experience: Experience): TestOptions {
		this.#firstSeed ??= seed;
		const { workload, isNew } = this.#nextWorkload(seed);
		const named = { ...this.#given, seed, workload: workload.name };
		const faults = isNew ? this.#deal('first faults', faultModes) : this.#nextFaults();
		const isLong = faults === 'times' && !isNew && this.#deal('is long', [false, true]);
		const long = isLong && this.#asLong(named, experience);
		if (long) return long;
		const isSweep = faults === 'faultPoints' && this.#usesFaultPoints && this.#effectsOf(named).includes('kill');
		// Stalls multiply the cost of each node, and a race needs no further one.
		const isSmall = isNew || isSweep || (this.#count > 0 && this.#hasStalls(named));
		const test = this.#withSetup(this.#withCluster(named, isSmall));
		const sized = this.#withSize(test, isNew ? 1 : luby(this.#position++), experience);
		this.#count++;
		this.#hasHadFaults ||= faults !== 'none';
		if (faults === 'none') return this.#resolve({ ...sized, nemeses: [] });
		const drawn = isSweep ? this.#asSweep(sized) : this.#withFaults(sized);
		if (faults === 'times') return this.#withHealing(drawn);
		return this.#usesFaultPoints ? this.#atFaultPoints(drawn, sized, experience) : drawn;
	}

	#nextFaults(): (typeof faultModes)[number] | 'none' {
		if (this.#hasOneSeed) return 'times';
		return this.#deal('has faults', faultDeck) ? this.#deal('faults', faultModes) : 'none';
	}

	/** The default workload until it has had faults, and then each other one. After that, half of the runs have the default workload. */
	#nextWorkload(seed: string): { readonly workload: Workload; readonly isNew: boolean } {
		const test = { ...this.#given, seed };
		const { system, workload: usual } = this.#partsOf(test);
		if (!this.#hasHadFaults) return { workload: usual, isNew: false };
		const isOpen = test.workload === undefined && test.mutant == null && test.workloadOptions === undefined;
		const further = isOpen ? furtherWorkloads(system, usual, test.nodeCount) : [];
		const others = further.filter(({ changesMembers }) => !(changesMembers && test.heal));
		this.#newWorkloads ??= createRandom(this.#firstSeed!, 'new workloads').shuffle(others);
		const workload = this.#newWorkloads.shift();
		if (workload !== undefined) return { workload, isNew: true };
		return { workload: this.#deal('workload', [usual, ...others, ...others.slice(1).map(() => usual)]), isNew: false };
	}

	/** @param isSmall whether it is at most as large as usual. Further nodes cost time even when they are idle, and add no fault points */
	#withCluster(test: PartialTestOptions, isSmall: boolean): PartialTestOptions {
		const { system, workload } = this.#partsOf(test);
		const { nodeCount, nodeNames } = this.#resolve(test);
		if ((test.nodeCount ?? workload.nodeCount ?? nodeNames) !== undefined) return test;
		const isDrawn = mixOf(test, system, workload).includes(swarmName);
		const sizes = system.swarmNodeCounts ?? (isDrawn ? [Math.min(3, nodeCount), nodeCount] : [nodeCount]);
		const usualFirst = sizes.toSorted((a, b) => Number(b === nodeCount) - Number(a === nodeCount));
		const small = isSmall ? sizes.filter((size) => size <= nodeCount) : [];
		return { ...test, nodeCount: small.length > 0 ? this.#deal('few nodes', small) : this.#deal('nodes', usualFirst) };
	}

	#withSetup(test: PartialTestOptions): PartialTestOptions {
		const { system, workload } = this.#partsOf(test);
		const setting = test.setting ?? this.#deal('setting', [undefined, ...settingsOf(programOf(system))]);
		if (workload.preparation?.separate !== undefined) {
			// The first run does not wait for the learning run and its restarts. The others share one, so their disks must agree.
			const isShared = this.#count > 0 && traitsOf(this.#resolve(test).runtime).deterministic;
			return { ...test, setting, learning: test.learning ?? (isShared ? 'separate' : 'complete') };
		}
		// A file that the first start forgets to sync would hide every other bug.
		const syncs = this.#effectsOf(test).includes('power-failure') && this.#deal('initial sync', [false, true]);
		return { ...test, setting, initialSync: test.initialSync ?? (syncs ? 'on' : undefined) };
	}

	/**
	 * The shortest run lasts as long as the system may take to recover, and so outlasts its timeouts. Without clients only time makes
	 * the system work, so the shortest run has the usual time, and its faults follow the clock.
	 */
	#withSize(test: PartialTestOptions, factor: number, experience: Experience): PartialTestOptions {
		const usual = this.#resolve(test);
		const { hasNoClients } = this.#partsOf(test).workload;
		const shortestMs = hasNoClients ? usual.timeMs : Math.max(usual.recoveryMs, 1_000);
		const load = this.#deal('load', ['usual', 'quiet', 'usual', 'busy'] as const);
		const length = this.#affordable(test, test.timeMs === undefined ? factor : 1, experience);
		const { concurrency, rate } = { usual, ...loadsOf(usual) }[load];
		const pace = test.pace ?? (hasNoClients ? undefined : 'progress');
		const isExpensive = this.#isSimulatedLinux(test);
		return {
			...test,
			...(isExpensive && pace === 'progress' && test.timeMs === undefined && { size: length * smallestSize }),
			timeMs: test.timeMs ?? length * shortestMs,
			pace,
			rate: test.rate ?? rate,
			// A workload with one client may rely on the order of its operations.
			concurrency: test.concurrency ?? (usual.concurrency === 1 ? 1 : concurrency),
		};
	}

	/** Halves the size of a run until it fits into the time that is left. */
	#affordable({ seed }: PartialTestOptions, wanted: number, experience: Experience): number {
		const sizeMax = this.#sizeMax(experience);
		let length = wanted;
		while (length > 1 && length > sizeMax) length /= 2;
		this.#sizes.set(seed!, length);
		return length;
	}

	/** The largest run that is likely to end in time, as a multiple of the smallest. */
	#sizeMax({ durationsMs, leftMs }: Experience): number {
		for (const [seed, millis] of durationsMs) {
			const size = this.#sizes.get(seed);
			if (size !== undefined) this.#slowestMs = Math.max(this.#slowestMs, millis / size);
		}
		return leftMs / this.#slowestMs;
	}

	#withFaults(test: PartialTestOptions): TestOptions {
		const { system, workload } = this.#partsOf(test);
		const nemeses = mixOf(test, system, workload);
		const isDrawn = nemeses.includes(swarmName);
		const { nodeCount, runtime } = this.#resolve(test);
		const mayDelay = isDrawn && nodeCount > 1 && traitsOf(runtime).deterministic && promiseOf(system).has('delay');
		const strategy = mayDelay ? this.#deal('delays', [swarmName, swarmName, swarmName, 'pct']) : null;
		const given = { ...test, nemeses: isDrawn ? nemeses : undefined };
		const { options } = resolveDrawn(given, { ...this.#environment, strategy, drawSeed: () => test.seed! });
		if (!isDrawn) return options;
		const drawn = this.#withDamage(this.#withNewKinds(options, system), system);
		return drawn.heal ? { ...drawn, nemeses: this.#nemesesForQuorum(drawn) } : drawn;
	}

	/** A run that is to get only faults at fault points. It keeps the actions, which reach some that no operation does. */
	#asSweep(test: PartialTestOptions): TestOptions {
		const { system, workload } = this.#partsOf(test);
		const mix = mixOf(test, system, workload);
		const options = this.#resolve(test);
		const isAction = (name: string): boolean => name === anyActionName || Object.hasOwn(system.actions ?? {}, name);
		const nemeses = mix.includes(swarmName) ? possibleActions(system, options.nodeCount) : mix.filter(isAction);
		return { ...options, nemeses, timeMs: options.timeMs * (options.size === undefined ? 1 : sweepTimeFactor) };
	}

	/**
	 * Most of these runs spread their size over all kinds of long faults. The others spend it on one absent node, so that it falls far
	 * behind. Undefined if the user has decided the timing, or the system promises no such fault.
	 */
	#asLong(named: PartialTestOptions, experience: Experience): TestOptions | undefined {
		const { system, workload } = this.#partsOf(named);
		const usual = this.#resolve(named);
		const runtime = this.#environment.runtimeOf(usual.runtime);
		if ((named.timeMs ?? named.pace ?? named.schedule) !== undefined || !runtime.traits.deterministic) return undefined;
		const mix = mixOf(named, system, workload);
		const promised = longNemeses(system, this.#environment.registry, runtime, usual.nodeCount)
			.filter(({ waitForCall }) => this.#usesFaultPoints || waitForCall === undefined)
			.map(({ name }) => name);
		const all = mix.includes(swarmName) ? promised : mix;
		if (all.length === 0) return undefined;
		const absent = hasMinority(usual, system) ? all.filter((name) => absences.includes(name)) : [];
		const only = this.#deal('absence', [undefined, undefined, ...absent]);
		const length = this.#affordable(named, luby(this.#longPosition++), experience);
		return {
			...this.#resolve({ ...this.#withSetup(named), timeMs: Math.max(usual.recoveryMs, 1_000) }),
			nemeses: only === undefined ? this.#inTurn(all) : [only],
			pace: 'long',
			size: length * smallestSize,
			idleNemeses: 'allowed',
			...triedFaultsFor(usual, experience),
		};
	}

	/** A run has time for only a few long faults, so each run begins further into the list. */
	#inTurn(nemeses: readonly string[]): readonly string[] {
		const order = [...createRandom(this.#firstSeed!, 'long faults').shuffle(nemeses)];
		// Every other pass goes backwards, so that each kind also comes first.
		if (Math.floor(this.#firstLongKind / order.length) % 2 === 1) order.reverse();
		const first = this.#firstLongKind % order.length;
		this.#firstLongKind += newKindsPerRun;
		return [...order.slice(first), ...order.slice(0, first)];
	}

	#withNewKinds(options: TestOptions, system: System): TestOptions {
		const { registry, runtimeOf } = this.#environment;
		const drawn = this.#nemesesOf(options);
		for (const nemesis of drawn) this.#triedKinds.add(kindOf(nemesis));
		// A restart would make a node forget the address that it has cached.
		if (drawn.some(movesNode)) return options;
		const promised = promisedNemeses(system, registry, runtimeOf(options.runtime), options.nodeCount);
		const added: string[] = [];
		// The kinds that stop a node are few, and each finds other bugs. So one of them comes first.
		const shuffled = createRandom(options.seed, 'new kinds').shuffle(promised);
		const isNew = (nemesis: Nemesis): boolean => !this.#triedKinds.has(kindOf(nemesis)) && !movesNode(nemesis);
		const restart = shuffled.find((nemesis) => isNew(nemesis) && nemesis.kinds.some(takesNodesDown));
		for (const nemesis of restart === undefined ? shuffled : [restart, ...shuffled]) {
			if (added.length === newKindsPerRun || !isNew(nemesis)) continue;
			this.#triedKinds.add(kindOf(nemesis));
			added.push(nemesis.name);
		}
		return { ...options, nemeses: [...options.nemeses, ...added] };
	}

	/** It damages the same node for the whole run, because nothing tells when the others have repaired it. */
	#withDamage(options: TestOptions, system: System): TestOptions {
		const isLargeEnough = (group: readonly string[]): boolean => group.length >= 3;
		const replicas = replicaGroupsOf(programOf(system), nodesOf(options)).filter(isLargeEnough).flat();
		if (!system.toleratesMinorityDamage || replicas.length === 0) return options;
		const kind = this.#deal('damage', [undefined, 'disk-bit-flip', undefined, 'disk-truncate'] as const);
		if (kind === undefined || system.excludeFaults?.includes(kind)) return options;
		const node = createRandom(options.seed, 'damage').pick(replicas);
		return { ...options, nemeses: [...options.nemeses, `${kind}:${node}`] };
	}

	/** A further node may be out of service after a disk fault or a change of the members, so a run that heals a quorum has none. */
	#nemesesForQuorum(options: TestOptions): readonly string[] {
		const drawn = this.#nemesesOf(options);
		return options.nemeses.filter((_, index) => !drawn[index]!.kinds.some(mayLoseNode));
	}

	#withHealing(options: TestOptions): TestOptions {
		const { system, workload } = this.#partsOf(options);
		const isPromised = system.servesWithMajority && workload.nemeses === undefined && promiseOf(system).has('crash');
		const isPossible = whyNoQuorum(options, system, workload) === undefined;
		if (!isPromised || !isPossible || options.concurrency < options.nodeCount) return options;
		const nemeses = this.#nemesesForQuorum(options);
		return nemeses.length > 0 && this.#deal('heals a quorum', [false, false, true])
			? { ...options, nemeses, heal: 'quorum' }
			: options;
	}

	#atFaultPoints(options: TestOptions, test: PartialTestOptions, experience: Experience): TestOptions {
		const atFaultPoints = this.#effectsOf(test).flatMap((effect) => faultPointNemeses[effect] ?? []);
		const drawn = this.#nemesesOf(options);
		if (atFaultPoints.length === 0 || drawn.some(movesNode)) return options;
		const isTimedCrash = ({ kinds, deployment }: Nemesis): boolean =>
			deployment === undefined && kinds.some((kind) => kind === 'crash' || kind === 'crash-loop');
		// Each action has fault points of its own, so a swarm gets all actions instead of one or two.
		const { system, workload } = this.#partsOf(test);
		const isDrawn = mixOf(test, system, workload).includes(swarmName);
		const kept = options.nemeses.flatMap((name, index) => {
			if (isTimedCrash(drawn[index]!)) return [];
			return isDrawn && Object.hasOwn(system.actions ?? {}, name) ? anyActionName : name;
		});
		return {
			...options,
			nemeses: [...atFaultPoints, ...new Set(kept)],
			idleNemeses: 'allowed',
			...triedFaultsFor(options, experience),
		};
	}

	/** The first pass through a deck begins with its top card. */
	#deal<Card>(deck: string, cards: readonly Card[]): Card {
		const count = this.#dealt.get(deck) ?? 0;
		this.#dealt.set(deck, count + 1);
		const pass = Math.floor(count / cards.length);
		const random = createRandom(this.#firstSeed!, `${deck} ${pass}`);
		const order = pass === 0 ? [cards[0]!, ...random.shuffle(cards.slice(1))] : random.shuffle(cards);
		return order[count % cards.length]!;
	}

	#hasStalls(test: PartialTestOptions): boolean {
		return this.#isSimulatedLinux(test) && runHasStalls({ seed: test.seed! });
	}

	#isSimulatedLinux(test: PartialTestOptions): boolean {
		return (
			this.#resolve(test).runtime === 'sim' && programTraitsOf(programOf(this.#partsOf(test).system)).isLinuxProgram
		);
	}

	#effectsOf(test: PartialTestOptions): readonly EffectKind[] {
		const { system, workload } = this.#partsOf(test);
		const options = this.#resolve(test);
		return options.runtime === 'sim'
			? effectKindsOf(options, mixOf(test, system, workload), this.#environment.registry)
			: [];
	}

	#nemesesOf(options: TestOptions): readonly Nemesis[] {
		const known = nemesesFor(this.#partsOf(options).system, this.#environment.registry.nemeses);
		return options.nemeses.map((name) => findNemesis(known, name, nodesOf(options)));
	}

	#resolve(test: PartialTestOptions): TestOptions {
		return resolveOptions({ ...test, nemeses: [] }, this.#environment.registry, () => test.seed!);
	}

	#partsOf(test: PartialTestOptions): { readonly system: System; readonly workload: Workload } {
		return partsOf(this.#resolve(test), this.#environment.registry);
	}
}

function triedFaultsFor({ seed }: TestOptions, { triedFaults }: Experience): Pick<TestOptions, 'triedFaults'> {
	return triedFaults.size > 0 ? { triedFaults: encodeTriedFaults(triedFaults, seed) } : {};
}

export function hasFaultsAtFaultPoints({ nemeses }: TestOptions): boolean {
	return Object.values(faultPointNemeses).some((name) => nemeses.includes(name));
}

/** The workloads that a campaign tests beside the default one. */
export function furtherWorkloads(system: System, usual: Workload, nodeCount: number | undefined): readonly Workload[] {
	const fits = (workload: Workload): boolean => (workload.nodeCount ?? nodeCount) === (nodeCount ?? workload.nodeCount);
	return system.workloads.filter((one) => one.name !== usual.name && !one.expectsAnomalies && fits(one));
}

/** A workload keeps its own `nemeses`, because the system may not promise it under other faults. */
export function mixOf(
	{ nemeses }: Pick<PartialTestOptions, 'nemeses'>,
	system: System,
	workload: Workload,
): readonly string[] {
	return workload.nemeses ?? nemeses ?? workload.usualNemeses ?? system.nemeses;
}

/** Nemeses of one kind differ only in the nodes or links that they choose. */
function kindOf({ name, kinds, deployment, cutsPower }: Nemesis): string {
	return kinds.includes('action') ? name : [deployment, cutsPower, ...kinds].join();
}

function movesNode({ deployment }: Nemesis): boolean {
	return deployment === 'new-address';
}

function mayLoseNode(kind: FaultKind): boolean {
	return faultTraits[kind].disk !== 'intact' || familyOf(kind) === 'membership';
}
