/** Finds out which messages of a run carry which job. A job is any value that a client has sent, also an element of a set. */
import type { Operation } from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';
import type { Conversation, Exchange } from '../../wire/conversation.ts';
import { looksLikeId, shapeOf, type TrailValue, valuesIn, valuesOfRequest } from './values.ts';

/** A request, a statement or a command, with its response. */
export interface Hop {
	readonly conversation: Conversation;
	readonly exchange: Exchange;
	/** The same for all executions of a statement on the replicas of a role. */
	readonly shape: string;
	/** The jobs in the request. */
	readonly sent: Set<string>;
	/** The jobs in the response, each with its row or entry. */
	readonly returned: Map<string, string>;
}

/** A row of a request or a response. */
interface Row {
	readonly hop: Hop;
	/** The text of a row of a response. */
	readonly item?: string;
	readonly values: readonly TrailValue[];
	readonly sender: string;
	readonly receiver: string;
	readonly time: number;
}

/** The job of each value, for one kind of id: the ids of the jobs themselves, or those of the rows of a table. */
type Ids = ReadonlyMap<string, string>;

/** One way to read the rows of one shape: the values with this label are these ids. */
interface Reading {
	readonly label: string;
	readonly ids: Ids;
	/** The share of the values whose job the sender had seen before, and the mean time since then. */
	readonly known: number;
	readonly age: number;
	/** The number of different jobs. */
	readonly jobs: number;
}

/** The number of values from which a reading is rated. */
const sampleMax = 200;
/** The values of a run take about 400 bytes each. Replicas that exchange their whole state send millions of them. */
const valuesMax = 1_000_000;

/** All exchanges in the order of their requests, as yet without jobs. */
export function hopsOf(conversations: readonly Conversation[]): readonly Hop[] {
	const hops = conversations.flatMap((conversation) =>
		conversation.exchanges.map((exchange): Hop => {
			const shape = `${roleOf(conversation.from)} ${roleOf(conversation.to)} ${shapeOf(exchange.request.text)}`;
			return { conversation, exchange, shape, sent: new Set(), returned: new Map() };
		}),
	);
	return hops.sort((a, b) => a.exchange.request.sentAt - b.exchange.request.sentAt);
}

/** `api` for `api-2`. */
export function roleOf(node: string): string {
	return node.replace(/-?\d+$/, '');
}

/**
 * Fills in the jobs of each hop. Ids are small numbers, so an equal number proves nothing. A column or a field has the ids of jobs only
 * if all its values in the run are such ids, and its senders had seen these jobs before. Another id in the same row, such as the id of
 * the row, stands for the job from then on. Throws if the hops have too many values for the memory.
 *
 * @param jobs the operation that has submitted each job, by its id
 */
export function markJobs(hops: readonly Hop[], jobs: ReadonlyMap<string, Operation>): void {
	const marker = new JobMarker(jobs);
	const groups = new Map<string, Row[]>();
	for (const row of rowsInOrder(hops)) append(groups, `${row.item === undefined} ${row.hop.shape}`, row);
	const open = new Set(groups.values());
	for (let before = Infinity; open.size < before;) {
		before = open.size;
		for (const group of open) if (marker.mark(group)) open.delete(group);
	}
}

/** The rows that have values. */
function rowsInOrder(hops: readonly Hop[]): readonly Row[] {
	let count = 0;
	const rows = hops.flatMap((hop) => {
		const ofHop = rowsOf(hop).filter(({ values }) => values.length > 0);
		for (const { values } of ofHop) count += values.length;
		if (count > valuesMax) throw new Error('the nodes have exchanged too much data');
		return ofHop;
	});
	return rows.sort((a, b) => a.time - b.time);
}

function rowsOf(hop: Hop): readonly Row[] {
	const { from, to, protocol } = hop.conversation;
	const { request, response } = hop.exchange;
	const asked = { hop, sender: from, receiver: to, time: request.sentAt };
	const rows: Row[] = valuesOfRequest(protocol, request.text).map((values) => ({ ...asked, values }));
	if (response === undefined || isClient(from)) return rows;
	const answered = { hop, sender: to, receiver: from, time: response.sentAt };
	return [...rows, ...response.items().map((item) => ({ ...answered, item, values: valuesIn(item) }))];
}

class JobMarker {
	readonly #jobs: ReadonlyMap<string, Operation>;
	readonly #ownIds: Ids;
	readonly #otherIds: Ids[] = [];
	/** When a node has sent or received a job, by `NODE JOB`. */
	readonly #seen = new Map<string, number[]>();
	/** The nodes that have sent or received any job. */
	readonly #reached = new Set<string>();
	/** The names that the ids of jobs have had. */
	readonly #labels = new Set<string>();
	/** The column of each table into which the ids of jobs are inserted. */
	readonly #columns = new Map<string, string>();

	constructor(jobs: ReadonlyMap<string, Operation>) {
		this.#jobs = jobs;
		this.#ownIds = new Map([...jobs.keys()].map((id) => [id, id]));
		for (const [id, { process, invokedAt }] of jobs) append(this.#seen, `c${process} ${id}`, invokedAt);
	}

	/** Marks the jobs in the rows of one shape. Returns false if none is known. */
	mark(rows: readonly Row[]): boolean {
		const reading = this.#bestReading(rows);
		const jobs = rows.map((row) =>
			reading === undefined
				? jobOfRequest(row)
				: row.values.flatMap(({ label, text }) => (label === reading.label ? (reading.ids.get(text) ?? []) : [])),
		);
		if (jobs.every((some) => some.length === 0)) return false;
		for (const [i, row] of rows.entries()) for (const job of jobs[i]!) this.#record(row, job);
		if (reading !== undefined && !reading.label.endsWith('+')) this.#labels.add(reading.label);
		const { route } = rows[0]!.hop.exchange;
		if (reading?.ids === this.#ownIds && route.startsWith('INSERT ') && /^(?!VALUES)[a-z_]+$/i.test(reading.label))
			this.#columns.set(tableOf(rows[0]!), reading.label);
		this.#learnIds(rows, jobs, reading?.label);
		return true;
	}

	#record({ hop, item, sender, receiver, time }: Row, job: string): void {
		if (item === undefined) hop.sent.add(job);
		else hop.returned.set(job, item);
		for (const node of [sender, receiver]) append(this.#seen, `${node} ${job}`, time);
		this.#reached.add(roleOf(receiver));
	}

	/** A reading in which the sender has just dealt with the job beats one in which it did so long ago. */
	#bestReading(rows: readonly Row[]): Reading | undefined {
		const column = this.#columns.get(tableOf(rows[0]!));
		const readings = [...labelsOf(rows)].flatMap((label) => {
			const isOtherColumn = column !== undefined && !label.endsWith(column);
			return [...(isOtherColumn ? [] : [this.#ownIds]), ...this.#otherIds].flatMap(
				(ids) => this.#reading(rows, label, ids) ?? [],
			);
		});
		const isOwn = ({ ids }: Reading): number => Number(ids === this.#ownIds);
		return readings.sort((a, b) => b.known - a.known || b.jobs - a.jobs || a.age - b.age || isOwn(b) - isOwn(a))[0];
	}

	#reading(rows: readonly Row[], label: string, ids: Ids): Reading | undefined {
		const uses = rows.flatMap((row) =>
			row.values.flatMap((value) => (value.label === label ? [{ row, job: ids.get(value.text) ?? '' }] : [])),
		);
		if (!uses.every(({ row, job }) => (this.#jobs.get(job)?.invokedAt ?? Infinity) <= row.time)) return undefined;
		const jobs = new Set(uses.map(({ job }) => job)).size;
		if (
			jobs === 1 &&
			this.#isConstant(
				uses.map(({ row }) => row),
				label,
			)
		)
			return undefined;
		const sample = uses.slice(0, sampleMax);
		const ages = sample.flatMap(({ row: { sender, time }, job }) => {
			const before = this.#seen.get(`${sender} ${job}`)?.filter((seenAt) => seenAt <= time) ?? [];
			return before.length === 0 ? [] : [time - before.reduce((a, b) => Math.max(a, b))];
		});
		const known = ages.length / sample.length;
		// A node may get its jobs in a protocol that is not decoded.
		const { sender } = rows[0]!;
		const isUnobserved = !isClient(sender) && !this.#reached.has(roleOf(sender)) && ids === this.#ownIds;
		if (known <= 0.5 && !(isUnobserved && jobs >= Math.min(2, this.#jobs.size))) return undefined;
		return { label, ids, known, jobs, age: ages.reduce((a, b) => a + b, 0) / (ages.length || 1) };
	}

	/** A value that never changes may be a flag or a score that happens to be the id of a job. Its name can show that it is not. */
	#isConstant(rows: readonly Row[], label: string): boolean {
		const { values, item, hop } = rows[0]!;
		if (this.#labels.has(label) || looksLikeId(values.find((value) => value.label === label)!, hop.shape)) return false;
		return item === undefined ? rows.length > Math.max(3, this.#jobs.size / 2) : values.length > 1;
	}

	/** Another value of the rows is an id of their jobs if it never occurs with two of them. */
	#learnIds(rows: readonly Row[], jobs: readonly (readonly string[])[], known: string | undefined): void {
		for (const label of labelsOf(rows)) {
			const pairs = rows.flatMap(({ values, hop }, i) =>
				values
					.filter((value) => value.label === label && jobs[i]!.length === 1 && looksLikeId(value, hop.shape))
					.map(({ text }) => [text, jobs[i]![0]!] as const),
			);
			const ids = new Map(pairs);
			if (label !== known && ids.size > 0 && pairs.every(([text, job]) => ids.get(text) === job))
				this.#otherIds.push(ids);
		}
	}
}

/** The only row of the answer to a request about one job is about that job: `INSERT … RETURNING id`. */
function jobOfRequest({ item, hop: { sent, exchange } }: Row): readonly string[] {
	return item !== undefined && sent.size === 1 && exchange.response?.items().length === 1 ? [...sent] : [];
}

function labelsOf(rows: readonly Row[]): ReadonlySet<string> {
	return new Set(rows.flatMap(({ values }) => values.map(({ label }) => label)));
}

function tableOf({ hop: { conversation, exchange } }: Row): string {
	return `${conversation.to} ${exchange.route.split(' ')[1]}`;
}

function append<Item>(lists: Map<string, Item[]>, key: string, item: Item): void {
	if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}
