import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../model/index.ts';
import { failsToStop, type NodeExit } from '../../exits.ts';
import { stopGraceMs } from '../../support.ts';
import { watchForStarvation } from '../real-time/cpu-starvation.ts';
import { processEndOf } from '../real-time/node-errors.ts';
import type { NodeLog } from '../real-time/node-log.ts';
import { portlessStartMs, quickEndMs, restartDelayMs, Supervisor } from '../supervisor.ts';

/** Where a server runs: in a pod, or as processes on the host. */
export interface ServerHost {
	/** Starts the server. `death` resolves with the exit code after `onLine` has received the whole output. */
	startNode(onLine: (line: string) => void): Promise<{ readonly death: Promise<number> }>;
	/** The server's pid on the host; undefined if it is dead. */
	nodePid(): Promise<number | undefined>;
	killNode(): Promise<void>;
	/** Sends SIGTERM to the server's main process. */
	terminateNode(): Promise<void>;
	pauseNode(): Promise<void>;
	resumeNode(): Promise<void>;
}

export interface RealServerNodeOptions {
	readonly id: NodeId;
	readonly pod: ServerHost;
	readonly log: NodeLog;
	/** Called for each line of the server's output. */
	logged(line: string): void;
	/** Called after each start, with the host pid. Applies the active faults to the new process. */
	begun(pid: number): Promise<void>;
	/** How long no fault has been active, in milliseconds; `Infinity` if there never was one. */
	healthyFor(): number;
	/** Whether the cluster no longer waits for the server to become ready. */
	isReady(): boolean;
	/** Called if the server exited by itself, or crashed in a clean stop. */
	exited(exit: NodeExit): void;
	/** Called after that if it keeps exiting, and does not start again. */
	gaveUp(how: string): void;
	engineFailed(error: unknown): void;
}

/** One server across all its restarts. Its stdout and stderr go to its log. */
export class ServerNode {
	readonly #options: RealServerNodeOptions;
	readonly #supervisor: Supervisor;
	/** Resolves with how it exited; undefined while it is down. */
	#death: Promise<string> | undefined;
	/** Counts starts, so that a kill cancels the restart after an exit. */
	#incarnation = 0;
	#restart: Promise<void> = Promise.resolve();
	#runsSince = Number.POSITIVE_INFINITY;

	constructor(options: RealServerNodeOptions) {
		this.#options = options;
		this.#supervisor = new Supervisor({ now: () => performance.now(), healthyFor: options.healthyFor });
	}

	/** Resolves when the process runs. */
	async start(): Promise<void> {
		const { pod, log, engineFailed } = this.#options;
		const incarnation = ++this.#incarnation;
		log.note('start');
		log.started();
		this.#supervisor.started();
		const { death: exitCode } = await pod.startNode((line) => {
			log.write(line);
			this.#options.logged(line);
		});
		const death = exitCode.then((code) => `exited with code ${code}`);
		this.#death = death;
		this.#runsSince = performance.now();
		death.then((how) => this.#exited(incarnation, how), engineFailed);
		const pid = await pod.nodePid();
		if (pid !== undefined) {
			death.finally(watchForStarvation(pid)).catch(() => {});
			await this.#options.begun(pid);
		}
	}

	/** Sends SIGTERM. Resolves when the server has exited, or the grace period is over. */
	async stop(): Promise<void> {
		const { log, pod } = this.#options;
		this.#incarnation++;
		await this.#restart;
		const isRunning = Number.isFinite(this.#runsSince);
		log.note('SIGTERM');
		await pod.terminateNode();
		const how = await Promise.race([this.#death, sleep(stopGraceMs, undefined, { ref: false })]);
		log.note(how ?? `still running after ${stopGraceMs / 1000} s`);
		const end = how === undefined || !isRunning ? undefined : processEndOf(how, log);
		if (end !== undefined && failsToStop(end)) this.#options.exited({ ...end, process: 'server' });
	}

	/** Sends SIGKILL. Resolves when the server is dead. */
	async kill(): Promise<void> {
		this.#incarnation++;
		this.#options.log.note('SIGKILL');
		// A restart in progress must not start it again.
		await this.#restart;
		await this.#options.pod.killNode();
		await this.#death;
		this.#runsSince = Number.POSITIVE_INFINITY;
	}

	async pause(): Promise<void> {
		await this.#restart;
		this.#options.log.note('pause');
		await this.#options.pod.pauseNode();
	}

	async resume(): Promise<void> {
		this.#options.log.note('resume');
		await this.#options.pod.resumeNode();
	}

	/** The readiness of a server without a port. */
	get keepsRunning(): boolean {
		return performance.now() - this.#runsSince >= portlessStartMs;
	}

	/** See `Supervisor`. */
	get failedStarts(): number | undefined {
		return this.#supervisor.failedStarts;
	}

	/** From now on, an exit of the server is expected. */
	abandon(): void {
		this.#incarnation++;
	}

	#exited(incarnation: number, how: string): void {
		if (incarnation !== this.#incarnation) return;
		const { log, isReady, exited, gaveUp } = this.#options;
		const ranMs = performance.now() - this.#runsSince;
		this.#runsSince = Number.POSITIVE_INFINITY;
		log.note(how);
		// Nobody polls a server after a restart, so only its age tells whether it had come up.
		const isStart = !isReady() || (incarnation > 1 && ranMs < quickEndMs);
		const { retriesStarts } = this.#supervisor;
		if (retriesStarts) this.#supervisor.startFailed();
		const endsRun = !retriesStarts && !this.#supervisor.ended();
		const failedStartAfter = isStart ? ranMs * 1e6 : undefined;
		exited({ ...processEndOf(how, log), process: 'server', failedStartAfter, ...(endsRun && { endsRun }) });
		if (endsRun) {
			gaveUp(how);
			return;
		}
		this.#restart = this.#startAgain(incarnation).catch(this.#options.engineFailed);
	}

	async #startAgain(incarnation: number): Promise<void> {
		await sleep(restartDelayMs);
		if (incarnation === this.#incarnation) await this.start();
	}
}
