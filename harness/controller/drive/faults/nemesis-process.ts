import {
	type AimedFault,
	type ClusterView,
	type FaultEvent,
	findByName,
	isAimed,
	type JsonValue,
	leaderOf,
	type Nemesis,
	type NodeId,
	type Novelty,
	type Random,
	type ReachedCall,
	type RefusedFault,
} from '../../../model/index.ts';
import type { Cluster } from '../../../runtimes/cluster.ts';
import type { TriggeredFaults } from '../../plan/triggered-faults.ts';
import type { Failover } from './failover.ts';
import type { FaultInjector, InjectedFault } from './fault-injector.ts';
import type { RecoveryTimer } from './recovery.ts';
import type { RunningActions } from './running-actions.ts';

/** The outcome of an operation that injects or heals faults. A fault that is `still-needed` is not healed yet. */
export type NemesisOutcome = 'done' | 'nothing-to-do' | 'still-needed' | Error;

/** What a run tells the nemeses that wait for a call. */
interface Aim {
	readonly noveltyOf: (fault: AimedFault) => Novelty;
	/** Whether they may inject a fault at this call. */
	readonly permits: (call: ReachedCall) => boolean;
	/** Whether a fault that they have chosen is worth its recovery. If not, they keep waiting. */
	readonly accepts: (fault: AimedFault) => boolean;
}

export interface NemesisParts {
	readonly cluster: Cluster;
	/** The nodes that nemeses choose from. */
	readonly targets: readonly NodeId[];
	readonly injector: FaultInjector;
	readonly nemeses: readonly Nemesis[];
	/** The number of nodes that may become traitors in this run. */
	readonly traitorsMax: number;
	readonly recovery: RecoveryTimer;
	readonly failover: Failover;
	readonly triggeredFaults: TriggeredFaults;
	readonly aim: Aim;
	readonly actions: RunningActions;
	readonly record: (event: FaultEvent | RefusedFault) => void;
}

interface ActiveFault {
	readonly id: number;
	/** The name of the nemesis. */
	readonly name: string;
	readonly fault: InjectedFault;
}

/**
 * Executes the operations of the nemesis process: `inject` asks a nemesis for a fault and injects it, `heal` heals
 * the active fault of this nemesis, `heal-all` heals every fault, and `heal-others` heals all faults of other
 * nemeses. It records the faults as they took effect. A triggered fault is only armed by `inject`: see `TriggeredFaults`.
 * An action is only started, and ends by itself: see `RunningActions`.
 */
export class NemesisProcess {
	readonly #cluster: Cluster;
	readonly #targets: readonly NodeId[];
	readonly #injector: FaultInjector;
	readonly #nemeses: readonly Nemesis[];
	readonly #random: Random;
	readonly #traitorsMax: number;
	readonly #recovery: RecoveryTimer;
	readonly #failover: Failover;
	readonly #triggeredFaults: TriggeredFaults;
	readonly #aim: Aim;
	readonly #actions: RunningActions;
	#traitors: readonly NodeId[] | undefined;
	readonly #record: (event: FaultEvent | RefusedFault) => void;
	readonly #active = new Map<string, ActiveFault>();
	readonly #injected = new Set<string>();
	readonly #notes = new Map<string, Map<string, JsonValue>>();
	/** Keys of faults whose injection or healing is in progress. */
	readonly #underWay = new Set<string>();
	#whenSettled: (() => void) | undefined;
	#ended = false;

	constructor(parts: NemesisParts) {
		this.#cluster = parts.cluster;
		this.#targets = parts.targets;
		this.#injector = parts.injector;
		this.#nemeses = parts.nemeses;
		this.#random = parts.cluster.random('nemesis');
		this.#traitorsMax = parts.traitorsMax;
		this.#recovery = parts.recovery;
		this.#failover = parts.failover;
		this.#triggeredFaults = parts.triggeredFaults;
		this.#aim = parts.aim;
		this.#actions = parts.actions;
		this.#record = parts.record;
	}

	/** Nemeses that have not injected any fault so far. */
	idle(): readonly Nemesis[] {
		return this.#nemeses.filter(({ name }) => !this.#injected.has(name) && !this.#triggeredFaults.hasInjected(name));
	}

	/**
	 * @param f `inject`, `heal`, `heal-all` or `heal-others`
	 * @param names names of nemeses, one per line
	 * @param key distinguishes faults of one nemesis. Each key has at most one active fault; `heal` may use the key alone
	 */
	perform(f: string, names: string, done: (outcome: NemesisOutcome) => void, key: string = names): void {
		if (f === 'inject') this.#inject(names, key, done);
		else if (f === 'heal' && !this.#failover.permitsHealing(names, this.#cluster.clock.now())) done('still-needed');
		else if (f === 'heal')
			this.#heal(names.split('\n'), done, this.#triggeredFaults.end(names.split('\n')) ? 'done' : 'nothing-to-do');
		else if (f === 'heal-all') this.#healAll(done);
		else if (f === 'heal-others') this.#healAll(done, key);
		else done(new Error(`Expected the operations inject, heal, heal-all or heal-others, got \`${f}\``));
	}

	#inject(name: string, key: string, done: (outcome: NemesisOutcome) => void): void {
		const nemesis = findByName(this.#nemeses, name, 'nemesis of this run');
		const isFree = !this.#ended && !this.#active.has(key) && !this.#underWay.has(key) && !this.#actions.has(key);
		const now = this.#cluster.clock.now();
		const mayInject = isFree && this.#failover.permits(nemesis, now) && this.#recovery.permits(nemesis, now);
		const view = this.#viewFor(nemesis);
		if (mayInject && nemesis.waitForCall !== undefined) {
			const choose = nemesis.waitForCall(view, this.#aim.noveltyOf);
			const chooseIfPermitted = (call: ReachedCall): AimedFault | undefined => {
				const fault = this.#aim.permits(call) ? choose(call) : undefined;
				return fault !== undefined && this.#aim.accepts(fault) ? fault : undefined;
			};
			this.#triggeredFaults.waitForCall(name, chooseIfPermitted, () => this.#recovery.onInjected(name));
			done('done');
			return;
		}
		const fault = mayInject ? nemesis.choose(view) : undefined;
		if (fault === undefined) {
			done('nothing-to-do');
			return;
		}
		if (isAimed(fault)) {
			this.#triggeredFaults.arm({ name, fault });
			done('done');
			return;
		}
		const leader = leaderOf(view);
		const order = { nemesis: name, fault, ...(leader !== undefined && { leader }) };
		const orderedAt = this.#cluster.clock.now();
		if (fault.kind === 'action') {
			this.#injected.add(name);
			this.#actions.start(key, {
				time: orderedAt,
				type: 'inject',
				id: this.#triggeredFaults.nextId(),
				...order,
				fault,
			});
			done('done');
			return;
		}
		this.#underWay.add(key);
		this.#injector.inject(fault, (error) => {
			this.#underWay.delete(key);
			const time = this.#cluster.clock.now();
			const facts = fault.kind === 'crash' ? this.#cluster.factsOfLastFault?.() : undefined;
			const details = { ...(time > orderedAt && { orderedAt }), ...facts };
			if (error === undefined) this.#injectedNow(key, { time, ...order, fault, ...details });
			if (error === 'not-now' && time > orderedAt) this.#record({ time, type: 'refused', ...order, orderedAt });
			done(error === undefined ? 'done' : error === 'not-now' ? 'nothing-to-do' : error);
			this.#settled();
		});
	}

	#injectedNow(key: string, { time, ...order }: Omit<FaultEvent, 'type' | 'id'> & Pick<ActiveFault, 'fault'>): void {
		const { nemesis: name, fault } = order;
		const id = this.#triggeredFaults.nextId();
		const others = [...this.#active.values()].map((active) => active.fault);
		this.#active.set(key, { id, name, fault });
		this.#injected.add(name);
		this.#recovery.onInjected(name);
		this.#failover.injected(name, fault, others, time);
		this.#record({ time, type: 'inject', id, ...order });
	}

	#viewFor(nemesis: Nemesis): ClusterView {
		const traitors = (): readonly NodeId[] => this.#traitorsOfRun();
		return {
			nodes: this.#targets,
			random: this.#random,
			now: this.#cluster.clock.now() / 1e6,
			get traitors() {
				return traitors();
			},
			notes: this.#notesOf(nemesis),
			buildOf: (node) => this.#cluster.buildOf?.(node),
			inspect: (node) => this.#cluster.inspect(node),
		};
	}

	/** Chosen when a nemesis first needs them. Half of the time the leader is one of them, because it can do the most damage. */
	#traitorsOfRun(): readonly NodeId[] {
		if (this.#traitors !== undefined) return this.#traitors;
		const { nodes } = this.#cluster;
		const random = this.#cluster.random('traitors');
		const leader = nodes.find((node) => this.#cluster.inspect(node)?.['role'] === 'leader');
		const drawn = random.shuffle(nodes);
		const order =
			leader !== undefined && random.chance(0.5) ? [leader, ...drawn.filter((node) => node !== leader)] : drawn;
		this.#traitors = order.slice(0, this.#traitorsMax);
		return this.#traitors;
	}

	#notesOf({ name }: Nemesis): Map<string, JsonValue> {
		let notes = this.#notes.get(name);
		if (notes === undefined) {
			notes = new Map();
			this.#notes.set(name, notes);
		}
		return notes;
	}

	/**
	 * Heals all faults, except those of one nemesis if it is given. No further fault is injected afterwards. A fault
	 * whose injection is in progress is healed last, and does not prolong the others.
	 */
	#healAll(done: (outcome: NemesisOutcome) => void, except?: string): void {
		this.#ended = true;
		this.#actions.endAll();
		this.#triggeredFaults.end();
		const healRest = (outcome?: NemesisOutcome): void => {
			const keys = [...this.#active.keys()].filter((key) => key !== except);
			if (outcome instanceof Error) done(outcome);
			else if (keys.length > 0) this.#heal(keys, healRest);
			else if (this.#underWay.size > 0) this.#whenSettled = healRest;
			else done('done');
		};
		healRest();
	}

	#settled(): void {
		if (this.#underWay.size > 0) return;
		const then = this.#whenSettled;
		this.#whenSettled = undefined;
		then?.();
	}

	/** Heals the active faults one after the other, the oldest first. */
	#heal(
		names: readonly string[],
		done: (outcome: NemesisOutcome) => void,
		outcome: NemesisOutcome = 'nothing-to-do',
	): void {
		const [key, active] =
			[...this.#active].find(([key, { name }]) => names.includes(key) || names.includes(name)) ?? [];
		if (key === undefined || active === undefined) {
			done(outcome);
			return;
		}
		this.#active.delete(key);
		this.#underWay.add(key);
		const { id, name, fault } = active;
		this.#injector.heal(fault, (error) => {
			this.#underWay.delete(key);
			if (error === undefined) {
				this.#record({ time: this.#cluster.clock.now(), type: 'heal', id, nemesis: name, fault });
				this.#heal(names, done, 'done');
			} else done(error);
			this.#settled();
		});
	}
}
