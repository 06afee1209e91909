import { type CallText, matchesCall } from '../../model/fault/fault-point.ts';
import type { Inspection, NodeId } from '../../model/index.ts';
import type { Cluster, ClusterObserver } from '../../runtimes/cluster.ts';
import type { EventPattern } from '../prepare/schedule/fault-schedule.ts';
import type { FaultTrigger, Participants } from '../prepare/schedule/plan-schedule.ts';
import type { NemesisOutcome, NemesisProcess } from './faults/nemesis-process.ts';

const nanosPerMs = 1e6;

/**
 * Waits for the events of a schedule's statements and executes their orders. An order runs right after its event, in
 * virtual time at the same instant: the node has handled the event, and its messages are still in transit.
 */
export class TriggerWatch implements ClusterObserver {
	readonly call: ClusterObserver['call'];
	readonly #cluster: Cluster;
	readonly #nemesisProcess: NemesisProcess;
	readonly #failed: (error: Error) => void;
	#waiting: readonly FaultTrigger[];

	/** @param failed called if a fault could not be injected or healed */
	constructor(
		triggers: readonly FaultTrigger[],
		cluster: Cluster,
		nemesisProcess: NemesisProcess,
		failed: (error: Error) => void,
	) {
		this.#waiting = triggers;
		if (triggers.some((trigger) => whenOf(trigger).event.kind === 'call'))
			this.call = (node, call) => this.#called(node, call);
		this.#cluster = cluster;
		this.#nemesisProcess = nemesisProcess;
		this.#failed = failed;
	}

	/** Begins to watch. If a node already has the awaited role, this counts as an event. */
	begin(): void {
		this.#cluster.watch(this);
		for (const node of this.#cluster.nodes) {
			const { role } = this.#cluster.inspect(node) ?? {};
			if (role !== undefined) this.state(node, { role });
		}
	}

	message(kind: 'sent' | 'arrives', src: string, dest: string, type: string): void {
		for (const trigger of this.#waiting) {
			const { event } = whenOf(trigger);
			if (event.kind === kind && event.type === type && fits(event.from, src) && fits(event.to, dest)) {
				this.#fire(trigger, { sender: src, receiver: dest });
			}
		}
	}

	state(node: NodeId, changes: Inspection): void {
		for (const trigger of this.#waiting) {
			if (isAbout(whenOf(trigger).event, node, changes)) this.#fire(trigger, { it: node });
		}
	}

	#called(node: NodeId, call: CallText): void {
		for (const trigger of this.#waiting) {
			const { event } = whenOf(trigger);
			if (event.kind === 'call' && event.nodes.includes(node) && matchesCall(event, call))
				this.#fire(trigger, { it: node });
		}
	}

	#fire(trigger: FaultTrigger, participants: Participants): void {
		this.#soon(0, () => {
			const key = this.#waiting.includes(trigger) ? trigger.aim(participants, this.#cluster.nodes) : undefined;
			if (key === undefined) return;
			// Removed before the fault is injected, because the next event may occur during the injection.
			if (whenOf(trigger).once) this.#waiting = this.#waiting.filter((other) => other !== trigger);
			this.#nemesisProcess.perform('inject', trigger.nemesis, (outcome) => this.#injected(trigger, key, outcome), key);
		});
	}

	#injected(trigger: FaultTrigger, key: string, outcome: NemesisOutcome): void {
		if (outcome instanceof Error) this.#failed(outcome);
		if (outcome === 'nothing-to-do' && whenOf(trigger).once) this.#waiting = [...this.#waiting, trigger];
		if (outcome !== 'done') return;
		const { action } = trigger.statement;
		const forMs = action.kind === 'heal' ? undefined : action.forMs;
		if (forMs === undefined) return;
		this.#soon(forMs * nanosPerMs, () =>
			this.#nemesisProcess.perform('heal', key, (healed) => {
				if (healed instanceof Error) this.#failed(healed);
			}),
		);
	}

	/** A timer runs outside the driver, so errors must be reported to the driver. */
	#soon(nanos: number, then: () => void): void {
		this.#cluster.clock.setTimer(nanos, () => {
			try {
				then();
			} catch (error) {
				this.#failed(error as Error);
			}
		});
	}
}

function whenOf({ statement }: FaultTrigger): { readonly event: EventPattern; readonly once: boolean } {
	return statement.timing as Extract<typeof statement.timing, { kind: 'when' }>;
}

function isAbout(event: EventPattern, node: NodeId, changes: Inspection): boolean {
	if (event.kind === 'becomes') return fits(event.node, node) && changes['role'] === event.role;
	return event.kind === 'changes' && fits(event.node, node) && event.field in changes;
}

function fits(wanted: string | undefined, actual: string): boolean {
	return wanted === undefined || wanted === actual;
}
