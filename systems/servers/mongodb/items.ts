import type { JsonValue, Random } from '../../../harness/model/index.ts';
import type { Document } from './bson.ts';
import type { MongodbSession } from './session.ts';

/** The test's own database and collection. */
export const database = 'faultline';
export const collection = 'items';

const index = { name: 'by_element', key: { elements: 1 }, unique: true, sparse: true } as const;
const elementsPerDocument = 20;
/** All results fit into the first batch. */
const batchSize = 1_000_000;

/**
 * Registers are documents with a `value`, and the set is spread over documents with a list of `elements`. Each method draws one of
 * several commands with the same effect: https://www.mongodb.com/docs/manual/reference/command/nav-crud/.
 */
export class MongodbItems {
	readonly #session: MongodbSession;
	readonly #writeConcern: Document;
	readonly #random: Random;

	constructor(session: MongodbSession, writeConcern: Document, random: Random) {
		this.#session = session;
		this.#writeConcern = writeConcern;
		this.#random = random;
	}

	/** Creates the collection and its index, unless they exist. */
	async create(): Promise<void> {
		await this.#change({ createIndexes: collection, indexes: [index] });
	}

	async read(_id: JsonValue): Promise<JsonValue> {
		const command = this.#random.pick<Document>([
			{ find: collection, filter: { _id } },
			{ find: collection, filter: { _id: { $gte: _id, $lte: _id } }, projection: { value: 1 } },
			{ aggregate: collection, pipeline: [{ $match: { _id } }, { $project: { value: 1 } }], cursor: {} },
		]);
		const [found] = await this.#find(command);
		return (found?.['value'] ?? null) as JsonValue;
	}

	async write(_id: JsonValue, value: JsonValue): Promise<void> {
		await this.#update({ _id }, this.#assignment(value), true);
	}

	/** Compare-and-set: writes `to` if the value is `from`. Returns whether it did. */
	replace(_id: JsonValue, from: JsonValue, to: JsonValue): Promise<boolean> {
		return this.#update({ _id, value: from }, this.#assignment(to), false);
	}

	async add(element: number): Promise<void> {
		const shared = { _id: Math.floor(element / elementsPerDocument) };
		const own = { _id: `e${element}` };
		const push = { $push: { elements: element } };
		const appended = { $concatArrays: [{ $ifNull: ['$elements', []] }, [element]] };
		// The element is added last, so it is missing if an earlier write of the batch has failed.
		const batch = [{ $set: { elements: [-1 - element] } }, { $set: { elements: [element] } }];
		await this.#random.pick<() => Promise<unknown>>([
			() => this.#update(shared, push, true),
			() => this.#update(shared, { $addToSet: { elements: element } }, true),
			() => this.#update(shared, [{ $set: { elements: appended } }], true),
			() => this.#change({ insert: collection, documents: [{ ...own, elements: [element] }] }),
			() => this.#change({ update: collection, updates: batch.map((u) => ({ q: own, u, upsert: true })) }),
		])();
	}

	/** Reads the set, from the collection or through the index. Negative elements are from unfinished batches. */
	async elements(): Promise<readonly JsonValue[]> {
		const filter = { elements: { $gte: 0 } };
		const hint = this.#random.pick<Document | string>([{ $natural: 1 }, index.name]);
		const command = this.#random.pick<Document>([
			{ find: collection, filter, hint, batchSize },
			{ aggregate: collection, pipeline: [{ $match: filter }, { $unwind: '$elements' }], hint, cursor: { batchSize } },
		]);
		return (await this.#find(command)).flatMap(({ elements }) => elements as JsonValue);
	}

	/** Increments a counter, and returns its new value. */
	async increment(_id: JsonValue): Promise<JsonValue> {
		const update = { $inc: { value: 1 } };
		const { value } = await this.#change({
			findAndModify: collection,
			query: { _id },
			update,
			upsert: true,
			new: true,
		});
		return (value as Document)['value'] as JsonValue;
	}

	/** An operator, a replacement or a pipeline. */
	#assignment(value: JsonValue): Document | readonly Document[] {
		return this.#random.pick<Document | readonly Document[]>([{ $set: { value } }, { value }, [{ $set: { value } }]]);
	}

	/** Returns whether a document has matched or was inserted. */
	async #update(query: Document, update: Document | readonly Document[], upsert: boolean): Promise<boolean> {
		if (this.#random.chance(1 / 2))
			return (await this.#change({ update: collection, updates: [{ q: query, u: update, upsert }] }))['n'] === 1;
		const { lastErrorObject } = await this.#change({ findAndModify: collection, query, update, upsert });
		return (lastErrorObject as Document)['n'] === 1;
	}

	#change(command: Document): Promise<Document> {
		return this.#session.run(database, { ...command, writeConcern: this.#writeConcern });
	}

	async #find(command: Document): Promise<readonly Document[]> {
		const { id, firstBatch } = (await this.#session.run(database, command))['cursor'] as Document;
		if (id !== 0) throw new Error('The result does not fit into one batch');
		return firstBatch as readonly Document[];
	}
}
