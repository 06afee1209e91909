import { describeFaultPoint } from '../../model/fault/fault-point.ts';
import {
	type AimedFault,
	type ClusterFault,
	type FaultEvent,
	faultTraits,
	isAimed,
	type NodeId,
	type ReachedCall,
} from '../../model/index.ts';
import type { ArmedFault, Cluster } from '../../runtimes/cluster.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { TriggeredFault } from '../prepare/schedule/plan-triggered-fault.ts';
import { awaitLastRetry, awaitTimeout, MessageDelays } from './caller-patience.ts';

/** A fault that was cancelled before it was injected. */
export interface MissedFault {
	readonly fault: AimedFault;
	/** The number of calls at each fault point that the node reached while the fault waited. */
	readonly reached: ReadonlyMap<string, number>;
}

/** The run into which faults are injected, from time 0 on. */
export interface InjectionListener {
	record(event: FaultEvent): void;
	failed(error: Error): void;
}

interface ChosenFault extends TriggeredFault {
	/** Set if further messages are delayed after it. */
	readonly delays?: MessageDelays | undefined;
}

interface Waiting extends ChosenFault {
	readonly armed: ArmedFault;
	/** The last checkpoint, and the number of calls at the fault point until then. */
	checkpoint?: { readonly time: number; readonly calls: number };
}

/** A nemesis that has not chosen its call yet. */
interface Choosing {
	readonly name: string;
	readonly stop: () => void;
	/** The last checkpoint, and the number of calls since then, by node and fault point. */
	checkpoint: { readonly time: number; readonly callsSince: Map<string, number> };
}

interface Active extends Omit<ChosenFault, 'fault'> {
	readonly id: number;
	readonly fault: ClusterFault;
	/** What is armed again after the healing. */
	readonly next?: TriggeredFault;
}

/** A first start may hang after an injected error. That is no bug, so the node is restarted after this time. */
const startAfterErrorMs = 30_000;
const restartMs = 50;
const betweenDelaysMs = 1_000;

/**
 * The triggered faults of one run. It arms them, records their injections and heals them. A fault can be injected during the
 * first start, so its events are kept until the run begins, and then have negative times.
 */
export class TriggeredFaults {
	/** The faults that are armed before the first start. */
	readonly planned: readonly TriggeredFault[];
	readonly #waiting = new Set<Waiting>();
	readonly #choosing = new Set<Choosing>();
	readonly #active = new Set<Active>();
	readonly #missed = new Map<string, MissedFault>();
	readonly #injectedNames = new Set<string>();
	/** Their times count from the first start. */
	readonly #early: FaultEvent[] = [];
	#cluster!: Cluster;
	#listener: InjectionListener | undefined;
	#nextId = 0;

	constructor(planned: readonly TriggeredFault[] = []) {
		this.planned = planned;
	}

	/** Whether a fault has been injected and will heal by itself. */
	get isHealing(): boolean {
		return this.#active.size > 0 && [...this.#active].some(({ forMs }) => forMs !== undefined);
	}

	/** The id of the next fault of the run, also of one without a fault point. */
	nextId(): number {
		return this.#nextId++;
	}

	hasInjected(name: string): boolean {
		return this.#injectedNames.has(name);
	}

	missed(name: string): MissedFault | undefined {
		return this.#missed.get(name);
	}

	beforeFirstStart(cluster: Cluster): void {
		this.#cluster = cluster;
		for (const triggered of this.planned) if (triggered.trigger === undefined) this.arm(triggered);
	}

	/** Call it at time 0. It passes on the events of the first start. */
	begin(cluster: Cluster, listener: InjectionListener): void {
		this.#cluster = cluster;
		this.#listener = listener;
		for (const event of this.#early) listener.record({ ...event, time: event.time - cluster.startNanos });
		for (const triggered of this.planned) if (triggered.trigger !== undefined) this.arm(triggered);
		this.checkpoint();
	}

	arm(triggered: TriggeredFault): void {
		this.#arm(triggered);
		this.checkpoint();
	}

	/** Asks `choose` at each call until it returns a fault, which is injected at once. `chosen` is called then. */
	waitForCall(name: string, choose: (call: ReachedCall) => AimedFault | undefined, chosen: () => void): void {
		this.#listen(name, (call) => {
			const fault = choose(call);
			if (fault === undefined) return undefined;
			chosen();
			return faultTraits[fault.kind].needsMs === 'timeout'
				? { name, fault, forMs: 'timeout', delays: new MessageDelays(choose) }
				: { name, fault };
		});
	}

	/** The delays go on until the nemesis is healed. */
	#delayAgain({ name, delays }: Active): void {
		if (delays === undefined) return;
		const { clock } = this.#cluster;
		const from = clock.now() + (1 + this.#cluster.random('delays').next()) * betweenDelaysMs * 1e6;
		this.#listen(name, (call) => {
			const next = clock.now() >= from ? delays.at(call) : undefined;
			return next && { name, ...next, delays };
		});
	}

	#listen(name: string, choose: (call: ReachedCall) => ChosenFault | undefined): void {
		const stop = this.#cluster.hearCalls?.((call) => {
			const { time, callsSince } = choosing.checkpoint;
			const key = `${call.node} ${describeFaultPoint(call.at)}`;
			const earlier = callsSince.get(key) ?? 0;
			callsSince.set(key, earlier + 1);
			const chosen = choose(call);
			if (chosen === undefined) return;
			this.#stopChoosing(choosing);
			this.#arm(chosen).checkpoint = { time, calls: -earlier };
		});
		if (stop === undefined) throw this.#noFaultPoints();
		const choosing: Choosing = { name, stop, checkpoint: { time: this.#cluster.clock.now(), callsSince: new Map() } };
		this.#choosing.add(choosing);
	}

	#stopChoosing(choosing: Choosing): void {
		choosing.stop();
		this.#choosing.delete(choosing);
	}

	#arm(triggered: ChosenFault): Waiting {
		// The ledger tells faults apart by their identity.
		const fault = { ...triggered.fault };
		const armed = this.#cluster.arm?.(fault, () => this.#fire(waiting));
		if (armed === undefined) throw this.#noFaultPoints();
		const waiting: Waiting = { ...triggered, fault, armed };
		this.#waiting.add(waiting);
		return waiting;
	}

	#noFaultPoints(): RuntimeError {
		return new RuntimeError('unsupported-fault', `The ${this.#cluster.runtime} runtime has no fault points`);
	}

	/** Notes how often each awaited fault point has been reached. Call it before each operation: see `FaultEvent.armed`. */
	checkpoint(): void {
		if (this.#waiting.size + this.#choosing.size === 0 || this.#listener === undefined) return;
		const time = this.#cluster.clock.now();
		for (const choosing of this.#choosing)
			if (choosing.checkpoint.time !== time) choosing.checkpoint = { time, callsSince: new Map() };
		for (const waiting of this.#waiting) {
			if (waiting.checkpoint?.time === time) continue;
			waiting.checkpoint = { time, calls: waiting.armed.reached().get(describeFaultPoint(waiting.fault.at)) ?? 0 };
		}
	}

	/** Cancels and heals the faults of these nemeses, by default of all. Returns whether there were any. */
	end(names?: readonly string[]): boolean {
		if (this.#waiting.size + this.#choosing.size + this.#active.size === 0) return false;
		const isNamed = ({ name }: { readonly name: string }): boolean => names?.includes(name) ?? true;
		const choosing = [...this.#choosing].filter(isNamed);
		for (const one of choosing) this.#stopChoosing(one);
		const cancelled = choosing.length + this.#cancel(isNamed);
		const active = [...this.#active].filter(isNamed);
		for (const one of active) this.#heal(one);
		return cancelled + active.length > 0;
	}

	/** Returns the number of cancelled faults. */
	#cancel(matches: (waiting: Waiting) => boolean): number {
		const waiting = [...this.#waiting].filter(matches);
		for (const one of waiting) {
			this.#waiting.delete(one);
			this.#missed.set(one.name, { fault: one.fault, reached: new Map(one.armed.reached()) });
			one.armed.cancel();
		}
		return waiting.length;
	}

	/** Kills and restarts nodes that refuse to work after an injected error. */
	restart(nodes: readonly NodeId[]): void {
		const fault = { kind: 'crash', nodes } as const;
		this.checkpoint();
		this.#cluster.inject(fault, () => this.#injected({ name: 'restart-after-error', fault, forMs: restartMs }));
	}

	#fire(waiting: Waiting): void {
		const { name, fault, forMs, delays, checkpoint } = waiting;
		this.#waiting.delete(waiting);
		this.#injectedNames.add(name);
		const facts = fault.kind === 'crash' ? this.#cluster.factsOfLastFault?.() : undefined;
		const armed = checkpoint && { time: checkpoint.time, occurrence: fault.at.occurrence - checkpoint.calls };
		const file = waiting.armed.file();
		if (waiting.trigger === 'once') this.#cancel((other) => other.name === name);
		const next = waiting.trigger === 'always' && { next: { name, fault, forMs, trigger: waiting.trigger } };
		this.#injected(
			{ name, fault, forMs, delays, ...next },
			{ ...facts, ...(armed && { armed }), ...(file && { file }) },
		);
		if (fault.kind !== 'syscall-error' || this.#listener !== undefined) return;
		this.#cluster.clock.setTimer(startAfterErrorMs * 1e6, () => {
			if (this.#listener === undefined) this.restart(fault.nodes);
		});
	}

	#injected(injected: Omit<Active, 'id'>, details: Partial<FaultEvent> = {}): void {
		const active = { ...injected, id: this.nextId() };
		this.#active.add(active);
		this.#record('inject', active, details);
		const { fault, forMs } = active;
		const cluster = this.#cluster;
		if (typeof forMs === 'number') cluster.clock.setTimer(forMs * 1e6, () => this.#expire(active));
		if (forMs === 'retries' && isAimed(fault)) awaitLastRetry(cluster, fault, () => this.#expire(active));
		if (forMs === 'timeout' && isAimed(fault))
			awaitTimeout(cluster, fault, (timeoutMs) => {
				active.delays?.measured(fault, timeoutMs);
				this.#expire(active);
			});
	}

	#expire(active: Active): void {
		if (!this.#active.has(active)) return;
		if (active.next !== undefined) this.arm(active.next);
		this.#delayAgain(active);
		this.#heal(active);
	}

	#heal(active: Active): void {
		if (!this.#active.delete(active)) return;
		this.checkpoint();
		this.#cluster.heal(active.fault, (error) => {
			if (error === undefined) this.#record('heal', active);
			else if (this.#listener === undefined) throw error;
			else this.#listener.failed(error);
		});
	}

	#record(type: FaultEvent['type'], { id, name, fault }: Active, details: Partial<FaultEvent> = {}): void {
		const { clock, startNanos } = this.#cluster;
		const event = { time: clock.now(), type, id, nemesis: name, fault, ...details };
		if (this.#listener === undefined) this.#early.push({ ...event, time: event.time + startNanos });
		else this.#listener.record(event);
	}
}
