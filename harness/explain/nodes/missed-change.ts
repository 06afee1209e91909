import { changedValue } from '../../model/client/change-pattern.ts';
import type { Missed, NodeId, Operation, StoryStep } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { formatValue } from '../describe-operation.ts';
import { endOf } from '../proof.ts';
import type { StorySubject } from '../subject.ts';
import { ChangeTracker, type Loss, type TrackedTraceRow } from './change-tracker.ts';
import { appliedOf } from './describe-state.ts';
import type { Leadership } from './leadership.ts';
import type { NodeStates } from './node-states.ts';
import { UnsyncedWriteDetector } from './unsynced-writes.ts';

/** Follows a change from its invocation until an operation missed it, and says where it was lost. */
export class MissedChange {
	readonly #subject: StorySubject;
	readonly #change: Operation;
	readonly #by: Operation;
	/** The value that was written or added: `1573`. */
	readonly #value: string;
	readonly #tracker: ChangeTracker;
	readonly #unsynced: UnsyncedWriteDetector;
	readonly #leadership: Leadership;
	/** The node that missed the change; undefined if no message shows it. */
	readonly #reader: NodeId | undefined;
	/** The last log entry that a node had applied just before it acknowledged the change, which is a later entry. */
	#appliedBefore = Number.NEGATIVE_INFINITY;
	/** `3 of its 5 log entries`, if the node that missed the change had not applied it; otherwise undefined. */
	#applied: string | undefined;

	/** Whether that node certainly had the change when it sent its answer. It may get it before the answer arrives. */
	#hadIt = false;

	/** @param leadership reads the same trace */
	constructor(subject: StorySubject, { change, by, node }: Missed, leadership: Leadership) {
		this.#subject = subject;
		this.#change = subject.run.history.operation(change);
		this.#by = subject.run.history.operation(by);
		this.#value = formatValue(changedValue(this.#change));
		this.#tracker = new ChangeTracker(this.#change);
		this.#unsynced = new UnsyncedWriteDetector(this.#change);
		this.#leadership = leadership;
		this.#reader = node ?? subject.anomaly.answeredBy?.[by]?.node;
	}

	/** Whether messages and disks are relevant at this time. */
	covers(time: number): boolean {
		return time >= this.#change.invokedAt && time <= this.#by.completedAt;
	}

	/** @param states the states of all nodes before this row */
	read(row: TrackedTraceRow, states: NodeStates): void {
		this.#tracker.read(row);
		if (!this.#subject.setup.isLinuxProgram) this.#unsynced.read(row);
		const { time, kind, src = '', dest } = row;
		if (kind === 'send' && src === this.#reader && dest === `c${this.#by.process}`)
			this.#hadIt = this.#tracker.certainHolders.includes(src);
		const { state, askedAt } = states.of(src);
		const { lastApplied } = state;
		if (kind !== 'send' || askedAt !== undefined || typeof lastApplied !== 'number') return;
		if (dest === `c${this.#change.process}` && time <= this.#change.completedAt) this.#appliedBefore = lastApplied;
		if (dest === `c${this.#by.process}` && time >= this.#by.invokedAt)
			this.#applied = lastApplied <= this.#appliedBefore ? appliedOf(state) : undefined;
	}

	/** How the nodes lost the change. */
	losses(): readonly StoryStep[] {
		const { losses } = this.#tracker;
		if (losses.length === 0) return this.#unsynced.steps();
		return losses.map((loss) => ({
			time: loss.time,
			kind: 'state',
			subject: [...loss.nodes],
			text: this.#describeLoss(loss),
		}));
	}

	/** The election of the node that missed the change, and of all leaders if there were several when it was acknowledged. */
	elections(): readonly StoryStep[] {
		const leaders = this.#leadersThen;
		return [...this.#leadership.electionOf(this.#reader), ...(leaders.size > 1 ? [...leaders.values()].flat() : [])];
	}

	/** `2 of 3 nodes have it: n1 and n2`, when the change is acknowledged. Undefined if messages do not show it. */
	describeHolders(): string | undefined {
		const had = this.#holdersThen;
		if (had === undefined) return undefined;
		const share = `${had.length} of ${this.#subject.setup.nodes.length} nodes ${had.length === 1 ? 'has' : 'have'} it`;
		return had.length === 0 ? share : `${share}: ${listOf(had)}`;
	}

	/** `n3 has it`, if the node that missed the change certainly has it. */
	describeReader(): string | undefined {
		return this.#hadIt ? `${this.#reader} has it` : undefined;
	}

	/** One sentence; undefined if the trace shows no cause. */
	cause(): string | undefined {
		const had = this.#holdersThen;
		if (had !== undefined) return this.#tooFewHolders(had) ?? this.#lag();
		return this.#unsynced.describe() ?? this.#powerFailure() ?? this.#twoLeaders() ?? this.#lag();
	}

	/** Nodes with different roles are no replicas of each other. */
	get #holdersThen(): readonly NodeId[] | undefined {
		return this.#subject.setup.backends.length === 0 ? this.#tracker.atAcknowledgement : undefined;
	}

	get #leadersThen(): ReadonlyMap<NodeId, readonly StoryStep[]> {
		return this.#leadership.leadersAt(endOf(this.#change, this.#subject.run.history));
	}

	/** The change was acknowledged before enough nodes had it, or they lost it. */
	#tooFewHolders(had: readonly NodeId[]): string | undefined {
		const { holders, losses } = this.#tracker;
		const count = this.#subject.setup.nodes.length;
		const needsMajority = this.#subject.anomaly.answeredBy?.[this.#change.invoked]?.part?.includes('term') === true;
		const isTooFew = had.length > 0 && had.length < count && had.length <= (needsMajority ? count / 2 : 1);
		if (isTooFew) return `Only ${listOf(had)} of the ${count} nodes had ${this.#value} when it was acknowledged.`;
		const crashed = new Set(losses.flatMap(({ how, nodes }) => (how === 'crash' ? nodes : [])));
		if (crashed.size === 0 || holders.length > (needsMajority ? count / 2 : 0)) return undefined;
		return `${listOf([...crashed].sort())} had crashed and lost ${this.#value}, which was not synced to the disk.`;
	}

	/** The node that missed the change had it, but had not applied it. */
	#lag(): string | undefined {
		const node = this.#reader;
		const applied = this.#applied;
		if (applied === undefined || !this.#hadIt) return undefined;
		return `${node} had ${this.#value}, but had applied only ${applied}.`;
	}

	/** Most nodes lost power in between. For simulated Linux programs, changed runs show whether that matters. */
	#powerFailure(): string | undefined {
		const { run, setup } = this.#subject;
		if (setup.isLinuxProgram) return undefined;
		const failed = new Set(
			run.faults
				.filter(({ type, time }) => type === 'inject' && time >= this.#change.invokedAt && time <= this.#by.invokedAt)
				.flatMap(({ fault }) => (fault.kind === 'crash' && fault.unsynced !== undefined ? fault.nodes : [])),
		);
		if (2 * failed.size <= setup.nodes.length) return undefined;
		const who = failed.size === setup.nodes.length && failed.size > 1 ? 'All nodes' : listOf([...failed].sort());
		return `${who} had crashed in between and lost ${failed.size === 1 ? 'its' : 'their'} unsynced writes.`;
	}

	#twoLeaders(): string | undefined {
		const leaders = [...this.#leadersThen.keys()].sort();
		if (leaders.length < 2) return undefined;
		return this.#leadership.isLate
			? `When ${this.#value} was acknowledged, ${listOf(leaders)} had last been seen as leaders.`
			: `${listOf(leaders)} were leaders at the same time when ${this.#value} was acknowledged.`;
	}

	#describeLoss({ nodes, how }: Loss): string {
		const isOne = nodes.length === 1;
		const who = listOf(nodes);
		if (how === 'crash') return `${who} ${isOne ? 'loses' : 'lose'} ${this.#value}, which was not synced to the disk`;
		const { key } = this.#change;
		return `${who} ${isOne ? 'stores' : 'store'} ${key === undefined ? 'a version' : formatValue(key)} without ${this.#value}`;
	}
}
