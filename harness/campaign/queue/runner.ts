import { type ChildProcess, fork } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { identify, processSpace } from '../../runtimes/shared/host/process-identity.ts';
import { stateFolder } from '../../runtimes/shared/host/state-folder.ts';
import { isFaultline } from '../../runtimes/shared/host/user-code.ts';
import { unpack } from './archive.ts';
import { ancestorsOf } from './bundle.ts';
import { passwordVariable } from './connect.ts';
import { keyVariable } from './project-key.ts';
import type { ProjectStore } from './project-store.ts';
import { type CampaignEntry, type NumberedRun, sha256, type WorkerReport } from './protocol.ts';
import type { RunnerSetup } from './run-batches.ts';

/** The grace period for a runner to heal its faults and remove its nodes. */
const graceMs = 15_000;

export interface RunnerOptions {
	readonly store: ProjectStore;
	/** The worker's id. */
	readonly worker: string;
	readonly jobs: number;
	/** `bin/campaign-worker` */
	readonly workerFile: string;
	note(text: string): void;
}

/**
 * The child process that executes one campaign's runs in its unpacked bundle. Whatever a run does, the worker's own process stays
 * free to renew its locks. If the child dies, the next batch starts a new one.
 */
export class Runner {
	readonly campaign: CampaignEntry;
	/** The number of results so far. */
	runCount = 0;
	/** The number of heartbeats since the campaign was last seen. */
	missedBeats = 0;
	readonly #options: RunnerOptions;
	readonly #root = realpathSync(mkdtempSync(join(stateFolder('queue'), `${ownerName()}-${process.pid}-`)));
	/** The callback for each run in the child, by run number. It is called when the run is reported. */
	readonly #unreported = new Map<number, (() => void)[]>();
	#child: Promise<ChildProcess | undefined> | undefined;
	#isUnpacked = false;
	#isStopped = false;

	constructor(campaign: CampaignEntry, options: RunnerOptions) {
		this.campaign = campaign;
		this.#options = options;
	}

	/** Resolves when all runs are reported, or if Redis has lost the bundle. */
	async execute(runs: readonly NumberedRun[]): Promise<void> {
		const numbers = runs.map(({ number }) => number);
		let child: ChildProcess | undefined;
		try {
			this.#child ??= this.#start();
			child = await this.#child;
		} catch (error) {
			await this.#report({ type: 'failed', numbers, reason: (error as Error).message });
		}
		if (child === undefined) this.#child = undefined;
		if (!child?.connected) return;
		const reported = numbers.map(
			(number) =>
				new Promise<void>((resolve) =>
					this.#unreported.set(number, [...(this.#unreported.get(number) ?? []), resolve]),
				),
		);
		child.send(runs);
		await Promise.all(reported);
	}

	/** Ends the child, returns its runs to the campaign, and removes the bundle. */
	async stop(): Promise<void> {
		this.#isStopped = true;
		const child = await Promise.race([this.#child, undefined]).catch(() => undefined);
		if (child !== undefined) {
			const killer = setTimeout(() => child.kill('SIGKILL'), graceMs);
			child.kill('SIGTERM');
			await new Promise((resolve) => child.once('close', resolve));
			clearTimeout(killer);
		}
		rmSync(this.#root, { recursive: true, force: true });
	}

	async #start(): Promise<ChildProcess | undefined> {
		const { store, jobs, workerFile } = this.#options;
		if (!this.#isUnpacked) {
			const bundle = await store.bundle(this.campaign.bundle);
			if (bundle === undefined || this.#isStopped) return undefined;
			this.#unpack(bundle);
		}
		if (this.#isStopped) return undefined;
		const { [keyVariable]: _, [passwordVariable]: __, ...inherited } = process.env;
		const env = { ...inherited, ...this.campaign.secrets };
		const child = fork(join(dirname(workerFile), `queue-runner${extname(workerFile)}`), [], {
			cwd: join(this.#root, this.campaign.cwd),
			env,
			serialization: 'advanced',
			// Ctrl-C reaches only the worker, which then knows that the runs did not fail.
			detached: true,
			stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
		});
		child.on('message', (report: WorkerReport) => void this.#report(report));
		// `close` follows.
		child.on('error', () => {});
		child.once('close', (code, signal) => this.#exited(signal ?? `exit code ${code}`));
		child.send({ campaign: this.campaign, root: this.#root, jobs, workerFile } satisfies RunnerSetup);
		return child;
	}

	#unpack(bundle: Buffer): void {
		rmSync(this.#root, { recursive: true });
		unpack(bundle, this.#root, { allowsLinks: true });
		for (const folder of [this.campaign.cwd, 'node_modules']) mkdirSync(join(this.#root, folder), { recursive: true });
		const faultline = ancestorsOf(dirname(this.#options.workerFile)).find(
			(folder) => existsSync(join(folder, 'package.json')) && isFaultline(folder),
		);
		if (faultline !== undefined) symlinkSync(faultline, join(this.#root, 'node_modules', 'faultline'));
		this.#isUnpacked = true;
	}

	#exited(how: string): void {
		this.#child = undefined;
		const numbers = [...this.#unreported.keys()];
		if (numbers.length === 0) return;
		const reason = `The run's process exited with ${how}`;
		void this.#report(this.#isStopped ? { type: 'returned', numbers } : { type: 'failed', numbers, reason });
	}

	async #report(given: WorkerReport): Promise<void> {
		const { store, worker, note } = this.#options;
		const report = given.type === 'failed' ? { ...given, reason: `Worker ${worker}: ${given.reason}` } : given;
		if (report.type === 'failed') note(report.reason);
		if (report.type === 'results') this.runCount += report.results.length;
		const waiting = numbersIn(report).flatMap((number) => {
			const resolvers = this.#unreported.get(number) ?? [];
			this.#unreported.delete(number);
			return resolvers;
		});
		// If Redis rejects the report, the coordinator retries the runs.
		await store.report(this.campaign.session, report).catch((error: Error) => note(`Redis: ${error.message}`));
		for (const resolve of waiting) resolve();
	}
}

function numbersIn(report: WorkerReport): readonly number[] {
	return report.type === 'results' ? report.results.map(({ number }) => number) : report.numbers;
}

/** Removes the bundles of killed workers. */
export function removeStaleBundles(): void {
	const folder = stateFolder('queue');
	for (const name of readdirSync(folder)) {
		const [owner, pid] = name.split('-');
		const isLeft = owner === ownerName() && identify(Number(pid)) === undefined;
		if (isLeft) rmSync(join(folder, name), { recursive: true, force: true });
	}
}

/** Containers may share the temporary folder without sharing a PID namespace. */
function ownerName(): string {
	return sha256(processSpace()).slice(0, 8);
}
