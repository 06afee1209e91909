import { type Fault, type HistoryEvent, majorityOf, type Nemesis, type Random } from '../../../model/index.ts';

/** The share of pauses and partitions that outlast a failover. The others end at their drawn time, often in the middle of an election. */
const outlastingShare = 1 / 2;
/** The same with `--pace progress`, which has several times as many faults. */
const pacedOutlastingShare = 1 / 8;
/** Functions with a smaller share of the successes may be absent for a long time by chance. */
const commonShare = 1 / 10;
/**
 * A fault lasts at most this many operation timeouts. Clients that wait for an unreachable node use up the first one.
 */
const timeoutFactor = 2;
/** The longest time that a fault lasts after the failover, in nanoseconds. */
const extraMax = 1e9;

export interface FailoverOptions {
	/** The nemeses whose faults may last longer than drawn. */
	readonly nemeses: readonly Nemesis[];
	readonly nodeCount: number;
	/** The duration of the fault phase. */
	readonly timeMs: number;
	readonly operationTimeoutMs: number;
	/** Set with `--pace progress`. A fault may then last for most of the run, so others wait only for the failover, and not for its end. */
	readonly isPaced?: boolean;
	readonly random: Random;
}

/**
 * Makes half of the pauses and partitions of a healthy cluster last until the other nodes serve clients, and a little longer. A
 * deposed leader that still answers is wrong only after its successor has changed something, and how long an election takes depends on the
 * system. Other faults that stop nodes wait until then, because the successor needs a majority.
 */
export class Failover {
	readonly #options: FailoverOptions;
	/** The number of successful operations of each function. */
	readonly #answers = new Map<string, number>();
	#current: Outage | undefined;
	/** Whether a fault reached its maximum duration without a failover. The system may not support failover. */
	#isHopeless = false;

	constructor(options: FailoverOptions) {
		this.#options = options;
	}

	onEvent({ type, process, f, time }: Pick<HistoryEvent, 'type' | 'process' | 'f' | 'time'>): void {
		const outage = this.#current;
		if (type === 'invoke') outage?.askedSince.add(process);
		if (type !== 'ok') return;
		this.#answers.set(f, (this.#answers.get(f) ?? 0) + 1);
		if (outage === undefined || outage.endsAt !== undefined || !outage.askedSince.has(process)) return;
		outage.served.add(f);
		if (this.#commonFunctions().every((common) => outage.served.has(common))) {
			outage.endsAt = time + this.#options.random.next() * Math.min(time - outage.beganAt, extraMax);
		}
	}

	/** Whether a nemesis may inject a fault now. A statement of a schedule has its own time, and never waits. */
	permits({ name, kinds }: Nemesis, time: number): boolean {
		if (this.#current === undefined || !kinds.some(stopsNodes)) return true;
		if (this.#options.isPaced && time >= (this.#current.endsAt ?? Number.POSITIVE_INFINITY)) return true;
		return !this.#options.nemeses.some((nemesis) => nemesis.name === name);
	}

	/** @param others the other active faults */
	injected(nemesis: string, fault: Fault, others: readonly Fault[], time: number): void {
		const { nemeses, nodeCount, random } = this.#options;
		if (this.#isHopeless || !nemeses.some(({ name }) => name === nemesis)) return;
		if (!leavesMajority(fault, nodeCount) || others.some(({ kind }) => stopsNodes(kind))) return;
		if (!random.chance(this.#options.isPaced ? pacedOutlastingShare : outlastingShare)) return;
		this.#current = { nemesis, beganAt: time, askedSince: new Set(), served: new Set(), endsAt: undefined };
	}

	/** Whether the fault of a nemesis may be healed now. */
	permitsHealing(nemesis: string, time: number): boolean {
		const outage = this.#current;
		if (outage?.nemesis !== nemesis) return true;
		const { timeMs, operationTimeoutMs } = this.#options;
		const latest = outage.beganAt + Math.min(timeoutFactor * operationTimeoutMs, timeMs / 2) * 1e6;
		if (time < (outage.endsAt ?? latest)) return false;
		this.#isHopeless = outage.endsAt === undefined;
		this.#current = undefined;
		return true;
	}

	#commonFunctions(): readonly string[] {
		const total = [...this.#answers.values()].reduce((sum, count) => sum + count, 0);
		return [...this.#answers].filter(([, count]) => count >= commonShare * total).map(([f]) => f);
	}
}

/** A fault that lasts until a failover. */
interface Outage {
	readonly nemesis: string;
	readonly beganAt: number;
	/** The clients whose operation began during the fault. */
	readonly askedSince: Set<number>;
	/** The functions that succeeded during the fault. A deposed leader may answer reads, so one function is not enough. */
	readonly served: Set<string>;
	endsAt: number | undefined;
}

function stopsNodes(kind: Fault['kind']): boolean {
	return kind === 'pause' || kind === 'cut' || kind === 'crash' || kind === 'crash-loop';
}

/** Whether the fault leaves a majority of nodes that run and reach each other. */
function leavesMajority(fault: Fault, nodeCount: number): boolean {
	if (fault.kind === 'pause') return nodeCount - fault.nodes.length >= majorityOf(nodeCount);
	return fault.kind === 'cut' && nodeCount > 2;
}
