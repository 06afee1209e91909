import {
	type FaultEvent,
	type FaultKind,
	type HistoryEvent,
	isAnswer,
	type NodeId,
	outcomeOf,
	takesNodesDown,
	type Workload,
} from '../../../model/index.ts';
import type { Clock } from '../../../runtimes/cluster.ts';

/** A kind of operation counts as refused after this many consecutive failures, over at least this time. */
const failuresMin = 3;
const refusingNanosMin = 1e9;

const isInjectedError = (kind: FaultKind): boolean => kind === 'syscall-error';

/** The nodes that got an error, and have not been restarted by a fault since. */
export function nodesAfterError(
	faults: readonly FaultEvent[],
	isError: (kind: FaultKind) => boolean = isInjectedError,
): readonly NodeId[] {
	const nodes = new Set<NodeId>();
	for (const event of faults) track(nodes, event, isError);
	return [...nodes];
}

function track(nodes: Set<NodeId>, { type, fault }: FaultEvent, isError = isInjectedError): void {
	if (type !== 'inject' || !('nodes' in fault)) return;
	if (isError(fault.kind)) for (const node of fault.nodes) nodes.add(node);
	if (takesNodesDown(fault.kind)) for (const node of fault.nodes) nodes.delete(node);
}

/** For a run whose next fault waits for the node: how long it may refuse, and how long it may be silent, in nanoseconds. */
interface Patience {
	readonly clock: Clock;
	readonly refusingNanos: number;
	readonly silentNanos: number;
}

/** A program may refuse to work from an injected error until its next start. This restarts it then, as an operator would. */
export class RefusalWatch {
	readonly #workload: Workload;
	readonly #restart: (nodes: readonly NodeId[]) => void;
	readonly #patience: Patience | undefined;
	#cancelWait = (): void => {};
	readonly #nodes = new Set<NodeId>();
	/** Whether an operation has been served since the last error. */
	#hasServed = false;
	readonly #failing = new Map<string, { readonly since: number; readonly count: number }>();

	constructor(workload: Workload, restart: (nodes: readonly NodeId[]) => void, patience?: Patience) {
		this.#patience = patience;
		this.#workload = workload;
		this.#restart = restart;
	}

	onFault(event: FaultEvent): void {
		track(this.#nodes, event);
		if (event.type === 'inject' && event.fault.kind === 'syscall-error') this.#awaitAnswer();
		if (this.#nodes.size === 0) this.#failing.clear();
	}

	onEvent(event: Omit<HistoryEvent, 'index'>): void {
		if (this.#nodes.size === 0 || event.type === 'invoke') return;
		const { f, time } = event;
		const refusingNanos = Math.min(refusingNanosMin, this.#patience?.refusingNanos ?? refusingNanosMin);
		const { since, count } = this.#failing.get(f) ?? { since: time, count: 0 };
		if (isAnswer(outcomeOf(event, this.#workload))) {
			this.#failing.delete(f);
			this.#hasServed = true;
		} else if (count + 1 < failuresMin || time - since < refusingNanos)
			this.#failing.set(f, { since, count: count + 1 });
		else this.#restartAll();
	}

	/**
	 * Call it when the last fault is healed. A node that hangs shows too few failures before the final operations, so it
	 * is restarted now if nothing has been served since its error.
	 */
	onHealed(): void {
		this.#cancelWait();
		if (this.#nodes.size > 0 && !this.#hasServed) this.#restartAll();
	}

	#awaitAnswer(): void {
		this.#hasServed = false;
		this.#cancelWait();
		if (this.#patience === undefined) return;
		this.#cancelWait = this.#patience.clock.setTimer(Math.ceil(this.#patience.silentNanos), () => this.onHealed());
	}

	#restartAll(): void {
		this.#restart([...this.#nodes]);
		this.#nodes.clear();
	}
}
