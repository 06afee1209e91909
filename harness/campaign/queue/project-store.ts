import { deserialize, serialize } from 'node:v8';
import type { Redis } from 'ioredis';
import type { ProjectKey } from './project-key.ts';
import { type CampaignEntry, type QueueBatch, sha256, type WorkerEntry, type WorkerReport } from './protocol.ts';

interface Entries {
	readonly campaign: CampaignEntry;
	readonly worker: WorkerEntry;
}

/** The interval at which campaigns and workers renew their entries. */
export const heartbeatMs = 2_000;
/** A campaign or worker expires after this long without a heartbeat. */
const entryMs = 20_000;
/** Reports and bundles of a killed coordinator expire after this time. */
const leftoverMs = 600_000;

/** The data of one project in Redis, except BullMQ's own. Encrypts all of it, and ignores whatever the project's key has not encrypted. */
export class ProjectStore {
	/** The prefix of all keys, including BullMQ's. */
	readonly prefix: string;
	readonly #redis: Redis;
	readonly #key: ProjectKey;

	constructor(redis: Redis, key: ProjectKey) {
		this.prefix = `faultline:${key.id}`;
		this.#redis = redis;
		this.#key = key;
	}

	/** Creates or renews an entry. It is JSON, because other releases read it too. */
	async announce<Kind extends keyof Entries>(kind: Kind, entry: Entries[Kind]): Promise<void> {
		const encrypted = this.#key.encrypt(kind, Buffer.from(JSON.stringify(entry)));
		await Promise.all([
			this.#redis.set(this.#name(kind, entry.id), encrypted, 'PX', entryMs),
			this.#redis.sadd(this.#name(`${kind}s`), entry.id),
		]);
	}

	async withdraw(kind: keyof Entries, id: string): Promise<void> {
		await Promise.all([this.#redis.del(this.#name(kind, id)), this.#redis.srem(this.#name(`${kind}s`), id)]);
	}

	async find<Kind extends keyof Entries>(kind: Kind, id: string): Promise<Entries[Kind] | undefined> {
		const encrypted = await this.#redis.getBuffer(this.#name(kind, id));
		const payload = encrypted === null ? undefined : this.#key.decrypt(kind, encrypted);
		return payload && JSON.parse(payload.toString());
	}

	/** Lists the live campaigns or workers. */
	async list<Kind extends keyof Entries>(kind: Kind): Promise<readonly Entries[Kind][]> {
		const ids = await this.#redis.smembers(this.#name(`${kind}s`));
		const entries = await Promise.all(ids.map((id) => this.find(kind, id)));
		const expired = ids.filter((_, index) => entries[index] === undefined);
		if (expired.length > 0) await this.#redis.srem(this.#name(`${kind}s`), ...expired);
		return entries.filter((entry) => entry !== undefined);
	}

	/** Stores a bundle unless Redis has it, and renews its TTL. */
	async keepBundle(hash: string, bundle: Buffer): Promise<void> {
		const name = this.#name('bundle', this.#key.nameFor(hash));
		if ((await this.#redis.pexpire(name, leftoverMs)) === 0)
			await this.#redis.set(name, this.#key.encrypt('bundle', bundle), 'PX', leftoverMs);
	}

	/** Returns undefined if Redis has lost the bundle. Throws if its hash differs from the one in the campaign's entry. */
	async bundle(hash: string): Promise<Buffer | undefined> {
		const encrypted = await this.#redis.getBuffer(this.#name('bundle', this.#key.nameFor(hash)));
		if (encrypted === null) return undefined;
		const bundle = this.#key.decrypt('bundle', encrypted);
		if (bundle !== undefined && sha256(bundle) === hash) return bundle;
		throw new Error('The bundle in Redis is not the one that the campaign stored');
	}

	/** The data of a job. */
	seal(batch: QueueBatch): string {
		return this.#key.encrypt('batch', Buffer.from(JSON.stringify(batch))).toString('base64');
	}

	/** Undefined for a job that the project's key has not encrypted. */
	open(data: unknown): QueueBatch | undefined {
		const payload = typeof data === 'string' ? this.#key.decrypt('batch', Buffer.from(data, 'base64')) : undefined;
		return payload && JSON.parse(payload.toString());
	}

	async report(session: string, report: WorkerReport): Promise<void> {
		const name = this.#name('reports', session);
		const encrypted = this.#key.encrypt('report', serialize({ session, report }));
		await Promise.all([this.#redis.rpush(name, encrypted), this.#redis.pexpire(name, leftoverMs)]);
	}

	/** Waits for the next report, for at most one heartbeat. It blocks the connection. */
	async nextReport(session: string): Promise<WorkerReport | undefined> {
		const popped = await this.#redis.blpopBuffer(this.#name('reports', session), heartbeatMs / 1000);
		const payload = popped === null ? undefined : this.#key.decrypt('report', popped[1]);
		const message = payload && (deserialize(payload) as { readonly session: string; readonly report: WorkerReport });
		return message?.session === session ? message.report : undefined;
	}

	async dropReports(session: string): Promise<void> {
		await this.#redis.del(this.#name('reports', session));
	}

	#name(...parts: readonly string[]): string {
		return [this.prefix, ...parts].join(':');
	}
}
