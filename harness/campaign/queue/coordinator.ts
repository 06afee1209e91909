import { randomUUID } from 'node:crypto';
import { hostname, networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { movedVariables, type PlannedRun, textOfError, traitsOf } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import type { Executor } from '../workers/executor.ts';
import type { ExecutedRun } from '../workers/run-planned.ts';
import { type BundleParts, createBundle } from './bundle.ts';
import { connect, loadBullMq } from './connect.ts';
import { Heartbeat, withinMs } from './heartbeat.ts';
import { type OpenRun, OpenRuns } from './open-runs.ts';
import type { ProjectKey } from './project-key.ts';
import { heartbeatMs, ProjectStore } from './project-store.ts';
import {
	type CampaignEntry,
	queueNameOf,
	type RunResult,
	releaseOf,
	sha256,
	type WorkerReport,
	whyIncompatible,
} from './protocol.ts';
import { importRun } from './run-folders.ts';

/** The target duration of a batch: long enough to amortize Redis round trips, short enough to retry. */
const batchMs = 1_000;
const batchSizeMax = 50;
/** How long to collect new runs for a batch. */
const gatherMs = 2;

export interface CoordinatorOptions extends BundleParts {
	/** The Redis URL. */
	readonly url: string;
	readonly key: ProjectKey;
	readonly out: string;
	readonly runTimeoutMs: number;
	/** `bin/campaign-worker` */
	readonly workerFile: string;
	readonly signal: AbortSignal;
	note(text: string): void;
}

/**
 * Executes the runs of a campaign on workers. It retries runs that Redis or a worker loses; the campaign's journal is the only record.
 */
export class Coordinator implements Executor {
	readonly #options: CoordinatorOptions;
	readonly #entry: CampaignEntry;
	readonly #bundle: Buffer;
	readonly #connections: readonly Redis[];
	readonly #store: ProjectStore;
	readonly #queue: Queue;
	readonly #open = new OpenRuns();
	readonly #heartbeat: Heartbeat;
	/** Jobs that Redis did not have at the last heartbeat. Their results may still be in flight. */
	#missingJobs = new Set<string>();
	readonly #refusedWorkers = new Set<string>();
	#sending: NodeJS.Timeout | undefined;
	/** The sum of the workers' `--jobs`; undefined before the first heartbeat. */
	#slots: number | undefined;
	/** A moving average of a run's wall time. */
	#runMs: number | undefined;
	#isClosed = false;

	/** Rejects with a `UsageError` or a `QueueError` if the queue cannot be used. */
	static async open(options: CoordinatorOptions): Promise<Coordinator> {
		const { url, key, out, configFile, builds, runTimeoutMs, note } = options;
		const [{ Queue }, bundle, release] = await Promise.all([
			loadBullMq(),
			createBundle(options),
			releaseOf(options.workerFile),
		]);
		const entry: CampaignEntry = {
			id: idOf(out),
			session: randomUUID(),
			host: hostname(),
			release,
			bundle: sha256(bundle),
			cwd: process.cwd(),
			out: resolve(out),
			configFile,
			builds,
			runTimeoutMs,
			secrets: movedVariables(),
		};
		const redis = await connect(url, note);
		const queue = new Queue(queueNameOf(release), {
			connection: redis,
			prefix: new ProjectStore(redis, key).prefix,
			defaultJobOptions: { removeOnComplete: true, removeOnFail: true },
			streams: { events: { maxLen: 100 } },
		});
		const coordinator = new Coordinator(options, entry, bundle, redis, queue);
		await withinMs(heartbeatMs, coordinator.#heartbeat.first);
		return coordinator;
	}

	private constructor(options: CoordinatorOptions, entry: CampaignEntry, bundle: Buffer, redis: Redis, queue: Queue) {
		const blocking = redis.duplicate();
		// Both reconnect, and `connect` reports it.
		for (const emitter of [blocking, queue] as NodeJS.EventEmitter[]) emitter.on('error', () => {});
		this.#options = options;
		this.#entry = entry;
		this.#bundle = bundle;
		this.#connections = [redis, blocking];
		this.#store = new ProjectStore(redis, options.key);
		this.#queue = queue;
		this.#heartbeat = new Heartbeat(() => this.#beat(), options.note);
		options.signal.addEventListener('abort', () => this.#open.fail(options.signal.reason), { once: true });
		this.#receive(new ProjectStore(blocking, options.key)).catch((error) => this.#open.fail(error));
	}

	/** Each worker core has one batch running and one prefetched. */
	capacity(): number {
		return 2 * Math.max(this.#slots ?? 0, 1) * this.#batchSize;
	}

	/** The budget cancels a run only if no worker has started it. */
	run(planned: PlannedRun, budgetMs: number = Number.POSITIVE_INFINITY): Promise<ExecutedRun | undefined> {
		this.#sendSoon();
		return this.#open.add(planned, budgetMs);
	}

	/** Idempotent. Workers stop the runs of this campaign within a few heartbeats. */
	async close(): Promise<void> {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#heartbeat.stop();
		clearTimeout(this.#sending);
		const { id, session } = this.#entry;
		await withinMs(heartbeatMs, Promise.all([this.#store.withdraw('campaign', id), this.#store.dropReports(session)]));
		await withinMs(heartbeatMs, this.#queue.close());
		for (const redis of this.#connections) redis.disconnect();
	}

	get #batchSize(): number {
		return Math.max(1, Math.min(batchSizeMax, Math.floor(batchMs / (this.#runMs ?? batchMs))));
	}

	#sendSoon(): void {
		this.#sending ??= setTimeout(() => {
			this.#sending = undefined;
			const unsent = this.#open.all().filter(({ job }) => job === undefined);
			// A run that may have killed its process is sent alone, so that it cannot take other runs down with it.
			const isAlone = (run: OpenRun): boolean => run.failures > 0 || !isSimulation(run);
			for (const run of unsent.filter(isAlone)) this.#send([run]);
			const together = unsent.filter((run) => !isAlone(run));
			while (together.length > 0) this.#send(together.splice(0, this.#batchSize));
		}, gatherMs);
	}

	#send(runs: readonly OpenRun[]): void {
		const { id: campaign, session } = this.#entry;
		const jobId = randomUUID();
		for (const run of runs) run.job = jobId;
		const batch = { campaign, session, runs: runs.map(({ number, planned }) => ({ number, planned })) };
		// After an error the job is missing, and a heartbeat sends its runs again.
		this.#queue.add('batch', this.#store.seal(batch), { jobId }).catch((error) => this.#heartbeat.complain(error));
	}

	async #receive(store: ProjectStore): Promise<void> {
		while (!this.#isClosed) {
			const report = await store.nextReport(this.#entry.session).catch((error) => this.#heartbeat.pauseAfter(error));
			if (report !== undefined && !this.#isClosed) this.#handle(report);
		}
	}

	#handle(report: WorkerReport): void {
		if (report.type === 'results') {
			for (const result of report.results.filter(({ number }) => this.#open.has(number))) {
				const { millis } = result.run;
				this.#runMs = 0.8 * (this.#runMs ?? millis) + 0.2 * millis;
				this.#accept(result);
			}
		} else {
			for (const number of report.numbers)
				this.#open.retry(number, report.type === 'failed' ? report.reason : undefined);
			this.#sendSoon();
		}
	}

	/** A result that cannot be stored counts as a failed attempt. */
	#accept(result: RunResult): void {
		try {
			this.#open.end(result.number, importRun(result, this.#options.out));
		} catch (error) {
			this.#handle({ type: 'failed', numbers: [result.number], reason: `Refused a result: ${textOfError(error)}` });
		}
	}

	async #beat(): Promise<void> {
		await this.#store.keepBundle(this.#entry.bundle, this.#bundle);
		if (this.#isClosed) return;
		await this.#store.announce('campaign', this.#entry);
		await this.#countWorkers();
		await this.#checkJobs();
	}

	async #countWorkers(): Promise<void> {
		const { note } = this.#options;
		let slots = 0;
		for (const { id, release, jobs } of await this.#store.list('worker')) {
			const reason = whyIncompatible(release, this.#entry.release);
			if (reason === undefined) slots += jobs;
			else if (!this.#refusedWorkers.has(id)) note(`Refused the worker ${id}: ${reason}.`);
			if (reason !== undefined) this.#refusedWorkers.add(id);
		}
		if (slots !== this.#slots) {
			note(
				slots === 0
					? 'Waiting for a worker with the same key: `faultline worker --queue URL`.'
					: `Workers offer ${countOf(slots, 'core')}.`,
			);
		}
		this.#slots = slots;
	}

	async #checkJobs(): Promise<void> {
		const missing = new Set<string>();
		const jobs = new Map(this.#open.all().map(({ job, deadline }) => [job, deadline]));
		const runsOf = (id: string) => this.#open.all().filter(({ job }) => job === id);
		const check = async (id: string, deadline: number): Promise<void> => {
			const isLate = performance.now() > deadline;
			// This fails for a job that a worker has already started.
			if (isLate) await this.#queue.remove(id);
			if ((await this.#queue.getJobState(id)) !== 'unknown') return;
			if (!this.#missingJobs.has(id)) missing.add(id);
			else if (isLate) for (const { number } of runsOf(id)) this.#open.end(number, undefined);
			else for (const { number } of runsOf(id)) this.#open.retry(number);
		};
		await Promise.all([...jobs].map(([id, deadline]) => id && check(id, deadline)));
		this.#missingJobs = missing;
		if (!this.#isClosed) this.#sendSoon();
	}
}

/** CI hosts may all have the same hostname and folders, but not the same addresses. */
function idOf(out: string): string {
	return sha256(JSON.stringify([hostname(), networkInterfaces(), resolve(out)])).slice(0, 16);
}

function isSimulation({ planned }: OpenRun): boolean {
	return traitsOf(planned.options.runtime).deterministic;
}
