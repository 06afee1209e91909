import type { NodeId } from '../../../harness/model/index.ts';
import { signatureOf } from '../signatures/signatures.ts';
import { windowSize } from './agreement.ts';
import { assertions } from './assertions.ts';
import { Checkpoints } from './checkpoints.ts';
import {
	ballotOf,
	type Certificate,
	contentOf,
	digestOfRequests,
	type NewView,
	type Proposal,
	type Status,
	type View,
	type ViewChange,
} from './messages.ts';

/** After a request has waited for this time, a backup suspects the primary. */
const patienceMs = 300;
/** Each view without progress doubles this time, up to this number of times. */
const doublingsMax = 2;
const statusEveryMs = 250;

/**
 * Chapter 5: a new primary (section 4.4). A backup whose request is not executed in time leaves the view: it no longer votes in
 * it, and sends everything that it has prepared. The next primary needs a quorum of such messages. Each committed batch is in
 * one of them, because both quorums share a correct replica. The primary proposes these batches again with the same numbers,
 * and fills gaps with empty batches. The backups compute the same proposals, so they need not trust it.
 */
export abstract class ViewChanges extends Checkpoints {
	private readonly changes = new Map<View, Map<NodeId, ViewChange>>();
	private fruitlessViews = 0;
	private isPatient = false;
	/** Whether the first message of the view is durable. Before that, this primary could start the view differently. */
	private isAnnounced = true;

	protected override awaitExecution(): void {
		if (!this.isPatient && !this.isPrimary && !this.isChanging && this.pending.size > 0) this.loseTrustLater();
	}

	private loseTrustLater(): void {
		this.isPatient = true;
		const timeoutMs = patienceMs * 2 ** Math.min(this.fruitlessViews, doublingsMax);
		this.context.setTimer('trust', timeoutMs, () => {
			this.fruitlessViews++;
			this.leaveFor(this.view + 1);
		});
	}

	private keepTrust(): void {
		this.isPatient = false;
		this.context.cancelTimer('trust');
	}

	protected override hasProgressed(): void {
		if (!this.isChanging) {
			this.fruitlessViews = 0;
			this.keepTrust();
			this.awaitExecution();
		}
		this.propose();
	}

	private leaveFor(view: View): void {
		this.view = view;
		this.isChanging = true;
		this.keepTrust();
		this.write([{ kind: 'left', view }], () => this.sayViewChange(view));
	}

	protected sayViewChange(view: View): void {
		if (view !== this.view || !this.isChanging) return;
		const { id: node } = this.context;
		const content = { node, view, stable: this.stable, prepared: this.preparedSinceCheckpoint() };
		const { signature } = this.signed(contentOf(content));
		const change: ViewChange = { type: 'view_change', ...content, signature };
		this.broadcast(change);
		this.addChange(change);
	}

	/** Resends only what it has already sent, because the record of its promise may not be durable yet. */
	private repeatViewChange(): void {
		if (this.changes.get(this.view)?.has(this.context.id)) this.sayViewChange(this.view);
	}

	protected preparedSinceCheckpoint(): readonly Certificate[] {
		return [...this.slots.values()].flatMap(({ prepared }) => prepared ?? []);
	}

	protected onViewChange(change: ViewChange): void {
		if (change.view < this.view || !this.isValidChange(change)) return;
		this.addChange(change);
		this.follow();
	}

	private isValidChange(change: ViewChange): boolean {
		const { node, view, stable, prepared, signature } = change;
		const isValid = (certificate: Certificate): boolean =>
			certificate.view < view &&
			certificate.number > stable.number &&
			certificate.number <= stable.number + windowSize &&
			this.isProven(
				ballotOf('prepare', certificate.view, certificate.number, digestOfRequests(certificate.requests)),
				certificate.votes,
				this.prepareQuorum(),
			);
		return (
			this.replicas.includes(node) &&
			signature === signatureOf(node, contentOf(change)) &&
			this.isProvenCheckpoint(stable) &&
			prepared.every(isValid)
		);
	}

	private addChange(change: ViewChange): void {
		const { node, view } = change;
		const changes = this.changes.get(view) ?? new Map<NodeId, ViewChange>();
		this.changes.set(view, changes.set(node, change));
		if (!this.isChanging) return;
		const isNextPrimary = view === this.view && this.primaryOf(view) === this.context.id;
		if (isNextPrimary && changes.size >= this.quorum()) this.begin(view, [...changes.values()]);
		else if (!this.isPatient && this.hasQuorumLeft()) this.loseTrustLater();
	}

	/** A replica that has gone on to a later view counts too, because it never repeats its message for this one. */
	private hasQuorumLeft(): boolean {
		const nodes = [...this.changes].flatMap(([view, changes]) => (view >= this.view ? [...changes.keys()] : []));
		return new Set(nodes).size >= this.quorum();
	}

	/** Leaves the view if f + 1 replicas have left it, because at least one of them is correct. */
	private follow(): void {
		const later = new Map<NodeId, View>();
		for (const [view, changes] of this.changes) {
			if (view <= this.view) continue;
			for (const node of changes.keys()) later.set(node, Math.min(view, later.get(node) ?? view));
		}
		if (later.size > this.traitorsMax) this.leaveFor(Math.min(...later.values()));
	}

	/** Starts the view as its primary. */
	private begin(view: View, changes: readonly ViewChange[]): void {
		const proposals = this.proposalsFrom(view, changes);
		this.context.assert.sometimes(proposals.length > 0, assertions.viewChange);
		const votes = proposals.map((proposal) => this.signed(voteFor(proposal)).signature);
		const message: NewView = { type: 'new_view', view, changes, votes };
		this.isAnnounced = false;
		this.enter(message, proposals);
		this.context.storage.sync(() => {
			if (this.firstMessage() !== message) return;
			this.isAnnounced = true;
			this.broadcast(message);
		});
	}

	/** The paper's O: every batch that may be committed, each in its latest view. */
	protected proposalsFrom(view: View, changes: readonly ViewChange[]): readonly Proposal[] {
		const prepared = changes.flatMap((change) => change.prepared);
		const first = Math.max(...changes.map(({ stable }) => stable.number)) + 1;
		const last = Math.max(first - 1, ...prepared.map(({ number }) => number));
		return Array.from({ length: last - first + 1 }, (_, i) => {
			const number = first + i;
			const certificates = prepared.filter((certificate) => certificate.number === number);
			const [latest] = certificates.toSorted((a, b) => b.view - a.view);
			return { view, number, requests: latest?.requests ?? [] };
		});
	}

	protected onNewView(message: NewView): void {
		const { view, changes, votes } = message;
		if (view < this.view || (view === this.view && !this.isChanging)) return;
		const nodes = new Set(changes.map(({ node }) => node));
		if (nodes.size < this.quorum() || nodes.size < changes.length) return;
		if (!changes.every((change) => change.view === view && this.isValidChange(change))) return;
		const proposals = this.proposalsFrom(view, changes);
		const primary = this.primaryOf(view);
		const isSigned = proposals.every((proposal, i) => votes[i] === signatureOf(primary, voteFor(proposal)));
		if (!isSigned || votes.length !== proposals.length) return;
		this.isAnnounced = true;
		this.enter(message, proposals);
	}

	private enter(message: NewView, proposals: readonly Proposal[]): void {
		const { view, votes } = message;
		this.view = view;
		this.isChanging = false;
		this.noteEntry(message, proposals);
		this.keepTrust();
		for (const old of this.changes.keys()) if (old <= view) this.changes.delete(old);
		const primary = this.primaryOf(view);
		for (const [i, proposal] of proposals.entries()) {
			if (!this.isInWindow(proposal.number)) continue;
			const vote = { node: primary, signature: votes[i]! };
			this.accept(proposal, this.isPrimary ? undefined : vote);
		}
		this.proposed.clear();
		this.lastNumber = Math.max(this.executed, this.stable.number, proposals.at(-1)?.number ?? 0);
		this.propose();
		this.awaitExecution();
	}

	/** Reports the progress regularly, because the network may lose messages. */
	protected sayStatusLater(): void {
		this.context.setTimer('status', statusEveryMs, () => {
			const { view, isChanging, executed, stable } = this;
			this.broadcast({ type: 'status', view, isChanging, executed, stable: stable.number });
			if (isChanging) this.repeatViewChange();
			else if (!this.isPrimary) {
				for (const request of this.pending.values()) this.send(this.primaryOf(view), { type: 'request', request });
			}
			this.sayStatusLater();
		});
	}

	protected onStatus(from: NodeId, status: Status): void {
		const isBehind = status.view < this.view || (status.view === this.view && status.isChanging);
		const newView = isBehind && this.isAnnounced ? this.firstMessage() : undefined;
		if (newView?.view === this.view) this.send(from, newView);
		this.help(from, status);
	}
}

function voteFor({ view, number, requests }: Proposal): ReturnType<typeof ballotOf> {
	return ballotOf('prepare', view, number, digestOfRequests(requests));
}
