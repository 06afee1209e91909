import { once } from 'node:events';
import { hostname } from 'node:os';
import { countOf } from '../../model/support/words.ts';
import { connect, loadBullMq } from './connect.ts';
import { Heartbeat, withinMs } from './heartbeat.ts';
import type { ProjectKey } from './project-key.ts';
import { heartbeatMs, ProjectStore } from './project-store.ts';
import { type CampaignEntry, queueNameOf, releaseOf, type WorkerEntry, whyIncompatible } from './protocol.ts';
import { Runner, removeStaleBundles } from './runner.ts';

/** BullMQ gives a batch to another worker if its lock is not renewed for this time. */
const lockMs = 10_000;
/** After a restart of Redis, a campaign needs a moment to announce itself again. */
const missedBeatsMax = 3;

export interface WorkerOptions {
	/** The Redis URL. */
	readonly url: string;
	readonly key: ProjectKey;
	/** The number of parallel simulations. */
	readonly jobs: number;
	/** The idle timeout; `null` for none. */
	readonly idleMs: number | null;
	/** `bin/campaign-worker` */
	readonly workerFile: string;
	/** Stops the worker, which returns its unfinished runs to their campaigns. */
	readonly signal: AbortSignal;
	note(text: string): void;
}

/** Executes the batches of all campaigns with the project's key. Rejects with a `UsageError` or a `QueueError` if the queue cannot be used. */
export async function work(options: WorkerOptions): Promise<void> {
	const { url, key, jobs, workerFile, note } = options;
	const [{ Worker }, release] = await Promise.all([loadBullMq(), releaseOf(workerFile)]);
	const redis = await connect(url, note);
	const store = new ProjectStore(redis, key);
	const entry: WorkerEntry = { id: `${hostname()}:${process.pid}`, release, jobs };
	removeStaleBundles();
	const campaigns = new Campaigns(store, entry, options);
	const heartbeat = new Heartbeat(() => campaigns.beat(), note);
	const worker = new Worker(queueNameOf(release), ({ data }) => campaigns.execute(data), {
		connection: redis,
		prefix: store.prefix,
		concurrency: jobs,
		runRetryDelay: heartbeatMs,
		lockDuration: lockMs,
		stalledInterval: heartbeatMs,
		maxStalledCount: 1_000,
	});
	// These errors are lost connections and locks. The coordinator retries the affected runs.
	worker.on('error', () => {});
	await heartbeat.first;
	note(`Worker ${entry.id} is ready for ${countOf(jobs, 'run')} at a time.`);
	const end = AbortSignal.any([options.signal, campaigns.idle.signal]);
	if (!end.aborted) await once(end, 'abort');
	heartbeat.stop();
	const closing = worker.close();
	await campaigns.stop();
	await withinMs(heartbeatMs, Promise.all([closing, store.withdraw('worker', entry.id)]));
	redis.disconnect();
}

/** The campaigns that a worker serves, each with its own process. */
class Campaigns {
	/** Aborted after `idleMs` without a campaign. */
	readonly idle: AbortController = new AbortController();
	readonly #store: ProjectStore;
	readonly #entry: WorkerEntry;
	readonly #options: WorkerOptions;
	/** By session. */
	readonly #runners = new Map<string, Runner>();
	readonly #refused = new Set<string>();
	#busyAt = performance.now();
	#isStopped = false;

	constructor(store: ProjectStore, entry: WorkerEntry, options: WorkerOptions) {
		this.#store = store;
		this.#entry = entry;
		this.#options = options;
	}

	async execute(data: unknown): Promise<void> {
		const batch = this.#store.open(data);
		if (batch === undefined) return this.#options.note('Dropped a job that is not encrypted with the project key.');
		const campaign = await this.#store.find('campaign', batch.campaign);
		if (campaign?.session !== batch.session || this.#isStopped || this.#refuses(campaign)) return;
		await this.#runnerOf(campaign).execute(batch.runs);
	}

	/** Renews the worker's entry, and stops the runs of campaigns that have ended. */
	async beat(): Promise<void> {
		const { idleMs, note } = this.#options;
		const started = [...this.#runners];
		await this.#store.announce('worker', this.#entry);
		const living = (await this.#store.list('campaign')).filter((campaign) => !this.#refuses(campaign));
		for (const [session, runner] of started) {
			const isLiving = living.some((campaign) => campaign.session === session);
			runner.missedBeats = isLiving ? 0 : runner.missedBeats + 1;
			if (runner.missedBeats < missedBeatsMax) continue;
			this.#runners.delete(session);
			note(`Left the campaign of ${runner.campaign.host} after ${countOf(runner.runCount, 'run')}.`);
			void runner.stop();
		}
		if (living.length > 0) this.#busyAt = performance.now();
		else if (idleMs !== null && performance.now() - this.#busyAt > idleMs) this.idle.abort();
	}

	async stop(): Promise<void> {
		this.#isStopped = true;
		await Promise.all([...this.#runners.values()].map((runner) => runner.stop()));
	}

	#refuses({ session, host, release }: CampaignEntry): boolean {
		const reason = whyIncompatible(release, this.#entry.release);
		if (reason === undefined) return false;
		if (!this.#refused.has(session)) this.#options.note(`Refused the campaign of ${host}: ${reason}.`);
		this.#refused.add(session);
		return true;
	}

	#runnerOf(campaign: CampaignEntry): Runner {
		const known = this.#runners.get(campaign.session);
		if (known !== undefined) return known;
		const { jobs, workerFile, note } = this.#options;
		note(`Joined the campaign of ${campaign.host} in ${campaign.cwd}, bundle ${campaign.bundle.slice(0, 12)}.`);
		const runner = new Runner(campaign, { store: this.#store, worker: this.#entry.id, jobs, workerFile, note });
		this.#runners.set(campaign.session, runner);
		return runner;
	}
}
