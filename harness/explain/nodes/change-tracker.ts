import { ChangePattern, type JsonValue, type NodeId, type Operation } from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';

/** The fields of a trace row that are used here. */
export interface TrackedTraceRow {
	readonly time: number;
	readonly kind: string;
	readonly node?: NodeId;
	readonly src?: string;
	readonly dest?: string;
	readonly body?: JsonValue;
	readonly file?: string;
	readonly detail?: JsonValue;
}

/** Nodes that lost a change at the same time. */
export interface Loss {
	readonly time: number;
	readonly nodes: readonly NodeId[];
	/** `crash`: its write was not synced. `replaced`: the node stored other content in its place. */
	readonly how: 'crash' | 'replaced';
}

/** Losses within this time count as one, in nanoseconds. */
const togetherNanos = 10e6;

/** A change on the disk of a node. */
interface Stored {
	readonly file: string;
	/** The number of writes to this file since the change. */
	writes: number;
}

/** Follows a change through the messages and disks of a cluster, to tell which nodes have it. */
export class ChangeTracker {
	readonly #change: Operation;
	readonly #client: string;
	/** Only a grow-only set never loses an element through a later write. */
	readonly #isGrowing: boolean;
	#pattern: ChangePattern | undefined;
	readonly #holders = new Set<NodeId>();
	/** Holders that were killed, and whose disks the trace does not show. */
	readonly #doubtful = new Set<NodeId>();
	readonly #stored = new Map<NodeId, Stored>();
	readonly #losses: { time: number; nodes: NodeId[]; how: Loss['how'] }[] = [];
	/** Whether a node replicated the change to another one. Otherwise nothing is known about the other nodes. */
	#isPassedOn = false;
	/** The holders when each reply to the client was sent. */
	readonly #atReply = new Map<string, readonly NodeId[]>();
	#atAcknowledgement: readonly NodeId[] | undefined;

	constructor(change: Operation) {
		this.#change = change;
		this.#client = `c${change.process}`;
		this.#isGrowing = change.f === 'add';
	}

	/** The nodes that had the change when it was acknowledged; undefined if that is unknown. */
	get atAcknowledgement(): readonly NodeId[] | undefined {
		return this.#isPassedOn ? this.#atAcknowledgement : undefined;
	}

	/** The nodes that still have it, or had it when they were last heard of. */
	get holders(): readonly NodeId[] {
		return [...this.#holders].sort();
	}

	/** The holders that cannot have lost it unnoticed. */
	get certainHolders(): readonly NodeId[] {
		return this.holders.filter((node) => !this.#doubtful.has(node));
	}

	get losses(): readonly Loss[] {
		return this.#losses;
	}

	/** Reads the rows in order, starting at the invocation of the change. */
	read(row: TrackedTraceRow): void {
		const { kind, src = '', dest = '', body, node = '', file = '', detail } = row;
		if (kind === 'send') this.#send(src, dest, body ?? null);
		else if (kind === 'deliver') this.#deliver(row, src, dest, body ?? null);
		else if (kind === 'append' || kind === 'replace') this.#write(row, node, file, detail);
		else if (kind === 'lost') this.#lose(row, node, file, Number(detail));
		else if (kind === 'kill') this.#kill(row, node);
	}

	#send(src: string, dest: string, body: JsonValue): void {
		if (src === this.#client) this.#pattern ??= ChangePattern.from(this.#change, body);
		else if (dest === this.#client) this.#atReply.set(replyOf(src, body), this.holders);
		else if (!this.#isPassedOn && !isClient(src) && !isClient(dest)) this.#isPassedOn = this.#has(body);
	}

	#deliver({ time }: TrackedTraceRow, src: string, dest: string, body: JsonValue): void {
		if (dest === this.#client) {
			// Outside the simulation the trace contains only the arrival of a reply.
			if (time <= this.#change.completedAt)
				this.#atAcknowledgement = this.#atReply.get(replyOf(src, body)) ?? this.holders;
		} else if (!isClient(dest) && !this.#holders.has(dest) && this.#has(body)) this.#holders.add(dest);
	}

	#write({ time, kind }: TrackedTraceRow, node: NodeId, file: string, detail: JsonValue | undefined): void {
		const stored = this.#stored.get(node);
		if (this.#has(detail, file)) {
			this.#holders.add(node);
			if (stored === undefined) this.#stored.set(node, { file, writes: 1 });
			else stored.writes++;
			return;
		}
		const isSameFile = stored?.file === file;
		if (isSameFile) stored.writes++;
		const isReplaced = kind === 'replace' && (isSameFile || this.#isAboutKey(file));
		if (isReplaced && this.#isGrowing && this.#holders.has(node)) this.#forget(time, node, 'replaced');
	}

	/** A crash loses the last writes to a file. */
	#lose({ time }: TrackedTraceRow, node: NodeId, file: string, count: number): void {
		const stored = this.#stored.get(node);
		if (stored?.file === file && count >= stored.writes) this.#forget(time, node, 'crash');
	}

	/** If the change is recognizable in what nodes store, a node that has not stored it loses it in a crash. */
	#kill({ time }: TrackedTraceRow, node: NodeId): void {
		if (!this.#holders.has(node) || this.#stored.has(node)) return;
		if (this.#stored.size > 0) this.#forget(time, node, 'crash');
		else this.#doubtful.add(node);
	}

	#forget(time: number, node: NodeId, how: Loss['how']): void {
		this.#holders.delete(node);
		this.#stored.delete(node);
		const last = this.#losses.at(-1);
		if (last?.how === how && time - last.time < togetherNanos) last.nodes.push(node);
		else this.#losses.push({ time, nodes: [node], how });
	}

	#has(content: JsonValue | undefined, file = ''): boolean {
		return this.#pattern?.isIn(content, this.#change.key === undefined || this.#isAboutKey(file)) === true;
	}

	/** Whether a file is named after the key: `key/cart2`. */
	#isAboutKey(file: string): boolean {
		const { key } = this.#change;
		return key !== undefined && file.split('/').includes(String(key));
	}
}

function replyOf(src: string, body: JsonValue): string {
	const { in_reply_to: id = null } = (body ?? {}) as { readonly [field: string]: JsonValue };
	return `${src} ${JSON.stringify(id)}`;
}
