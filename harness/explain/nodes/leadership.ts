import type { Inspection, JsonValue, NodeId, StoryStep, System } from '../../model/index.ts';
import { describeState } from './describe-state.ts';
import { isLeader, type StateChange } from './node-states.ts';

interface Change {
	readonly time: number;
	readonly node: NodeId;
	/** Whether the node begins to lead, or no longer leads. */
	readonly leadership: 'begins' | 'ends' | 'same';
	readonly term: JsonValue;
	/** Whether the node became leader without a majority. False if votes are unknown. */
	readonly hasTooFewVotes: boolean;
	/** Absent if the system does not describe it. */
	readonly step?: StoryStep;
}

/** The changes of nodes' states that matter for a failure: leaders, and the votes for them. */
export class Leadership {
	readonly #system: Pick<System, 'describeChange'>;
	readonly #nodeCount: number;
	readonly #changes: Change[] = [];
	/** The nodes that voted for a candidate, by term and candidate, for systems whose state has `votedFor`. */
	readonly #voters = new Map<string, Set<NodeId>>();
	/** Whether node states are polled, so that changes are seen late. */
	isLate = false;

	constructor(system: Pick<System, 'describeChange'>, nodeCount: number) {
		this.#system = system;
		this.#nodeCount = nodeCount;
	}

	read(change: StateChange): void {
		const { time, node } = change;
		const before = change.before.state;
		const after = change.after.state;
		const hasStopped = Object.keys(after).length === 0;
		const text = hasStopped ? undefined : describeState(this.#system, change);
		if (change.before.askedAt === undefined) this.#noteVote(node, after);
		else this.isLate = true;
		const led = isLeader(before);
		const leads = isLeader(after);
		if (text === undefined && led === leads) return;
		const leadership = led === leads ? 'same' : leads ? 'begins' : 'ends';
		const votes = leadership === 'begins' ? this.#votesFor(node, after) : this.#nodeCount;
		const hasTooFewVotes = votes <= this.#nodeCount / 2;
		const told = hasTooFewVotes && text !== undefined ? `${text} with ${votes} of ${this.#nodeCount} votes` : text;
		const step = told !== undefined && { step: { time, kind: 'state', subject: node, text: told } as const };
		this.#changes.push({ time, node, leadership, term: after['term'] ?? null, hasTooFewVotes, ...step });
	}

	#noteVote(node: NodeId, { term, votedFor }: Inspection): void {
		if (typeof votedFor !== 'string') return;
		const election = `${term} ${votedFor}`;
		const voters = this.#voters.get(election);
		if (voters === undefined) this.#voters.set(election, new Set([node]));
		else voters.add(node);
	}

	/** The number of votes; that of all nodes if votes are unknown. */
	#votesFor(node: NodeId, { term }: Inspection): number {
		return this.#voters.get(`${term} ${node}`)?.size ?? this.#nodeCount;
	}

	/** Every change that the system describes, in order. */
	get steps(): readonly StoryStep[] {
		return stepsOf(this.#changes);
	}

	/** New and former leaders since a time, in order. */
	since(time: number): readonly StoryStep[] {
		return stepsOf(this.#changes.filter((change) => change.time >= time && change.leadership !== 'same'));
	}

	/** How each node that led at a time became leader. */
	leadersAt(time: number): ReadonlyMap<NodeId, readonly StoryStep[]> {
		const leaders = new Map<NodeId, readonly StoryStep[]>();
		for (const change of this.#changes) {
			if (change.time > time) break;
			if (change.leadership === 'begins') leaders.set(change.node, stepsOf([change]));
			else if (change.leadership === 'ends') leaders.delete(change.node);
		}
		return leaders;
	}

	/**
	 * How a node became leader; empty unless it leads. With the votes if there were too few of them, and with those for
	 * another leader of the same term.
	 */
	electionOf(node: NodeId | undefined): readonly StoryStep[] {
		const won = this.#changes.findLast((change) => change.node === node && change.leadership !== 'same');
		if (won?.leadership !== 'begins') return [];
		const sameTerm = this.#changes.filter(({ term, step }) => term !== null && term === won.term && step !== undefined);
		const hasRival = sameTerm.some((change) => change.node !== node && change.leadership === 'begins');
		const votes = sameTerm.filter(({ time, leadership }) => time <= won.time && leadership === 'same');
		return stepsOf(hasRival ? sameTerm : won.hasTooFewVotes ? [...votes, won] : [won]);
	}
}

function stepsOf(changes: readonly Change[]): readonly StoryStep[] {
	return changes.flatMap(({ step }) => (step === undefined ? [] : [step]));
}
