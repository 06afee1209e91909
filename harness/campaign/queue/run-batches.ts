import { join } from 'node:path';
import { identifyProgram } from '../../controller/store/identity/program-identity.ts';
import { versions } from '../../controller/store/versions.ts';
import { type PlannedRun, type Registry, type RuntimeName, textOfError, traitsOf } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { withConfig } from '../../options/config.ts';
import { programKey } from '../plan/builds.ts';
import { createExecutor, type Executor } from '../workers/executor.ts';
import type { CampaignEntry, NumberedRun, RunResult, WorkerReport } from './protocol.ts';
import { exportRun } from './run-folders.ts';

/** The first message to `bin/queue-runner`. Batches follow. */
export interface RunnerSetup {
	readonly campaign: CampaignEntry;
	/** The folder of the unpacked bundle. */
	readonly root: string;
	readonly jobs: number;
	/** `bin/campaign-worker` */
	readonly workerFile: string;
}

export interface BatchEnvironment {
	/** The built-in parts. */
	readonly registry: Registry;
	readonly signal: AbortSignal;
	report(report: WorkerReport): void;
}

/** Executes batches in a worker's child process, with the executors of a local campaign. */
export class BatchRunner {
	readonly #setup: RunnerSetup;
	readonly #environment: BatchEnvironment;
	readonly #executors = new Map<RuntimeName, Executor>();
	/** By `programKey`. */
	readonly #checkedPrograms = new Map<string, Promise<void>>();
	#registry: Promise<Registry> | undefined;
	/** The last run outside the simulation. Such runs are serialized, because their nodes have timeouts. */
	#realRun: Promise<unknown> = Promise.resolve();

	constructor(setup: RunnerSetup, environment: BatchEnvironment) {
		this.#setup = setup;
		this.#environment = environment;
	}

	/** Reports a run that is not valid at once, and the others together. After an abort it reports only what has ended. */
	async execute(runs: readonly NumberedRun[]): Promise<void> {
		const { signal, report } = this.#environment;
		const results: RunResult[] = [];
		for (const { number, planned } of runs) {
			if (signal.aborted) break;
			try {
				const result = await this.#run(number, planned);
				if (result.run.result === 'valid' && result.folder === undefined) results.push(result);
				else report({ type: 'results', results: [result] });
			} catch (error) {
				if (!signal.aborted) report({ type: 'failed', numbers: [number], reason: textOfError(error) });
			}
		}
		if (results.length > 0) report({ type: 'results', results });
	}

	async #run(number: number, planned: PlannedRun): Promise<RunResult> {
		const { runtime } = planned.options;
		this.#registry ??= this.#loadRegistry();
		const registry = await this.#registry;
		await this.#checkProgram(planned, registry);
		const run = () => this.#executorOf(runtime, registry).run(planned);
		const running = traitsOf(runtime).deterministic ? run() : this.#realRun.then(run, run);
		if (!traitsOf(runtime).deterministic) this.#realRun = running;
		const executed = await running;
		if (executed === undefined) throw new Error('A run without a budget has no result');
		return exportRun(number, executed, this.#setup.root);
	}

	get #configFile(): string | null {
		const { root, campaign } = this.#setup;
		return campaign.configFile === null ? null : join(root, campaign.configFile);
	}

	async #loadRegistry(): Promise<Registry> {
		const { registry } = this.#environment;
		return this.#configFile === null ? registry : (await withConfig(registry, this.#configFile)).registry;
	}

	/** Installed programs are not bundled. Results from a different build must not count for the campaign. */
	#checkProgram({ options }: PlannedRun, registry: Registry): Promise<void> {
		const key = programKey(options);
		const check = async (): Promise<void> => {
			const wanted = Object.entries(this.#setup.campaign.builds[key]?.program ?? {});
			if (wanted.length === 0) return;
			const present = Object.values((await identifyProgram(options, registry)).program);
			// Each host builds its own images.
			const others = wanted.filter(([name, hash]) => !name.startsWith('image ') && !present.includes(hash));
			if (others.length > 0)
				throw new Error(`The worker lacks ${listOf(others.map(([name]) => name))}, or has a different build`);
		};
		const checked = this.#checkedPrograms.get(key) ?? check();
		this.#checkedPrograms.set(key, checked);
		return checked;
	}

	#executorOf(runtime: RuntimeName, registry: Registry): Executor {
		const { campaign, root, jobs, workerFile } = this.#setup;
		const { signal } = this.#environment;
		const executor =
			this.#executors.get(runtime) ??
			createExecutor(runtime, {
				registry,
				versions,
				signal,
				workerFile,
				jobs,
				runTimeoutMs: campaign.runTimeoutMs,
				out: join(root, campaign.out),
				configFile: this.#configFile,
			});
		this.#executors.set(runtime, executor);
		return executor;
	}
}
