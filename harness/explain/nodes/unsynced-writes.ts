import { changedValue } from '../../model/client/change-pattern.ts';
import type { JsonValue, NodeId, Operation, StoryStep } from '../../model/index.ts';
import { countOf, formatDuration } from '../../model/support/words.ts';
import { formatValue } from '../describe-operation.ts';
import type { TrackedTraceRow } from './change-tracker.ts';

interface Write {
	readonly time: number;
	/** Whether the written text contains the value of the change. False for binary files. */
	readonly hasValue: boolean;
	/** The directory change that it made, for files of WASI programs: `the removal of log`. */
	readonly renaming: string | undefined;
	/** Whether the disk reported the write as synced. */
	isReported: boolean;
}

/** What a power failure lost, or a mere crash if the node had not written the change at all. */
interface Loss {
	readonly node: NodeId;
	readonly acknowledgedAt: number;
	readonly time: number;
	/** The most relevant unsynced write, its file, and how many writes that file lost. */
	readonly write?: Write & { readonly file: string; readonly lostWith: number };
	/** The change had been on the disk: the node has overwritten it. */
	readonly wasSynced?: boolean;
}

/** A sync that failed while the node handled the change. */
interface FailedSync {
	readonly node: NodeId;
	readonly time: number;
	readonly file: string;
}

/**
 * Detects whether a node acknowledged a change before its writes for that change were durable. Any runtime can record
 * the rows that this needs: writes (`append`, `replace`), `kill`, and writes lost in a power failure (`lost`), each
 * with node and file. For Linux programs in the simulation, `../causes/` does this instead.
 */
export class UnsyncedWriteDetector {
	readonly #change: Operation;
	readonly #until: number;
	readonly #client: string;
	/** The value as it appears in text: `996`. */
	readonly #value: string;
	/** The writes to each file of each node since the call of the change. */
	readonly #writes = new Map<string, Write[]>();
	/** What each sync in progress covers, by its node and its number. */
	readonly #syncs = new Map<string, readonly Write[]>();
	#reply: { readonly node: NodeId; readonly time: number } | undefined;
	#loss: Loss | undefined;
	readonly #failedSyncs: FailedSync[] = [];

	/** @param until when the change was missed: what happens later does not matter */
	constructor(change: Operation, until: number = Number.POSITIVE_INFINITY) {
		this.#change = change;
		this.#until = until;
		this.#client = `c${change.process}`;
		this.#value = formatValue(changedValue(change));
	}

	read({ time, kind, node = '', src = '', dest, file = '', body, detail }: TrackedTraceRow): void {
		if (time < this.#change.invokedAt || time > this.#until) return;
		const key = `${node} ${file}`;
		if (kind === 'append' || kind === 'replace') {
			const renaming = renamingIn(detail);
			const write = { time, hasValue: renaming === undefined && this.#isIn(detail), renaming, isReported: false };
			this.#writes.set(key, [...(this.#writes.get(key) ?? []), write]);
		} else if (kind === 'sync') this.#syncs.set(`${node} ${detail}`, this.#coveredBy(node, file));
		else if (kind === 'synced') for (const write of this.#syncs.get(`${node} ${detail}`) ?? []) write.isReported = true;
		else if (kind === 'kill') this.#kill(time, node);
		else if (kind === 'lost' && typeof detail === 'string') this.#failSync(time, node, file);
		else if (kind === 'lost') this.#lose(time, node, file, Number(detail));
		// The first row of a reply is its sending. Outside the simulation only its arrival is recorded.
		else if (dest === this.#client && time <= this.#change.completedAt && isAnswer(body)) {
			if (kind === 'send' || this.#reply?.node !== src) this.#reply = { node: src, time };
		}
	}

	/** @param files comma-separated; empty means all */
	#coveredBy(node: NodeId, files: string): readonly Write[] {
		const keys = files === '' ? [...this.#writes.keys()] : files.split(',').map((file) => `${node} ${file}`);
		return keys.filter((key) => key.startsWith(`${node} `)).flatMap((key) => this.#writes.get(key) ?? []);
	}

	/** A crash loses what the node had only in memory. */
	#kill(time: number, node: NodeId): void {
		if (this.#reply?.node !== node || this.#writes.size > 0) return;
		this.#loss ??= { node, acknowledgedAt: this.#reply.time, time };
	}

	/** The row of a failed sync has a reason instead of a count. No later sync covers its writes. */
	#failSync(time: number, node: NodeId, files: string): void {
		for (const file of files.split(',')) {
			const writes = this.#writes.get(`${node} ${file}`) ?? [];
			const kept = writes.filter(({ isReported, renaming }) => isReported || renaming !== undefined);
			if (kept.length === writes.length) continue;
			this.#writes.set(`${node} ${file}`, kept);
			this.#failedSyncs.push({ node, time, file: nameOf(file) });
		}
	}

	/** The failed sync that the node ignored when it acknowledged the change, unless it wrote and synced the value again. */
	get #ignoredSync(): FailedSync | undefined {
		const reply = this.#reply;
		if (reply === undefined || this.#loss?.write?.hasValue || this.#wasSynced(reply.node, reply.time)) return undefined;
		return this.#failedSyncs.findLast(({ node, time }) => node === reply.node && time <= reply.time);
	}

	/** A power failure loses the last writes to a file. */
	#lose(time: number, node: NodeId, file: string, count: number): void {
		const key = `${node} ${file}`;
		const writes = this.#writes.get(key) ?? [];
		const kept = writes.slice(0, Math.max(0, writes.length - count));
		const lost = writes.slice(kept.length);
		this.#writes.set(key, kept);
		const reply = this.#reply;
		if (reply?.node !== node || time < reply.time) return;
		const wasSynced = this.#wasSynced(node, reply.time);
		const write = lost.find(({ hasValue }) => hasValue) ?? lost.findLast((one) => one.time <= reply.time);
		if (write === undefined) return;
		const loss = {
			node,
			acknowledgedAt: reply.time,
			time,
			write: { ...write, file: nameOf(file), lostWith: count },
			wasSynced,
		};
		const isFirst = this.#loss === undefined;
		if (isFirst || (this.#loss?.time === time && weightOf(loss) > weightOf(this.#loss))) this.#loss = loss;
	}

	/** Whether a write with the value was on the disk before the reply. */
	#wasSynced(node: NodeId, repliedAt: number): boolean {
		return this.#coveredBy(node, '').some((write) => write.hasValue && write.isReported && write.time <= repliedAt);
	}

	#isIn(detail: JsonValue | undefined): boolean {
		const { base64 } = (detail ?? {}) as { readonly base64?: string };
		const text =
			base64 === undefined ? JSON.stringify(detail ?? null) : Buffer.from(base64, 'base64').toString('latin1');
		return text.split(/[^\w.-]+/).includes(this.#value);
	}

	/**
	 * `n1 acknowledged 996 before it had synced appendonly.aof; its power failed 40 ms later.` Undefined if it lost
	 * nothing that it had written for the change.
	 */
	describe(): string | undefined {
		const failed = this.#ignoredSync;
		if (failed !== undefined)
			return `A sync of ${failed.file} returned EIO before ${failed.node} acknowledged ${this.#value}; the kernel does not retry such a write.`;
		if (this.#loss === undefined) return undefined;
		const { node, acknowledgedAt, time, write, wasSynced } = this.#loss;
		const later = `${formatDuration(time - acknowledgedAt, 2)} later`;
		if (write === undefined)
			return `${node} acknowledged ${this.#value} before it had written it to its disk; it crashed ${later}.`;
		if (write.isReported) {
			return `${node} acknowledged ${this.#value} after its disk had reported ${write.file} as synced, which was not true; its power failed ${later}.`;
		}
		const isLater = write.time > acknowledgedAt;
		if (isLater && wasSynced) {
			return `${node} had synced ${this.#value}, but then wrote ${write.file} again; its power failed before it had synced that.`;
		}
		if (wasSynced && write.renaming === undefined) {
			return `${node} had synced ${this.#value}, but its power failed ${later}, and it lost an unsynced write to ${write.file}.`;
		}
		const what = isLater ? `written it to ${write.file}` : `synced ${write.renaming ?? write.file}`;
		return `${node} acknowledged ${this.#value} before it had ${what}; its power failed ${later}.`;
	}

	/** The write that was not synced, and its loss. */
	steps(): readonly StoryStep[] {
		const failed = this.#ignoredSync;
		if (failed !== undefined)
			return [
				{
					time: failed.time,
					kind: 'state',
					subject: failed.node,
					text: `a sync of ${failed.file} on ${failed.node} returns EIO`,
				},
			];
		if (this.#loss?.write === undefined) return [];
		const { node, time, write } = this.#loss;
		if (write.renaming !== undefined) {
			return [{ time: write.time, kind: 'state', subject: node, text: `${node} does not sync ${write.renaming}` }];
		}
		const [what, among] = write.hasValue ? [` ${this.#value}`, `, ${this.#value} among them`] : ['', ''];
		const texts = [
			[
				write.time,
				`${node} writes${what} to ${write.file}, and ${write.isReported ? 'its disk only says that it is synced' : 'does not sync it'}`,
			],
			[
				time,
				`${node} loses ${countOf(write.lostWith, 'unsynced write')} to ${write.file}${write.lostWith > 1 ? among : ''}`,
			],
		] as const;
		return texts.map(([at, text]) => ({ time: at, kind: 'state', subject: node, text }));
	}
}

/** How well a loss explains what is missing. */
function weightOf({ write, wasSynced = false, acknowledgedAt }: Loss): number {
	if (write === undefined) return 0;
	if (write.renaming !== undefined) return wasSynced ? 3 : 0;
	if (!write.hasValue) return 1;
	return write.time > acknowledgedAt && wasSynced ? 2 : 4;
}

/** For WASI programs, file names are recorded in a journal: see `NameChange`. */
function renamingIn(detail: JsonValue | undefined): string | undefined {
	const { rename, to, unlink, link } = (detail ?? {}) as Readonly<Record<string, JsonValue | undefined>>;
	if (rename !== undefined) return `the rename of ${rename} to ${to}`;
	if (unlink !== undefined) return `the removal of ${unlink}`;
	return link === undefined ? undefined : `the creation of ${link}`;
}

/** TCP packets without a payload are not replies. */
function isAnswer(body: JsonValue | undefined): boolean {
	const { seq, kind } = (body ?? {}) as { readonly seq?: JsonValue; readonly kind?: JsonValue };
	return seq === undefined || kind === 'data';
}

/** For WASI programs, a stored file name includes the inode number: `appendonly.aof#3`. */
export function nameOf(file: string): string {
	return file.replace(/#\d+$/, '');
}
